package dev.tepui.storage.api.http;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.model.encoding.GzipInput;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Compresses the responses and decompresses the requests of one event loop. All responses share one lazily created
 * deflater, which takes a quarter of a megabyte off-heap. Not thread-safe.
 */
final class Compression implements AutoCloseable {
    /**
     * Shorter responses are not compressed, because the savings would fit into the same packet. Source:
     * {@code CompressionBenchmark}.
     */
    static final int WORTHWHILE_MIN_BYTES = 1024;

    /** Source: {@code CompressionBenchmark}. Higher levels cost more event loop time than the saved bytes are worth. */
    private static final int LEVEL = 1;

    /** Magic number, deflate, no flags, no time, fastest, unknown file system. */
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 4, (byte) 0xff};

    /** Deflate with a window of 32 KiB, fastest. */
    private static final byte[] ZLIB_HEADER = {0x78, 0x01};

    private static final int TRAILER_MAX_BYTES = 8;

    private final CRC32 crc = new CRC32();
    private final Adler32 adler = new Adler32();
    private Deflater deflater;
    private byte[] output = new byte[4096];
    private int length;

    /** Compresses the first {@code count} bytes into {@link #array}. */
    void compress(ContentCoding coding, byte[] plain, int count) {
        if (deflater == null) {
            deflater = new Deflater(LEVEL, true);
        }
        begin();
        boolean gzip = coding == ContentCoding.GZIP;
        put(gzip ? GZIP_HEADER : ZLIB_HEADER);
        deflater.reset();
        deflater.setInput(plain, 0, count);
        deflater.finish();
        while (!deflater.finished()) {
            ensure(TRAILER_MAX_BYTES + 1);
            length += deflater.deflate(output, length, output.length - length - TRAILER_MAX_BYTES);
        }
        if (gzip) {
            crc.reset();
            crc.update(plain, 0, count);
            putInt(Integer.reverseBytes((int) crc.getValue()));
            putInt(Integer.reverseBytes(count));
        } else {
            adler.reset();
            adler.update(plain, 0, count);
            putInt((int) adler.getValue());
        }
    }

    /**
     * The buffer whose first {@link #length} bytes are the compressed output. Valid until the next call, or permanently
     * if the output exceeds {@link JsonText#KEPT_MAX_BYTES}.
     */
    byte[] array() {
        return output;
    }

    /** Number of bytes after compression. */
    int length() {
        return length;
    }

    /**
     * Decompresses a body.
     *
     * @param growing receives the output length as it grows, and may throw to abort
     * @throws ApiError if the body is not in the given coding
     */
    byte[] decompress(ContentCoding coding, byte[] wrapped, IntConsumer growing) {
        begin();
        try (InputStream in = open(coding, wrapped)) {
            while (true) {
                if (length == output.length) {
                    output = Arrays.copyOf(output, grown(length));
                }
                int read = in.read(output, length, output.length - length);
                if (read < 0) {
                    return Arrays.copyOf(output, length);
                }
                length += read;
                growing.accept(length);
            }
        } catch (IOException e) {
            throw ApiError.serialization("The request body is not in the content encoding " + coding.token());
        } finally {
            // A large buffer is not accounted for once its request is over.
            begin();
        }
    }

    /** One byte beyond the limit of a request is enough to find that a body exceeds it. */
    private static int grown(int length) {
        int limit = ApiServerConfig.REQUEST_MAX_BYTES;
        return length <= limit && 2 * length >= limit ? limit + 1 : 2 * length;
    }

    private static InputStream open(ContentCoding coding, byte[] wrapped) throws IOException {
        InputStream in = new ByteArrayInputStream(wrapped);
        if (coding == ContentCoding.GZIP) {
            return new GzipInput(in, 4096);
        }
        Inflater inflater = new Inflater(!hasZlibHeader(wrapped));
        return new InflaterInputStream(in, inflater, 4096) {
            @Override
            public void close() throws IOException {
                super.close();
                inflater.end();
            }
        };
    }

    /** Some clients take the word deflate literally and leave the wrapper out. */
    private static boolean hasZlibHeader(byte[] wrapped) {
        return wrapped.length >= 2
                && (wrapped[0] & 0x0f) == Deflater.DEFLATED
                && ((wrapped[0] & 0xff) << 8 | wrapped[1] & 0xff) % 31 == 0;
    }

    private void begin() {
        length = 0;
        if (output.length > JsonText.KEPT_MAX_BYTES) {
            output = new byte[4096];
        }
    }

    private void put(byte[] bytes) {
        ensure(bytes.length);
        System.arraycopy(bytes, 0, output, length, bytes.length);
        length += bytes.length;
    }

    /** Most significant byte first. */
    private void putInt(int value) {
        for (int shift = 24; shift >= 0; shift -= 8) {
            output[length++] = (byte) (value >> shift);
        }
    }

    private void ensure(int more) {
        if (length + more > output.length) {
            output = Arrays.copyOf(output, output.length * 2);
        }
    }

    @Override
    public void close() {
        if (deflater != null) {
            deflater.end();
            deflater = null;
        }
    }
}
