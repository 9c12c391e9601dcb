package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Collects the item errors of an import, in the line format of DynamoDB's import log. Not thread-safe. */
final class ImportErrors {
    /** A wrong input format causes an error on every line, and the first ones are sufficient. */
    private static final int REPORT_MAX_BYTES = 1 << 20;

    /** Some messages quote a value, which can be larger than the whole report may be. */
    private static final int MESSAGE_MAX_LENGTH = 2000;

    /** The starts of the messages about keys, sizes and compression, which name only the table's definition. */
    private static final Pattern WITHOUT_DATA = Pattern.compile("One or more parameter values were invalid: "
            + "(Missing the key|Type mismatch for|Size of hashkey|Aggregated size)"
            + "|One or more parameter values are not valid\\. (The AttributeValue for a key|A value specified for a)"
            + "|The rest of the file cannot be read: The file (is|needs) |" + Pattern.quote(ItemSize.TOO_LARGE));

    private final String bucket;
    private final String importArn;
    private final ByteArrayOutputStream report = new ByteArrayOutputStream();
    private final JsonText line = new JsonText();
    private long count;

    ImportErrors(String bucket, String importArn) {
        this.bucket = bucket;
        this.importArn = importArn;
    }

    /** {@code item} is the zero-based index in its file. */
    void add(String file, long item, String problem) {
        count++;
        if (report.size() >= REPORT_MAX_BYTES) {
            return;
        }
        line.beginObject()
                .name("itemS3Pointer")
                .beginObject()
                .member("bucket", bucket)
                .member("key", file)
                .member("itemIndex", item)
                .endObject();
        line.member("importArn", importArn)
                .name("errorMessages")
                .beginArray()
                .string(problem.length() > MESSAGE_MAX_LENGTH ? problem.substring(0, MESSAGE_MAX_LENGTH) : problem)
                .endArray()
                .endObject();
        report.write(line.array(), 0, line.length());
        report.write('\n');
        line.clear();
    }

    long count() {
        return count;
    }

    boolean isEmpty() {
        return count == 0;
    }

    byte[] report() {
        return report.toByteArray();
    }

    String describeFirst() {
        return describeFirst(report());
    }

    /**
     * Returns the place of the first error in a report, and its message if that cannot quote the file. The result is
     * shown to users who may not read the items.
     */
    static String describeFirst(InputStream report) throws IOException {
        return describeFirst(report.readNBytes(REPORT_MAX_BYTES));
    }

    private static String describeFirst(byte[] report) {
        JsonObject error = new JsonObject(
                new String(report, StandardCharsets.UTF_8).lines().findFirst().orElseThrow());
        JsonObject place = error.getJsonObject("itemS3Pointer");
        String message = error.getJsonArray("errorMessages").getString(0);
        return place.getString("key") + " at item index " + place.getLong("itemIndex")
                + (WITHOUT_DATA.matcher(message).lookingAt() ? ": " + message : ".");
    }
}
