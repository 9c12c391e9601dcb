package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * Substring search in linear time (Knuth, Morris and Pratt). {@link String#contains} takes the product of both lengths
 * in the worst case, which is many seconds for values of an item's size. Pure.
 */
final class Substrings {

    /** Up to this length, the JDK's vectorised search is as fast even in its worst case. */
    private static final int SHORT_PART = 8;

    private Substrings() {}

    static boolean contains(Bytes bytes, Bytes part) {
        return contains(
                new String(bytes.array(), StandardCharsets.ISO_8859_1),
                new String(part.array(), StandardCharsets.ISO_8859_1));
    }

    static boolean contains(String text, String part) {
        if (part.length() <= SHORT_PART || part.length() >= text.length()) {
            return text.contains(part);
        }
        int start = text.indexOf(part.substring(0, SHORT_PART));
        if (start < 0) {
            return false;
        }
        int[] borders = new int[part.length()];
        for (int i = 1; i < part.length(); i++) {
            borders[i] = extend(part, borders, borders[i - 1], part.charAt(i));
        }
        int matched = 0;
        for (int i = start; i < text.length() && matched < part.length(); i++) {
            matched = extend(part, borders, matched, text.charAt(i));
        }
        return matched == part.length();
    }

    /** Returns the length of the longest prefix of {@code part} that ends with the next character. */
    private static int extend(String part, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && part.charAt(length) != next) {
            length = borders[length - 1];
        }
        return part.charAt(length) == next ? length + 1 : 0;
    }
}
