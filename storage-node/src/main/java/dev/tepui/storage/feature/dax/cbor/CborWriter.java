package dev.tepui.storage.feature.dax.cbor;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;

/**
 * Encodes a sequence of CBOR values. Strings always have a definite length. The caller is responsible for correct
 * nesting. Not thread-safe.
 */
public final class CborWriter {
    private static final int WHOLE = 0;
    private static final int BELOW_ZERO = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;

    private static final int FALSE = 0xF4;
    private static final int TRUE = 0xF5;
    private static final int NULL = 0xF6;
    private static final int DOUBLE = 0xFB;

    /** Marks an indefinite length. */
    private static final int OPEN = 31;

    private static final int END = 0xFF;

    private byte[] bytes = new byte[512];
    private int length;

    /** For each nesting level, whether its array or map has an indefinite length. */
    private final BitSet open = new BitSet();

    private int level;

    /** Begins an array of {@code size} values. */
    public CborWriter beginArray(int size) {
        open.clear(level++);
        return head(ARRAY, size);
    }

    /** Begins an array of indefinite length. */
    public CborWriter beginArray() {
        open.set(level++);
        return put(ARRAY << 5 | OPEN);
    }

    /** Ends the innermost array. */
    public CborWriter endArray() {
        return open.get(--level) ? put(END) : this;
    }

    /** Begins a map of indefinite length, which some clients require. */
    public CborWriter beginMap() {
        open.set(level++);
        return put(MAP << 5 | OPEN);
    }

    /** Begins a map of {@code size} entries. */
    public CborWriter beginMap(int size) {
        open.clear(level++);
        return head(MAP, size);
    }

    /** Ends the innermost map. */
    public CborWriter endMap() {
        return endArray();
    }

    /** Writes a map key. Its value must follow. */
    public CborWriter key(long key) {
        return number(key);
    }

    /** Writes a map key. Its value must follow. */
    public CborWriter key(String key) {
        return text(key);
    }

    /** Writes a text string. */
    public CborWriter text(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        return head(TEXT, utf8.length).append(utf8);
    }

    /** Writes a byte string. */
    public CborWriter bytes(byte[] value) {
        return head(BYTES, value.length).append(value);
    }

    /** Writes a byte string that contains the values that {@code content} writes. */
    public CborWriter bytes(Consumer<CborWriter> content) {
        int start = length;
        content.accept(this);
        int end = length;
        // The length of the head is known only now.
        head(BYTES, end - start);
        byte[] head = Arrays.copyOfRange(bytes, end, length);
        System.arraycopy(bytes, start, bytes, start + head.length, end - start);
        System.arraycopy(head, 0, bytes, start, head.length);
        return this;
    }

    /** Writes an integer. */
    public CborWriter number(long value) {
        return value < 0 ? head(BELOW_ZERO, ~value) : head(WHOLE, value);
    }

    /**
     * Writes a number that DynamoDB can store: never as a float, and integers with all their digits, as DynamoDB's API
     * does. Clients display numbers as they receive them.
     */
    public CborWriter number(BigDecimal value) {
        BigDecimal shortest = value.stripTrailingZeros();
        if (shortest.scale() <= 0) {
            return number(shortest.toBigIntegerExact());
        }
        tag(CborReader.TAG_DECIMAL).beginArray(2).number(-shortest.scale());
        return number(shortest.unscaledValue()).endArray();
    }

    private CborWriter number(BigInteger value) {
        if (value.bitLength() < Long.SIZE) {
            return number(value.longValue());
        }
        boolean negative = value.signum() < 0;
        byte[] unsigned = (negative ? value.not() : value).toByteArray();
        return tag(negative ? CborReader.TAG_NEGATIVE : CborReader.TAG_POSITIVE)
                .bytes(unsigned[0] == 0 ? Arrays.copyOfRange(unsigned, 1, unsigned.length) : unsigned);
    }

    /** Writes a 64-bit float. */
    public CborWriter floating(double value) {
        return put(DOUBLE).argument(Double.doubleToLongBits(value), Long.BYTES);
    }

    public CborWriter bool(boolean value) {
        return put(value ? TRUE : FALSE);
    }

    /** Writes null. */
    public CborWriter nil() {
        return put(NULL);
    }

    /** Writes a tag for the next value. */
    public CborWriter tag(int tag) {
        return head(TAG, tag);
    }

    /** The bytes written so far. */
    public byte[] toBytes() {
        return toBytes(0);
    }

    /** The bytes written so far, preceded by {@code free} reserved bytes. */
    public byte[] toBytes(int free) {
        byte[] copy = new byte[free + length];
        System.arraycopy(bytes, 0, copy, free, length);
        return copy;
    }

    /** Writes the head of a value: its major type and a non-negative number in the shortest form. */
    private CborWriter head(int type, long number) {
        int first = type << 5;
        if (number < 24) {
            return put(first | (int) number);
        }
        if (number < 1L << Byte.SIZE) {
            return put(first | 24).argument(number, Byte.BYTES);
        }
        if (number < 1L << Short.SIZE) {
            return put(first | 25).argument(number, Short.BYTES);
        }
        return number < 1L << Integer.SIZE
                ? put(first | 26).argument(number, Integer.BYTES)
                : put(first | 27).argument(number, Long.BYTES);
    }

    private CborWriter argument(long number, int size) {
        for (int shift = (size - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            put((int) (number >> shift));
        }
        return this;
    }

    private CborWriter put(int value) {
        ensure(1);
        bytes[length++] = (byte) value;
        return this;
    }

    private CborWriter append(byte[] value) {
        ensure(value.length);
        System.arraycopy(value, 0, bytes, length, value.length);
        length += value.length;
        return this;
    }

    private void ensure(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
        }
    }
}
