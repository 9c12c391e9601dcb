package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.ExponentialBackoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a group's archiving failures and computes the retry backoff. Used by one task at a time. */
final class ArchiveFailureReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveFailureReporter.class);
    private static final ExponentialBackoff BACKOFF = new ExponentialBackoff(500, 30_000);
    private static final int REASON_MAX_LENGTH = 300;

    private final ArchiveContext parts;
    private final GroupReader group;
    private volatile long untilMillis = Long.MIN_VALUE;
    private int failures;

    /** The failures already recorded in the group, by table and capture. */
    private final Map<String, String> reported = new HashMap<>();

    ArchiveFailureReporter(ArchiveContext parts, GroupReader group) {
        this.parts = parts;
        this.group = group;
    }

    /** Returns whether the backoff is still in effect. */
    boolean isBackingOff() {
        return parts.scheduler().nowMillis() < untilMillis;
    }

    /** Resets the backoff after a success. */
    void reset() {
        failures = 0;
        reported.clear();
        untilMillis = Long.MIN_VALUE;
    }

    /** Starts a backoff period and doubles the next one. */
    void backOff() {
        untilMillis = parts.scheduler().nowMillis() + BACKOFF.millis(failures++);
    }

    /**
     * Reports why a table could not be copied, in the metrics and in its status.
     *
     * @param others the tables that are also affected if the object store is the cause
     */
    void note(ArchivedTable failed, RuntimeException failure, List<ArchivedTable> others) {
        backOff();
        ObjectStoreException ofStore = failure instanceof ObjectStoreException known ? known : null;
        parts.observer().failed(failed.table().name(), ofStore == null ? null : ofStore.kind());
        if (ofStore != null) {
            report(failed, ofStore.getMessage());
            others.forEach(other -> report(other, ofStore.getMessage()));
        }
    }

    /** Records the failure in the group, so that every node can report it. */
    private void report(ArchivedTable archived, String reason) {
        String capture = ArchiveProgress.captureOf(archived.archive());
        int table = archived.table().number();
        String shown = reason.length() > REASON_MAX_LENGTH ? reason.substring(0, REASON_MAX_LENGTH) : reason;
        try {
            if (!shown.equals(reported.get(table + capture))) {
                group.write(new Command.NoteFailure(table, capture, shown));
                reported.put(table + capture, shown);
            }
        } catch (RuntimeException silent) {
            LOG.debug(
                    "cannot record an archiving failure table={} reason={}",
                    archived.table().name(),
                    silent.toString());
        }
    }
}
