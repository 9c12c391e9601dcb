package dev.tepui.e2e.bench.load;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes a sequence of CBOR values (RFC 8949). Not thread-safe. */
public final class CborBytes {
    private static final int NUMBER = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int NULL = 0xf6;
    private static final int FALSE = 0xf4;

    /** The largest number that fits in the first byte. */
    private static final int SHORT_MAX = 23;

    /** Indicates that the number follows in four bytes. */
    private static final int INT = 26;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private CborBytes head(int type, int number) {
        out.write(type << 5 | (number <= SHORT_MAX ? number : INT));
        if (number > SHORT_MAX) {
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        }
        return this;
    }

    CborBytes number(int value) {
        return value < 0 ? head(NEGATIVE, -1 - value) : head(NUMBER, value);
    }

    CborBytes bytes(byte[] value) {
        head(BYTES, value.length).out.writeBytes(value);
        return this;
    }

    /** Writes text as a byte string. */
    CborBytes bytes(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    CborBytes text(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        head(TEXT, bytes.length).out.writeBytes(bytes);
        return this;
    }

    /** Starts an array; {@code size} values must follow. */
    CborBytes array(int size) {
        return head(ARRAY, size);
    }

    /** Starts a map; {@code size} key-value pairs must follow. */
    CborBytes map(int size) {
        return head(MAP, size);
    }

    CborBytes nil() {
        out.write(NULL);
        return this;
    }

    CborBytes no() {
        out.write(FALSE);
        return this;
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}
