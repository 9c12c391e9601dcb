package dev.tepui.storage.feature.importexport.format;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** Normalizes text input to UTF-8. A byte order mark identifies UTF-16 input. */
final class Utf8 {
    private Utf8() {}

    /** Returns the text as UTF-8 without a byte order mark. */
    static InputStream of(InputStream in) throws IOException {
        BOMInputStream text = BOMInputStream.builder()
                .setInputStream(new BufferedInputStream(in, 64 * 1024))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        return !text.hasBOM() || text.hasBOM(ByteOrderMark.UTF_8)
                ? text
                : ReaderInputStream.builder()
                        .setReader(new InputStreamReader(text, text.getBOMCharsetName()))
                        .setCharset(StandardCharsets.UTF_8)
                        .get();
    }
}
