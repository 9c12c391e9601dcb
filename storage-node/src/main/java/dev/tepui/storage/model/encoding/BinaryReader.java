package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the primitives that {@link BinaryWriter} writes. Every method throws {@link EncodingException} on truncated
 * input. Not thread-safe.
 */
public final class BinaryReader {
    /** Counts may be untrusted, so lists are preallocated only up to this size and grow as needed. */
    private static final int CAPACITY_MAX = 100;

    private final byte[] bytes;
    private final int end;
    private int position;

    /** Reads from the first byte. The array is not copied. */
    public BinaryReader(byte[] bytes) {
        this(bytes, 0);
    }

    /** Reads from {@code position}. */
    public BinaryReader(byte[] bytes, int position) {
        this(bytes, position, bytes.length);
    }

    private BinaryReader(byte[] bytes, int position, int end) {
        this.bytes = bytes;
        this.end = end;
        this.position = position;
    }

    /** Verifies the checksum that ends the bytes, and reads what precedes it. See {@link BinaryWriter#putChecksum}. */
    public static BinaryReader ofChecksummed(byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < 0 || new BinaryReader(bytes, end).getInt() != Digests.crc32c(bytes, end)) {
            throw new EncodingException("its checksum is wrong");
        }
        return new BinaryReader(bytes, 0, end);
    }

    /** 0 to 255. */
    public int getByte() {
        need(1);
        return bytes[position++] & 0xFF;
    }

    /** The next byte, without consuming it. */
    public int peekByte() {
        need(1);
        return bytes[position] & 0xFF;
    }

    /** See {@link BinaryWriter#putBoolean}. */
    public boolean getBoolean() {
        int value = getByte();
        if (value > 1) {
            throw new EncodingException("invalid boolean: " + value);
        }
        return value == 1;
    }

    /** 0 to 65,535. */
    public int getShort() {
        return getByte() << 8 | getByte();
    }

    /** See {@link BinaryWriter#putInt}. */
    public int getInt() {
        return getShort() << 16 | getShort();
    }

    /** See {@link BinaryWriter#putLong}. */
    public long getLong() {
        return (long) getInt() << 32 | getInt() & 0xFFFFFFFFL;
    }

    /** See {@link BinaryWriter#putVarint}. */
    public long getVarint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = getByte();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new EncodingException("number of more than 64 bits at byte " + position);
    }

    /** A varint that must be a length or count: at most the number of bytes that are left. */
    public int getLength() {
        long length = getVarint();
        if (length < 0 || length > end - position) {
            throw new EncodingException("length " + length + " at byte " + position + " of " + end);
        }
        return (int) length;
    }

    /** See {@link BinaryWriter#putSigned}. */
    public long getSigned() {
        long value = getVarint();
        return value >>> 1 ^ -(value & 1);
    }

    /** See {@link BinaryWriter#putBytes}; a copy. */
    public byte[] getBytes() {
        return getRaw(getLength());
    }

    /** Reads a copy of {@code length} bytes. */
    public byte[] getRaw(int length) {
        int start = skip(length);
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    /** See {@link BinaryWriter#putString}. */
    public String getString() {
        int length = getLength();
        return new String(bytes, skip(length), length, StandardCharsets.UTF_8);
    }

    /** See {@link BinaryWriter#putOptionalString}. */
    public String getOptionalString() {
        return getBoolean() ? getString() : null;
    }

    /** Reads what {@link BinaryWriter#putOptional} wrote; may return null. */
    public Bytes getOptional() {
        return getBoolean() ? new Bytes(getBytes()) : null;
    }

    /** Reads a count as a varint, then that many elements. The caller owns the list. */
    public <T> List<T> getList(Function<BinaryReader, T> element) {
        return getList(Integer.MAX_VALUE, element);
    }

    /** As {@link #getList(Function)}, but throws before it reads a list of more than {@code maxCount} elements. */
    public <T> List<T> getList(int maxCount, Function<BinaryReader, T> element) {
        int count = getLength();
        if (count > maxCount) {
            throw new EncodingException("a list has " + count + " elements, and the limit is " + maxCount);
        }
        List<T> elements = new ArrayList<>(Math.min(count, CAPACITY_MAX));
        for (int i = 0; i < count; i++) {
            elements.add(element.apply(this));
        }
        return elements;
    }

    /** Reads a one-byte code and returns its constant; throws {@link EncodingException} if it is unknown. */
    public <E extends Enum<E>> E getCode(CodeTable<E> codes) {
        return getCode(codes, codes.type().getSimpleName());
    }

    /** As {@link #getCode(CodeTable)}; {@code what} names the value in the error message. */
    public <E extends Enum<E>> E getCode(CodeTable<E> codes, String what) {
        int code = getByte();
        E constant = codes.find(code);
        if (constant == null) {
            throw new EncodingException(what + " of unknown kind " + code);
        }
        return constant;
    }

    /** Skips {@code length} bytes and returns their offset. */
    public int skip(int length) {
        need(length);
        int start = position;
        position += length;
        return start;
    }

    /** The offset of the next byte. */
    public int position() {
        return position;
    }

    /** Bytes that are left. */
    public int remaining() {
        return end - position;
    }

    /** Checks that nothing is left. */
    public void expectEnd() {
        if (position != end) {
            throw new EncodingException((end - position) + " unexpected bytes after byte " + position);
        }
    }

    private void need(int count) {
        if (count < 0 || end - position < count) {
            throw new EncodingException("truncated: expected " + count + " bytes at byte " + position + " of " + end);
        }
    }
}
