package dev.tepui.admin.text;

/** Escapes text, so that it can neither begin a line nor control a terminal. Pure. */
public final class Printable {
    private Printable() {}

    /** Replaces control characters, unpaired surrogates and noncharacters with JSON escapes. Null stays null. */
    public static String of(String textOrNull) {
        if (textOrNull == null || textOrNull.codePoints().allMatch(Printable::isPrintable)) {
            return textOrNull;
        }
        StringBuilder out = new StringBuilder(textOrNull.length());
        textOrNull.codePoints().forEach(c -> {
            if (isPrintable(c)) {
                out.appendCodePoint(c);
            } else {
                for (char unit : Character.toChars(c)) {
                    out.append(String.format("\\u%04x", (int) unit));
                }
            }
        });
        return out.toString();
    }

    /** Like {@link #of}, but keeps the line breaks. */
    public static String ofLines(String text) {
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            lines[i] = of(lines[i]);
        }
        return String.join("\n", lines);
    }

    /** These are also the characters that the attributes of CloudEvents allow. */
    private static boolean isPrintable(int c) {
        boolean surrogate = c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
        boolean noncharacter = (c & 0xFFFE) == 0xFFFE || c >= 0xFDD0 && c <= 0xFDEF;
        return !Character.isISOControl(c) && !surrogate && !noncharacter;
    }
}
