package dev.tepui.storage.feature.importexport.format;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStream;
import dev.tepui.storage.model.encoding.GzipInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.commons.io.input.ProxyInputStream;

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
    private static final long ZSTD_MAGIC = 0xFD2FB528L;
    private static final long ZSTD_SKIPPABLE_MAGIC = 0x184D2A50L;

    /** 8 MiB, which RFC 8878 recommends for decoders. Compression levels up to 19 stay within it. */
    private static final int ZSTD_WINDOW_MAX_BITS = 23;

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
            case ZSTD -> new ZstdContent(in);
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
        boolean isZstd = magic == ZSTD_MAGIC || (magic & ~0xFL) == ZSTD_SKIPPABLE_MAGIC;
        return (magic & 0xFFFF) == GZIP_MAGIC ? GZIP : isZstd ? ZSTD : NONE;
    }

    /** Decompresses with a bounded window, and explains the errors that a user can correct. */
    private static final class ZstdContent extends ProxyInputStream {
        ZstdContent(InputStream file) throws IOException {
            super(new ZstdInputStream(file).setLongMax(ZSTD_WINDOW_MAX_BITS));
        }

        @Override
        protected void handleIOException(IOException failure) throws IOException {
            if (!(failure instanceof ZstdIOException invalid)) {
                throw failure;
            }
            throw new IOException(
                    invalid.getErrorCode() == Zstd.errFrameParameterWindowTooLarge()
                            ? "The file needs a larger Zstandard window, and the limit is 8 MiB; compress it again"
                                    + " without --long and --ultra"
                            : "The Zstandard data is damaged or truncated",
                    failure);
        }
    }
}
