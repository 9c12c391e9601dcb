package dev.tepui.storage.feature.importexport.format;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/** Normalizes text input to UTF-8. A byte order mark identifies UTF-16 input. */
final class Utf8 {
    private Utf8() {}

    /** Returns the text as UTF-8 without a byte order mark. */
    static InputStream of(InputStream in) throws IOException {
        BufferedInputStream text = new BufferedInputStream(in, 64 * 1024);
        if (trySkipMark(text, 0xEF, 0xBB, 0xBF)) {
            return text;
        }
        Charset other = trySkipMark(text, 0xFF, 0xFE)
                ? StandardCharsets.UTF_16LE
                : trySkipMark(text, 0xFE, 0xFF) ? StandardCharsets.UTF_16BE : null;
        return other == null ? text : new TranscodingStream(new InputStreamReader(text, other));
    }

    /** Consumes the byte order mark if it is present, and returns whether it was. */
    private static boolean trySkipMark(InputStream text, int... mark) throws IOException {
        text.mark(mark.length);
        for (int expected : mark) {
            if (text.read() != expected) {
                text.reset();
                return false;
            }
        }
        return true;
    }

    private static final class TranscodingStream extends InputStream {
        private final Reader text;
        private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        private final CharBuffer characters = CharBuffer.allocate(8 * 1024).flip();
        private final ByteBuffer bytes = ByteBuffer.allocate(32 * 1024).flip();
        private boolean ended;

        TranscodingStream(Reader text) {
            this.text = text;
        }

        @Override
        public int read() throws IOException {
            return fill() ? bytes.get() & 0xFF : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, bytes.remaining());
            bytes.get(target, offset, count);
            return count;
        }

        private boolean fill() throws IOException {
            while (!bytes.hasRemaining() && !ended) {
                characters.compact();
                ended = text.read(characters) < 0;
                characters.flip();
                bytes.clear();
                encoder.encode(characters, bytes, ended);
                bytes.flip();
            }
            return bytes.hasRemaining();
        }
    }
}
