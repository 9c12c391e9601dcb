package dev.tepui.e2e.project;

import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Extracts shell commands and code samples from the manual. */
public final class ManualCommands {
    private static final Pattern SHELL = Pattern.compile("(?ms)^( *)```sh\n(.*?)^ *```$");

    private ManualCommands() {}

    /**
     * Returns the commands of one section in order, excluding subsections.
     *
     * @param page a path such as {@code docs/install.md}
     * @param heading the heading without its number signs
     * @return each command as it would be typed, including its line breaks and comments
     */
    public static List<String> of(String page, String heading) {
        List<String> commands = new ArrayList<>();
        for (MatchResult block : SHELL.matcher(section(page, heading)).results().toList()) {
            String unfinished = "";
            for (String line : block.group(2).split("\n")) {
                String command = unfinished + line.strip();
                unfinished = command.endsWith("\\") ? command + "\n" : "";
                if (unfinished.isEmpty() && !command.isEmpty()) {
                    commands.add(command);
                }
            }
        }
        if (commands.isEmpty()) {
            throw new IllegalArgumentException("no commands in " + page + " below \"" + heading + "\"");
        }
        return commands;
    }

    /** The first code block on a page in the given language, such as {@code java}. */
    public static String code(String page, String language) {
        return firstCode(page, text(page), language);
    }

    /** The first code block of a section in the given language. */
    public static String code(String page, String heading, String language) {
        return firstCode(page, section(page, heading), language);
    }

    private static String firstCode(String page, String text, String language) {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + language + " in " + page));
    }

    private static String section(String page, String heading) {
        return Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(?=^#+ |\\z)")
                .matcher(text(page))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(page + " has no heading \"" + heading + "\""));
    }

    private static String text(String page) {
        try {
            return Files.readString(ProjectFiles.find().root().resolve(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
