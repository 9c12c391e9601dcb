package dev.tepui.admin.text;

import java.util.regex.Pattern;

/** Writes the commands that messages recommend, for a POSIX shell. Pure. */
public final class Shell {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private Shell() {}

    /** Appends arguments to the constant start of a command. The shell reads each as one literal word. */
    public static String command(String start, String... arguments) {
        StringBuilder command = new StringBuilder(start);
        for (String argument : arguments) {
            String text = String.valueOf(argument);
            command.append(' ').append(PLAIN.matcher(text).matches() ? text : quote(text));
        }
        return command.toString();
    }

    /** Quotes a text as one literal word. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
