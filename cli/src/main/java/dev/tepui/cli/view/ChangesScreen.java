package dev.tepui.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.admin.text.Printable;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the responses to {@code Tepui.DescribeChangeJob} as text, with times in one zone. */
public record ChangesScreen(ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final int BAR_COLUMNS = 40;
    private static final int VALUE_MAX_CHARS = 60;
    private static final int KEYS_MAX = 20;
    private static final List<String> KINDS = List.of("Inserts", "Updates", "Deletions");
    private static final String MARKS = "+~-";

    public static String progress(JsonNode job) {
        String done = job.path("ProcessedItems").asLong() == 0
                ? "Reading the archive"
                : job.path("ProgressPercent").asInt() + "%, "
                        + job.path("ProcessedItems").asLong() + " items";
        return done + (job.has("Message") ? ". Waiting: " + job.path("Message").asText() : "");
    }

    public static String failure(JsonNode job) {
        return "The job has failed: " + job.path("Message").asText()
                + (isUndo(job)
                        ? ". The items that it has repaired stay so. The same command repairs the others,"
                                + " and reports the former as skipped."
                        : ".");
    }

    /** The number of items that an undo writes. */
    public static long writes(JsonNode job) {
        return Stream.of("Reverted", "Restored", "Deleted")
                .mapToLong(count -> job.path(count).asLong())
                .sum();
    }

    private static boolean isUndo(JsonNode job) {
        return job.path("Kind").asText().equals("UNDO");
    }

    /** One bar for each step of the period. */
    public String chart(JsonNode job) {
        long most = job.path("Steps")
                .valueStream()
                .mapToLong(step -> KINDS.stream()
                        .mapToLong(kind -> step.path(kind).asLong())
                        .sum())
                .max()
                .orElse(0);
        if (most == 0) {
            return "No item has changed " + period(job) + ".";
        }
        TextTable table = new TextTable().row("TIME", "INSERTS (+)", "UPDATES (~)", "DELETIONS (-)", "");
        for (JsonNode step : job.path("Steps")) {
            String bar = IntStream.range(0, KINDS.size())
                    .mapToObj(kind -> MARKS.substring(kind, kind + 1).repeat((int) Math.ceilDiv(
                            BAR_COLUMNS * step.path(KINDS.get(kind)).asLong(), most)))
                    .collect(Collectors.joining());
            table.row(time(step.path("Time")), step.path("Inserts"), step.path("Updates"), step.path("Deletions"), bar);
        }
        return "Changes " + period(job) + ":\n\n" + table.text().replaceAll("(?m) +$", "");
    }

    /** The first version in full, and what each later one has changed. */
    public String versions(JsonNode job) {
        long omitted = job.path("OmittedVersions").asLong();
        StringBuilder text = new StringBuilder(
                "Versions " + period(job) + (omitted == 0 ? "" : ", without " + omitted + " earlier ones") + ":\n");
        JsonNode before = null;
        for (JsonNode version : job.path("Versions")) {
            JsonNode item = version.path("NewImage");
            String event = before == null
                    ? (item.isMissingNode() ? "did not exist" : "was")
                    : item.isMissingNode() ? "deleted" : before.isMissingNode() ? "inserted" : "updated";
            text.append('\n')
                    .append(time(version.path("Time")))
                    .append("  ")
                    .append(event)
                    .append('\n');
            if (!item.isMissingNode()) {
                text.append(difference(before == null ? MissingNode.getInstance() : before, item));
            }
            before = item;
        }
        return text.toString();
    }

    /** The counts and samples of a dry run, or the result of an undo. */
    public String undo(JsonNode job) {
        TextTable counts = new TextTable()
                .row("Overwritten items, reverted:", job.path("Reverted"))
                .row("Deleted items, put back:", job.path("Restored"))
                .row("Inserted items, deleted:", job.path("Deleted"))
                .row("Skipped, because they have changed since:", job.path("Skipped"));
        if (job.path("Rejected").asLong() > 0) {
            counts.row("Rejected, because their item collection is full:", job.path("Rejected"));
        }
        StringBuilder text = new StringBuilder((isUndo(job) ? "Undid the changes " : "Dry run for the changes ")
                + period(job) + ":\n\n" + counts.text());
        text.append(job.path("Samples").isEmpty() ? "" : "\nSamples:\n");
        for (JsonNode sample : job.path("Samples")) {
            text.append(sample.path("Key"))
                    .append('\n')
                    .append(difference(sample.path("NewImage"), sample.path("OldImage")));
        }
        JsonNode keys = job.path("SkippedKeys");
        text.append(keys.isEmpty() ? "" : "\nLeft as they are:\n");
        keys.valueStream().limit(KEYS_MAX).forEach(key -> text.append(key).append('\n'));
        return text
                + (keys.size() > KEYS_MAX
                        ? "(" + (keys.size() - KEYS_MAX) + " more; --output json lists all keys)\n"
                        : "");
    }

    /** One line for each attribute that differs. */
    private static String difference(JsonNode from, JsonNode to) {
        SortedSet<String> names = new TreeSet<>();
        Stream.of(from, to).forEach(item -> item.fieldNames().forEachRemaining(names::add));
        return names.stream()
                .filter(name -> !from.path(name).equals(to.path(name)))
                .map(name -> {
                    String change = !from.has(name)
                            ? "+ " + name + ": " + brief(to.get(name))
                            : !to.has(name)
                                    ? "- " + name + ": " + brief(from.get(name))
                                    : "~ " + name + ": " + brief(from.get(name)) + " -> " + brief(to.get(name));
                    return "    " + Printable.of(change) + "\n";
                })
                .collect(Collectors.joining());
    }

    private static String brief(JsonNode value) {
        String text = value.has("S")
                ? value.get("S").toString()
                : value.has("N") ? value.get("N").asText() : value.toString();
        return text.length() > VALUE_MAX_CHARS ? text.substring(0, VALUE_MAX_CHARS) + "…" : text;
    }

    private String period(JsonNode job) {
        return "from " + time(job.path("FromTime")) + " to " + time(job.path("ToTime")) + " (" + zone + ")";
    }

    private String time(JsonNode epochSeconds) {
        return TIME.format(Instant.ofEpochSecond(epochSeconds.asLong()).atZone(zone));
    }
}
