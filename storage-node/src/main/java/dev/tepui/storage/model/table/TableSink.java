package dev.tepui.storage.model.table;

import dev.tepui.storage.model.changelog.Capture;

/**
 * A stream sink of a table with its lifecycle status, possibly being stopped.
 *
 * @param sink the requested configuration
 * @param since the version of the table's {@link Consumers} at which it started, which distinguishes it from an earlier
 *     sink of the same name
 * @param start where it started; later changes to the configuration do not affect this
 * @param firstName the name with which it started, and under which groups store its position
 */
public record TableSink(StreamSink sink, long since, Status status, StreamSink.Start start, String firstName) {
    /** A sink that has not been renamed. */
    public TableSink(StreamSink sink, long since, Status status, StreamSink.Start start) {
        this(sink, since, status, start, sink.name());
    }

    /** A sink that starts as its configuration specifies. */
    public TableSink(StreamSink sink, long since, Status status) {
        this(sink, since, status, sink.start());
    }

    /** How far it is. */
    public enum Status {
        /** Not all groups capture changes for it yet, or not with all required images. */
        STARTING,
        /** Every change is kept until it has been delivered. */
        ACTIVE,
        /** It is being removed, but not all groups have been informed yet. */
        STOPPING
    }

    public String name() {
        return sink.name();
    }

    /** Whether groups must capture changes for it. */
    public boolean isWanted() {
        return status != Status.STOPPING;
    }

    /** Whether all groups know what to capture for it. */
    public boolean isSettled() {
        return status == Status.ACTIVE;
    }

    /** How the groups open its capture. */
    public Capture.Use captureUse() {
        return switch (start) {
            case LATEST -> Capture.Use.DELIVER;
            case TRIM_HORIZON -> Capture.Use.DELIVER_RETAINED;
            case SNAPSHOT -> Capture.Use.DELIVER_ALL;
        };
    }

    TableSink with(Status changed) {
        return new TableSink(sink, since, changed, start, firstName);
    }

    /** Returns this sink with a new configuration. It continues from its current position. */
    TableSink with(StreamSink changed) {
        boolean sameImages =
                changed.selection().images().equals(sink.selection().images());
        return new TableSink(changed, since, sameImages ? status : Status.STARTING, start, firstName);
    }
}
