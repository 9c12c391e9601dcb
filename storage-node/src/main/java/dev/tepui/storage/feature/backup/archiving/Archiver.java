package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.task.PeriodicTask;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Copies tables to the object store for the groups that this node leads. */
public final class Archiver {
    private static final long PERIOD_MILLIS = 100;
    private static final long SECOND_MILLIS = 1_000;

    private final ArchiveContext parts;
    private final Map<Integer, GroupArchiver> groups = new ConcurrentHashMap<>();
    private final UrgentArchiveLease urgency;
    private final PeriodicTask task;

    // The inputs of the last poll. Confined to the scheduler's thread.
    private Catalogue catalogue;
    private long awaitedMillis;
    private List<ArchivedTable> archived = List.of();

    /** Creates the worker; {@link #start} starts it. */
    Archiver(ArchiveContext parts, UrgentArchiveLease urgency) {
        this.parts = parts;
        this.urgency = urgency;
        this.task = PeriodicTask.of("archiving", PERIOD_MILLIS, parts.scheduler(), this::round)
                .withLongRuns();
    }

    /** Starts archiving. */
    public void start() {
        task.start();
    }

    /** Stops scheduling new rounds. */
    public void close() {
        task.close();
        groups.values().forEach(GroupArchiver::close);
    }

    private void round() {
        if (parts.isReady()) {
            poll();
        }
    }

    /** Usually there is nothing to do, so this check must be cheap regardless of the number of tables. */
    private void poll() {
        Catalogue now = parts.catalogue().current().get();
        long awaited = urgency.isActive()
                ? parts.catalogue().poolTime().millis().orElse(0) / SECOND_MILLIS * SECOND_MILLIS
                : 0;
        if (now != catalogue || awaited != awaitedMillis) {
            List<ArchivedTable> wanted = ArchivedTable.of(now).stream()
                    .map(table -> table.awaiting(awaited))
                    .toList();
            awaitedMillis = awaited;
            archived = wanted.equals(archived) ? archived : wanted;
            catalogue = now;
        }
        for (int group = 0; group < parts.groups().count(); group++) {
            if (parts.leads().test(group)) {
                groups.computeIfAbsent(group, led -> new GroupArchiver(parts, led, task.monitor()))
                        .poll(archived);
            } else if (groups.get(group) != null) {
                groups.remove(group).close();
            }
        }
    }
}
