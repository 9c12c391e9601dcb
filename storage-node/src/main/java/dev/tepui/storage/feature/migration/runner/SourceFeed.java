package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.runner.MigrationPlanner.StreamStatus;
import dev.tepui.storage.feature.migration.runner.UnappliedChanges.Found;
import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceExport;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the source, positions its stream and consumes it. Before the cutover, it applies the changes. Afterwards, it
 * applies those that are late, and reports those that the table lacks. Not thread-safe.
 */
final class SourceFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFeed.class);

    static final long POLL_MILLIS = 100;

    /** The position of a stream with many shards is too expensive to encode after every batch. */
    private static final long POSITION_MILLIS = 500;

    /** Bounds the log of a source that is still in use. */
    private static final int LOGGED_RECORDS_MAX = 10_000;
    /** How long writes of reverse replication can still arrive at the source after it has been disabled. */
    private static final long REVERSE_IN_FLIGHT_MILLIS = 5_000;

    private final MigrationContext context;
    private final SourceTable source;
    private final Transfer transfer;
    private final ProgressRecorder recorder;
    private StreamFollower follower;

    /** The batch that has been received but not consumed. */
    private StreamFollower.Batch pending;

    private SourceException followerProblem;
    private boolean hasGap;
    private StreamStatus status = new StreamStatus(0, 0, 0);
    private long polledMillis;
    private long consumedMillis;
    private long awaitedMillis;
    private long reverseSeenMillis;
    private long positionDueMillis = Long.MIN_VALUE;

    SourceFeed(MigrationContext context, SourceTable source, Transfer transfer, ProgressRecorder recorder) {
        this.context = context;
        this.source = source;
        this.transfer = transfer;
        this.recorder = recorder;
        this.reverseSeenMillis = context.nowMillis();
    }

    /** Returns null while the stream is not positioned. */
    StreamStatus status() {
        return follower == null ? null : status;
    }

    /** The changes before this time have been consumed. On a busy shard, this relies on the source's clock. */
    long consumedMillis() {
        return consumedMillis;
    }

    /** See {@link StreamFollower#await}. 0 ends the wait. */
    void await(long epochMillis) {
        awaitedMillis = epochMillis;
    }

    /** Whether changes may have been lost. The feed is then unusable. */
    boolean hasGap() {
        return hasGap;
    }

    /** Returns a lasting failure to read the stream, or null. */
    Problem problem() {
        return followerProblem == null ? null : Problems.of(followerProblem);
    }

    /** Consumes one batch, waiting briefly for it. After a failure, the next call continues with the same batch. */
    void advance(Table table) throws InterruptedException {
        try {
            if (follower == null) {
                open(table);
            }
            if (pending == null) {
                follower.await(awaitedMillis);
                pending = follower.poll(POLL_MILLIS);
                polledMillis = context.nowMillis();
                followerProblem = pending.problem();
            }
            consume(table);
        } catch (SourceException failure) {
            if (failure.kind() != SourceException.Kind.STREAM_GAP
                    || follower == null && recorder.state().gap()) {
                throw failure;
            }
            LOG.warn(
                    "the stream of a migration's source has a gap table={} reason={}",
                    table.name(),
                    failure.getMessage());
            hasGap = true;
        }
    }

    private void consume(Table table) throws InterruptedException {
        boolean isInbound = table.migration().stage() == Migration.Stage.INBOUND;
        Optional<Found> unapplied = isInbound ? apply(table) : watch(table);
        if (unapplied.isEmpty()) {
            return;
        }
        status = status.caughtUp(pending.caughtUpMillis(), polledMillis);
        consumedMillis = pending.progressMillis();
        pending = null;
        if (!isInbound && !recorder.state().gap()) {
            recorder.update(state -> state.withLate(state.late().readTo(consumedMillis)));
        }
        // Unapplied writes are recorded with their position, so that a replay does not count them again.
        if (!unapplied.get().equals(Found.NONE)) {
            report(table, unapplied.get());
            tryRecordPosition();
        } else if (context.runner().nowMillis() >= positionDueMillis) {
            tryRecordPosition();
        }
    }

    /** Records the position after all changes that have been received, unless some have not been consumed. */
    boolean tryRecordPosition() {
        if (pending != null) {
            return false;
        }
        recorder.update(state -> state.withStream(follower.checkpoint()));
        positionDueMillis = context.runner().nowMillis() + POSITION_MILLIS;
        return true;
    }

    private void report(Table table, Found found) {
        List<String> late = recordsToLog(found.late(), recorder.state().late().unapplied());
        late.forEach(address ->
                LOG.warn("did not apply a late change of a migration table={} record={}", table.name(), address));
        List<String> foreign = recordsToLog(found.foreign(), recorder.state().unapplied());
        foreign.forEach(address ->
                LOG.warn("a table lacks a write to its migration's source table={} record={}", table.name(), address));
        recorder.update(state -> state.withUnapplied(found.foreign().size(), foreign)
                .withLate(state.late().withUnapplied(found.late().size(), late)));
        if (!found.foreign().isEmpty()) {
            recordLast(found.foreign());
        }
    }

    private static List<String> recordsToLog(List<SourceChange> changes, RunnerState.Unapplied before) {
        return changes.stream()
                .limit(Math.max(0, LOGGED_RECORDS_MAX - before.count()))
                .map(SourceChange::address)
                .toList();
    }

    private void open(Table table) {
        RunnerState state = recorder.state();
        SourceTable.Description description = source.describe();
        SourceCheck.check(table, description, state.sourceId());
        recorder.recordEstimate(description.itemCount());
        MigrationSpec.Export export = table.migration().spec().copy().export();
        if (state.stream() != null) {
            follower = source.resume(state.stream());
        } else if (export != null && !state.gap() && table.migration().stage() == Migration.Stage.INBOUND) {
            SourceExport files = context.exports().apply(export);
            SourceCheck.check(files, description.tableId());
            follower = source.followFrom(files.exportMillis());
        } else {
            follower = source.followFromNow();
        }
        if (state.sourceId() == null) {
            recorder.update(known -> known.withSourceId(description.tableId()));
        }
        recorder.update(known -> known.withStream(follower.checkpoint()));
    }

    private Optional<Found> apply(Table table) throws InterruptedException {
        List<SourceChange> writes = writes(table, pending.changes());
        if (!writes.isEmpty()) {
            status = status.written(context.nowMillis());
            recordLast(writes);
        }
        transfer.stream().apply(pending);
        recorder.recordApplied(pending.changes().size(), Math.min(pending.progressMillis(), context.nowMillis()));
        return Optional.of(Found.NONE);
    }

    /**
     * Returns the writes of the batch that the table lacks; empty if that cannot be decided yet. The cutover has stored
     * the exact position, so a change that was applied before it is not delivered again.
     */
    private Optional<Found> watch(Table table) throws InterruptedException {
        List<SourceChange> changes = pending.changes().stream()
                .filter(change -> !change.precedesCopy())
                .toList();
        boolean hadReverseWrites = recorder.current().reverseCaughtUpMillis() != 0;
        UnappliedChanges afterCutover = new UnappliedChanges(context, transfer, table);
        if (changes.stream().anyMatch(afterCutover::isLate)) {
            recorder.update(state -> state.withLate(state.late().arrivedAt(polledMillis)));
        }
        Optional<Found> unapplied = afterCutover.among(changes, writes(table, changes), hadReverseWrites);
        if (table.migration().reverseCapture() != null) {
            reverseSeenMillis = context.nowMillis();
        } else if (hadReverseWrites && pending.progressMillis() > reverseSeenMillis + REVERSE_IN_FLIGHT_MILLIS) {
            recorder.recordReverse(0);
        }
        return unapplied;
    }

    private List<SourceChange> writes(Table table, List<SourceChange> changes) throws InterruptedException {
        return new ClientWrites(
                        transfer.target(), transfer.keys(), table.timeToLive().desiredAttribute())
                .among(changes);
    }

    private void recordLast(List<SourceChange> writes) {
        long latest = writes.stream().mapToLong(SourceChange::atMillis).max().orElseThrow();
        recorder.recordSourceWrite(Math.min(latest, context.nowMillis()));
    }

    @Override
    public void close() {
        if (follower != null) {
            follower.close();
        }
    }
}
