package dev.tepui.storage.feature.importexport.format;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Passes Zstandard frames (RFC 8878) on to the decompressor, and rejects those with a window too large for the heap.
 * The decompressor would grow its buffer to whatever a frame declares. Skippable frames, which it does not support, are
 * dropped. Not thread-safe.
 */
final class ZstdFrames extends InputStream {
    /** The limit that RFC 8878 recommends for decoders. Compression levels up to 19 stay within it. */
    private static final long WINDOW_MAX_BYTES = 8 << 20;

    private static final long MAGIC = 0xFD2FB528L;
    private static final long SKIPPABLE_MAGIC = 0x184D2A50L;
    private static final int MAGIC_BYTES = 4;
    private static final int CHECKSUM_BYTES = 4;
    private static final int BLOCK_HEADER_BYTES = 3;
    private static final int RUN_LENGTH_BLOCK = 1;
    private static final int[] DICTIONARY_ID_BYTES = {0, 1, 2, 4};

    private final InputStream in;

    /** Header bytes that have been checked and not passed on yet. */
    private final ByteBuffer header = ByteBuffer.allocate(32).flip();

    /** The number of content bytes left before the next header. */
    private long contentBytes;

    private boolean isInFrame;
    private boolean hasChecksum;

    /** {@code in} must support marks. */
    ZstdFrames(InputStream in) {
        this.in = in;
    }

    /** Whether a file with these first four bytes, in little-endian order, is Zstandard. */
    static boolean isMagic(long first) {
        return first == MAGIC || isSkippable(first);
    }

    private static boolean isSkippable(long magic) {
        return (magic & ~0xFL) == SKIPPABLE_MAGIC;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (!header.hasRemaining() && contentBytes == 0) {
            if (!isInFrame && isAtEnd()) {
                return -1;
            }
            header.clear();
            if (isInFrame) {
                readBlockHeader();
            } else {
                readFrameHeader();
            }
            header.flip();
        }
        if (header.hasRemaining()) {
            int count = Math.min(length, header.remaining());
            header.get(target, offset, count);
            return count;
        }
        int count = in.read(target, offset, (int) Math.min(length, contentBytes));
        if (count < 0) {
            throw truncated();
        }
        contentBytes -= count;
        return count;
    }

    private boolean isAtEnd() throws IOException {
        in.mark(1);
        boolean isAtEnd = in.read() < 0;
        in.reset();
        return isAtEnd;
    }

    private void readFrameHeader() throws IOException {
        long magic = field(MAGIC_BYTES);
        if (isSkippable(magic)) {
            skipContent(field(MAGIC_BYTES));
            header.clear();
            return;
        }
        if (magic != MAGIC) {
            throw new IOException("The Zstandard data is followed by something that is not a frame");
        }
        int descriptor = (int) field(1);
        boolean isSingleSegment = (descriptor & 0x20) != 0;
        hasChecksum = (descriptor & 0x04) != 0;
        int window = isSingleSegment ? 0 : (int) field(1);
        field(DICTIONARY_ID_BYTES[descriptor & 3]);
        int sizeFlag = descriptor >> 6;
        long contentSize = field(sizeFlag == 0 && !isSingleSegment ? 0 : 1 << sizeFlag);
        long windowBytes = isSingleSegment ? contentSize : (8L + (window & 7)) << (7 + (window >> 3));
        if (Long.compareUnsigned(windowBytes, WINDOW_MAX_BYTES) > 0) {
            throw new IOException("The file needs a Zstandard window of " + Long.toUnsignedString(windowBytes)
                    + " bytes, and the limit is 8 MiB; compress it again without --long and --ultra");
        }
        isInFrame = true;
    }

    private void skipContent(long bytes) throws IOException {
        try {
            in.skipNBytes(bytes);
        } catch (EOFException end) {
            throw truncated();
        }
    }

    private void readBlockHeader() throws IOException {
        long block = field(BLOCK_HEADER_BYTES);
        isInFrame = (block & 1) == 0;
        contentBytes = (block >> 1 & 3) == RUN_LENGTH_BLOCK ? 1 : block >> 3;
        if (!isInFrame && hasChecksum) {
            contentBytes += CHECKSUM_BYTES;
        }
    }

    /** Reads a little-endian number into the header. */
    private long field(int bytes) throws IOException {
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            int next = in.read();
            if (next < 0) {
                throw truncated();
            }
            header.put((byte) next);
            value |= (long) next << 8 * i;
        }
        return value;
    }

    private static IOException truncated() {
        return new EOFException("The file is truncated");
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
