package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * A current or former DynamoDB stream of a table.
 *
 * @param label the stream's label, which is unique within the table and part of the stream's ARN
 * @param createdAtMillis the time at which it was requested, in epoch milliseconds
 * @param disabledAtMillis the time at which disabling was requested; 0 until then
 */
public record TableStream(String label, ViewType viewType, Status status, long createdAtMillis, long disabledAtMillis) {
    private static final DateTimeFormatter LABEL =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** DynamoDB's stream status. */
    public enum Status {
        /** Not all groups capture changes for it yet. */
        ENABLING,
        /** Every change has a record. */
        ENABLED,
        /** It is ending, but not all groups have been informed yet. */
        DISABLING,
        /** Its records can still be read, for a day. */
        DISABLED
    }

    /** Creates a newly requested stream. */
    static TableStream begin(ViewType viewType, long nowMillis) {
        return new TableStream(labelAt(nowMillis), viewType, Status.ENABLING, nowMillis, 0);
    }

    /** Returns the label of a stream that was created at a time, in epoch milliseconds. */
    public static String labelAt(long millis) {
        return LABEL.format(Instant.ofEpochMilli(millis));
    }

    /** The stream's ARN, which begins with that of its table. */
    public String arn(String tableArn) {
        return tableArn + "/stream/" + label;
    }

    /** Whether groups must capture changes for it. */
    public boolean isWanted() {
        return status == Status.ENABLING || status == Status.ENABLED;
    }

    /** Whether the status is stable rather than transitional. */
    public boolean isSettled() {
        return status == Status.ENABLED || status == Status.DISABLED;
    }

    TableStream ending(long nowMillis) {
        return new TableStream(label, viewType, Status.DISABLING, createdAtMillis, nowMillis);
    }

    TableStream settled() {
        return new TableStream(
                label, viewType, isWanted() ? Status.ENABLED : Status.DISABLED, createdAtMillis, disabledAtMillis);
    }
}
