package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.encoding.GzipInput;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdJavaInputStream;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The compression of import files. The constants have DynamoDB's names. */
public enum Compression {
    /** Uncompressed. */
    NONE("not compressed"),
    /** Gzip. Concatenated gzip members are read as one file. */
    GZIP("compressed with gzip"),
    /** Zstandard. */
    ZSTD("compressed with Zstandard");

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int GZIP_MAGIC = 0x8B1F;
    private static final long ZIP_MAGIC = 0x04034B50;

    private final String description;

    Compression(String description) {
        this.description = description;
    }

    /**
     * Returns the decompressed content. This method and the stream throw an IOException if the file has another format.
     */
    public InputStream open(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file, BUFFER_BYTES);
        Compression actual = detect(in);
        if (actual != this) {
            throw new IOException("The file is " + actual.description + ", but InputCompressionType is " + this
                    + "; import it with InputCompressionType " + actual);
        }
        return switch (this) {
            case NONE -> in;
            case GZIP -> new GzipInput(in, BUFFER_BYTES);
            case ZSTD -> new ZstdErrorStream(new ZstdJavaInputStream(new ZstdFrames(in)));
        };
    }

    /** Finds the compression by the magic number, without consuming it. */
    private Compression detect(InputStream in) throws IOException {
        in.mark(Integer.BYTES);
        byte[] first = in.readNBytes(Integer.BYTES);
        in.reset();
        if (this != NONE && first.length < Integer.BYTES) {
            throw new IOException("The file is empty or truncated");
        }
        long magic = ByteBuffer.wrap(Arrays.copyOf(first, Long.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
        if (magic == ZIP_MAGIC) {
            throw new IOException("The file is a ZIP archive or a workbook; extract it, or save the sheet as CSV");
        }
        return (magic & 0xFFFF) == GZIP_MAGIC ? GZIP : ZstdFrames.isMagic(magic) ? ZSTD : NONE;
    }

    /** Converts the library's unchecked exceptions for malformed input to IOExceptions. */
    private static final class ZstdErrorStream extends FilterInputStream {
        ZstdErrorStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            try {
                return in.read();
            } catch (MalformedInputException | IndexOutOfBoundsException | IllegalArgumentException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return in.read(bytes, offset, length);
            } catch (MalformedInputException | IndexOutOfBoundsException | IllegalArgumentException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }
}
