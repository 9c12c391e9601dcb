package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.migration.MigrationPlanner.StreamStatus;
import dev.tepui.storage.background.migration.source.SourceChange;
import dev.tepui.storage.background.migration.source.SourceException;
import dev.tepui.storage.background.migration.source.SourceExport;
import dev.tepui.storage.background.migration.source.SourceTable;
import dev.tepui.storage.background.migration.source.StreamFollower;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the source, positions its stream and consumes it. Before the cutover, it applies the changes. Afterwards, it
 * counts those of other clients. Not thread-safe.
 */
final class SourceFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFeed.class);

    static final long POLL_MILLIS = 100;

    /** The position of a stream with many shards is too expensive to encode after every batch. */
    private static final long POSITION_MILLIS = 500;

    /** DynamoDB rounds the times of records down to seconds. */
    private static final long RECORD_TIME_PRECISION_MILLIS = 1_000;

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
        OptionalLong foreign = table.migration().stage() == Migration.Stage.INBOUND ? apply(table) : watch(table);
        if (foreign.isPresent()) {
            status = status.caughtUp(pending.caughtUpMillis(), polledMillis);
            pending = null;
            recordPosition(foreign.getAsLong());
        }
    }

    /** Foreign writes are recorded with their position, so that a replay does not count them again. */
    private void recordPosition(long foreignWrites) {
        long now = context.scheduler().nowMillis();
        if (foreignWrites > 0 || now >= positionDueMillis) {
            recorder.update(state -> state.withStream(follower.checkpoint(), foreignWrites));
            positionDueMillis = now + POSITION_MILLIS;
        }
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
        recorder.update(known -> known.withStream(follower.checkpoint(), 0));
    }

    private OptionalLong apply(Table table) throws InterruptedException {
        List<SourceChange> writes = writes(table, 0);
        if (!writes.isEmpty()) {
            status = status.written(context.nowMillis());
            recordLast(writes);
        }
        transfer.stream().apply(pending);
        recorder.recordApplied(pending.changes().size(), Math.min(pending.progressMillis(), context.nowMillis()));
        return OptionalLong.of(0);
    }

    /** Returns the number of foreign writes in the batch; empty if that cannot be decided yet. */
    private OptionalLong watch(Table table) throws InterruptedException {
        Migration migration = table.migration();
        // Until it has caught up, a resumed follower can repeat changes from before the cutover.
        List<SourceChange> writes = writes(
                table,
                status.caughtUpMillis() == 0 ? migration.cutover().atMillis() - RECORD_TIME_PRECISION_MILLIS : 0);
        OptionalLong foreign = OptionalLong.of(writes.size());
        if (migration.reverseCapture() != null) {
            reverseSeenMillis = context.nowMillis();
            foreign = new ForeignWriteDetector(
                            context.groups(), context.scheduler(), transfer, table.number(), migration.reverseCapture())
                    .count(writes);
        } else if (recorder.current().reverseCaughtUpMillis() != 0) {
            foreign = OptionalLong.of(0);
            if (pending.progressMillis() > reverseSeenMillis + REVERSE_IN_FLIGHT_MILLIS) {
                recorder.recordReverse(0);
            }
        }
        if (foreign.orElse(0) > 0) {
            recordLast(writes);
        }
        return foreign;
    }

    private List<SourceChange> writes(Table table, long sinceMillis) throws InterruptedException {
        return new ClientWrites(transfer.target(), table.timeToLive().desiredAttribute())
                .among(pending.changes().stream()
                        .filter(change -> change.atMillis() >= sinceMillis)
                        .toList());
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
