package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.task.TaskMonitor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Archives the tables of one group, on the group's leader. A round processes the due tables sequentially and then
 * records their progress in one log entry. Leaders of different terms may run concurrently; this is safe because both
 * write correct data.
 */
final class GroupArchiver {
    /** Number of rounds to wait for transactions to finish before changes are copied without a new recovery point. */
    private static final int POLLS_MAX = 10;

    private final ArchiveContext parts;
    private final GroupReader group;
    private final ResolvedTimestampTracker resolvedTimestamps = new ResolvedTimestampTracker(GroupReader.PREPARED_MAX);
    private final ArchiveFailureReporter failures;
    private final TaskMonitor monitor;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile List<ArchivedTable> known = List.of();
    private volatile List<TableArchiver> tables = List.of();
    private volatile boolean closed;

    // Accessed by one round at a time.
    private int polls;
    private TableArchiver current;

    GroupArchiver(ArchiveContext parts, int group, TaskMonitor monitor) {
        this.parts = parts;
        this.monitor = monitor;
        this.group = new GroupReader(parts.groups(), parts.threads(), group);
        this.failures = new ArchiveFailureReporter(parts, this.group);
    }

    /** Starts a round if one is due and none is in progress. Non-blocking. */
    void poll(List<ArchivedTable> archived) {
        long now = parts.scheduler().nowMillis();
        boolean due = archived != known || tables.stream().anyMatch(table -> table.dueAtMillis() <= now);
        if (!closed && due && !failures.isBackingOff() && inFlight.compareAndSet(false, true)) {
            parts.threads().execute(ArchiveThreads.Lane.CHANGES, () -> {
                try {
                    monitor.run("step=changes group=" + group.group(), () -> round(archived), this::failed);
                } finally {
                    inFlight.set(false);
                }
            });
        }
    }

    /** Called when this node loses leadership of the group or stops. */
    void close() {
        closed = true;
        tables.forEach(TableArchiver::close);
    }

    private void failed(RuntimeException failure) {
        if (current == null) {
            // The group itself does not respond: it has no leader, or this node is stopping.
            failures.backOff();
        } else if (!closed) {
            current.postpone();
            failures.note(current.archived(), failure, known);
        }
    }

    private void round(List<ArchivedTable> archived) {
        if (archived != known) {
            replace(archived);
        }
        current = null;
        ReadReply.TimeIs time = group.time();
        ResolvedTimestampTracker.ResolvedTimestamp cut = resolvedTimestamps.poll(time);
        if (cut == null && ++polls < POLLS_MAX) {
            return;
        }
        polls = 0;
        if (cut != null && group.isBeingSplit()) {
            // A reader with this node's outdated layout would search this group for the new group's changes.
            cut = null;
        }
        List<ArchiveProgress> progress = new ArrayList<>();
        try {
            advance(cut == null ? Position.endOf(time.index()) : cut.through(), cut, progress);
        } finally {
            if (!progress.isEmpty()) {
                group.write(new Command.NoteArchived(progress));
            }
        }
        failures.reset();
    }

    /** Processes the longest-waiting table first, so that no table starves behind one that fails or never finishes. */
    private void advance(
            Position goal, ResolvedTimestampTracker.ResolvedTimestamp cut, List<ArchiveProgress> progress) {
        long now = parts.scheduler().nowMillis();
        List<TableArchiver> due = tables.stream()
                .filter(table -> table.dueAtMillis() <= now)
                .sorted(Comparator.comparingLong(TableArchiver::dueAtMillis))
                .toList();
        for (TableArchiver table : due) {
            current = table;
            ArchiveProgress after = closed ? null : table.advance(goal, cut);
            if (after != null) {
                progress.add(after);
            }
        }
    }

    private void replace(List<ArchivedTable> archived) {
        List<TableArchiver> before = tables;
        List<TableArchiver> after = archived.stream()
                .map(wanted -> before.stream()
                        .filter(table -> table.archived().isSameAs(wanted))
                        .findFirst()
                        .map(table -> table.update(wanted))
                        .orElseGet(() -> new TableArchiver(parts, group, wanted, monitor)))
                .toList();
        before.stream().filter(table -> !after.contains(table)).forEach(TableArchiver::close);
        tables = after;
        known = archived;
        if (closed) {
            // Closing may have missed the new tables.
            close();
        }
    }
}
