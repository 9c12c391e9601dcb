package dev.tepui.storage.model.encoding;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * Decompresses untrusted gzip data (RFC 1952) of any number of members. Like {@code gzip -t}, it accepts only zeros
 * after the last member. The JDK's class takes a truncated or damaged header of a later member for the end of the data,
 * and overflows the stack on a few thousand empty members. Not thread-safe.
 */
public final class GzipInput extends InputStream {
    private static final int MAGIC = 0x8B1F;
    private static final int DEFLATE = 8;
    private static final int HAS_HEADER_CRC = 2;
    private static final int HAS_EXTRA = 4;
    private static final int HAS_NAME = 8;
    private static final int HAS_COMMENT = 16;

    /** The modification time, the extra flags and the operating system. */
    private static final int IGNORED_BYTES = 6;

    private final InputStream in;

    /** The input that has not been consumed. The inflater advances its position. */
    private final ByteBuffer input;

    private final Inflater inflater = new Inflater(true);
    private final CRC32 checksum = new CRC32();
    private boolean isInMember;
    private boolean isFirstMember = true;

    public GzipInput(InputStream in, int bufferBytes) {
        this.in = in;
        this.input = ByteBuffer.allocate(bufferBytes).flip();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = 0;
        while (count == 0 && length > 0) {
            if (!isInMember) {
                if (!isFirstMember && trySkipToEnd()) {
                    return -1;
                }
                readHeader();
            } else if (inflater.finished()) {
                readTrailer();
            } else {
                count = inflate(target, offset, length);
            }
        }
        return count;
    }

    /** Skips the zeros with which some tools pad a file. Returns false if another member follows instead. */
    private boolean trySkipToEnd() throws IOException {
        if (tryFill() && input.get(input.position()) != 0) {
            return false;
        }
        while (tryFill()) {
            if (input.get() != 0) {
                throw damaged();
            }
        }
        return true;
    }

    private void readHeader() throws IOException {
        checksum.reset();
        if (field(2) != MAGIC || field(1) != DEFLATE) {
            throw damaged();
        }
        long flags = field(1);
        field(IGNORED_BYTES);
        for (long left = (flags & HAS_EXTRA) == 0 ? 0 : field(2); left > 0; left--) {
            field(1);
        }
        for (int text : new int[] {HAS_NAME, HAS_COMMENT}) {
            boolean continues = (flags & text) != 0;
            while (continues) {
                continues = field(1) != 0;
            }
        }
        long expected = checksum.getValue() & 0xFFFF;
        if ((flags & HAS_HEADER_CRC) != 0 && field(2) != expected) {
            throw damaged();
        }
        checksum.reset();
        inflater.reset();
        inflater.setInput(input);
        isInMember = true;
        isFirstMember = false;
    }

    private int inflate(byte[] target, int offset, int length) throws IOException {
        // A complete member has input left here, because its trailer follows.
        requireInput();
        try {
            int count = inflater.inflate(target, offset, length);
            checksum.update(target, offset, count);
            return count;
        } catch (DataFormatException malformed) {
            throw damaged();
        }
    }

    private void readTrailer() throws IOException {
        long expected = checksum.getValue();
        if (field(4) != expected || field(4) != (inflater.getBytesWritten() & 0xFFFF_FFFFL)) {
            throw damaged();
        }
        isInMember = false;
    }

    /** Reads a little-endian number, and adds its bytes to the checksum. */
    private long field(int bytes) throws IOException {
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            requireInput();
            int next = input.get() & 0xFF;
            checksum.update(next);
            value |= (long) next << 8 * i;
        }
        return value;
    }

    private void requireInput() throws IOException {
        if (!tryFill()) {
            throw new EOFException("The file is truncated");
        }
    }

    private boolean tryFill() throws IOException {
        if (!input.hasRemaining()) {
            int count = in.read(input.array());
            input.clear().limit(Math.max(0, count));
        }
        return input.hasRemaining();
    }

    private static ZipException damaged() {
        return new ZipException("The file is damaged, or has other data after its gzip data");
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        in.close();
    }
}
