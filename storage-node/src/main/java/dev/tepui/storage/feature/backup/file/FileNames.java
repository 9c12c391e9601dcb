package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Position;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the names of archive objects, relative to {@link Archive#path()}:
 *
 * <pre>
 * &lt;group&gt;/copies/&lt;from&gt;-&lt;attempt&gt;-&lt;first time&gt;   a complete full copy
 * &lt;group&gt;/items/&lt;from&gt;-&lt;attempt&gt;/&lt;number&gt;        its items, in several objects
 * &lt;group&gt;/changes/&lt;after&gt;-&lt;up to&gt;-&lt;last time&gt;     changes
 * </pre>
 *
 * Groups have at least 4 digits, numbers 8 digits, attempts 8 hexadecimal digits and positions 24 hexadecimal digits.
 * Times are recovery points in epoch milliseconds with 14 digits. Names therefore sort by position. Objects stay in the
 * object store for years: never change these names.
 */
final class FileNames {
    private static final String POSITION = "[0-7][0-9a-f]{15}[0-7][0-9a-f]{7}";
    private static final Pattern NAME = Pattern.compile("copies/(?<copy>" + POSITION
            + ")-(?<attempt>[0-9a-f]{8})-(?<first>\\d{14})"
            + "|items/(?<items>" + POSITION + ")-(?<of>[0-9a-f]{8})/(?<number>\\d{8})"
            + "|changes/(?<after>" + POSITION + ")-(?<upTo>" + POSITION + ")-(?<last>\\d{14})");

    private FileNames() {}

    /** Returns the common prefix of all objects that a group writes. */
    static String directory(Archive archive, int group) {
        return archive.path() + String.format(Locale.ROOT, "%04d/", group);
    }

    /** A file's name within the directory of its group. */
    static String of(ArchiveFile file) {
        return switch (file) {
            case ArchiveFile.Copy(var from, var attempt, var firstMillis) ->
                prefixOfCopy(from, attempt) + text(firstMillis);
            case ArchiveFile.Items(var from, var attempt, var number) ->
                "items/" + text(from) + "-" + attempt + "/" + String.format(Locale.ROOT, "%08d", number);
            case ArchiveFile.Changes(var after, var upTo, var lastMillis) ->
                "changes/" + text(after) + "-" + text(upTo) + "-" + text(lastMillis);
        };
    }

    /** The name of a full copy without its time. */
    static String prefixOfCopy(Position from, String attempt) {
        return "copies/" + text(from) + "-" + attempt + "-";
    }

    /** Parses a file name; returns null if it is not the name of an archive file. */
    static ArchiveFile parse(String name) {
        Matcher match = NAME.matcher(name);
        if (!match.matches()) {
            return null;
        }
        if (match.group("copy") != null) {
            return new ArchiveFile.Copy(
                    position(match.group("copy")), match.group("attempt"), Long.parseLong(match.group("first")));
        }
        if (match.group("items") != null) {
            return new ArchiveFile.Items(
                    position(match.group("items")), match.group("of"), Integer.parseInt(match.group("number")));
        }
        return new ArchiveFile.Changes(
                position(match.group("after")), position(match.group("upTo")), Long.parseLong(match.group("last")));
    }

    private static String text(Position position) {
        return String.format(Locale.ROOT, "%016x%08x", position.index(), position.ordinal());
    }

    private static String text(long millis) {
        return String.format(Locale.ROOT, "%014d", millis);
    }

    private static Position position(String text) {
        return new Position(Long.parseLong(text, 0, 16, 16), Integer.parseInt(text, 16, 24, 16));
    }
}
