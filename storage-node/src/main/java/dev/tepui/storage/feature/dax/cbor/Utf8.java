package dev.tepui.storage.feature.dax.cbor;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Strict UTF-8 decoding of client input. */
public final class Utf8 {
    /** Replaces malformed input, but may also occur in valid text. */
    private static final char REPLACEMENT = '\uFFFD';

    private Utf8() {}

    /**
     * Decodes a string.
     *
     * @throws CborException if {@code bytes} are not valid UTF-8
     */
    public static String text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw new CborException("a text string is not valid UTF-8");
        }
        return text;
    }
}
