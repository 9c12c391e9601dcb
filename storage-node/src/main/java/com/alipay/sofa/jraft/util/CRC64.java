package com.alipay.sofa.jraft.util;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.zip.Checksum;

/**
 * Replaces JRaft's class of this name, which checksums log entries one byte at a time and has no extension point. This
 * one computes the same CRC-64/ECMA-182 eight bytes at a time. Not thread-safe.
 */
public final class CRC64 implements Checksum {
    private static final long POLYNOMIAL = 0x42F0E1EBA9EA3693L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** The index {@code 256 * n + b} has the checksum of the byte b followed by n zeros. */
    private static final long[] TABLE = new long[Long.BYTES * 256];

    static {
        for (int index = 0; index < TABLE.length; index++) {
            long value = index < 256 ? (long) index << 56 : TABLE[index - 256];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                value = value < 0 ? (value << 1) ^ POLYNOMIAL : value << 1;
            }
            TABLE[index] = value;
        }
    }

    private long crc;

    @Override
    public void update(int oneByte) {
        crc = TABLE[((int) (crc >>> 56) ^ oneByte) & 0xFF] ^ (crc << 8);
    }

    /** Adds one byte. */
    public void update(byte oneByte) {
        update((int) oneByte);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int position = offset;
        for (; position <= end - Long.BYTES; position += Long.BYTES) {
            long word = crc ^ (long) LONGS.get(bytes, position);
            crc = part(word, 0)
                    ^ part(word, 1)
                    ^ part(word, 2)
                    ^ part(word, 3)
                    ^ (part(word, 4) ^ part(word, 5) ^ part(word, 6) ^ part(word, 7));
        }
        for (; position < end; position++) {
            update(bytes[position]);
        }
    }

    private static long part(long word, int followingBytes) {
        return TABLE[256 * followingBytes + ((int) (word >>> (Byte.SIZE * followingBytes)) & 0xFF)];
    }

    @Override
    public long getValue() {
        return crc;
    }

    @Override
    public void reset() {
        crc = 0;
    }
}
