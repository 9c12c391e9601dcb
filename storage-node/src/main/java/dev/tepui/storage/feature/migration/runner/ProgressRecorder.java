package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.feature.migration.runner.MigrationPlanner.Decision;
import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects a runner's state and progress, and saves both as the migration's checkpoint. Not thread-safe. */
final class ProgressRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressRecorder.class);
    private static final long SAVE_MILLIS = 1_000;
    /** Limits the load on the catalogue's log. The sums of a large table are saved about every four seconds. */
    private static final long SAVED_BYTES_PER_MILLI = 64;

    private final MigrationSession session;
    private final Scheduler scheduler;
    private volatile RunnerState state;
    private long itemsTotal;
    private long changesApplied;
    private long caughtUpMillis;
    private long reverseCaughtUpMillis;
    private long lastSourceWriteMillis;
    private MigrationProgress.Verification lastVerification;
    private volatile MigrationProgress saved;
    private long saveDueMillis;

    ProgressRecorder(MigrationSession session, Scheduler scheduler) {
        this.session = session;
        this.scheduler = scheduler;
        state = RunnerStateCodec.decode(session.checkpoint().position());
        saved = session.checkpoint().progress();
        itemsTotal = saved.copied().itemsTotal();
        changesApplied = saved.changesApplied();
        caughtUpMillis = saved.caughtUpMillis();
        reverseCaughtUpMillis = saved.reverseCaughtUpMillis();
        lastSourceWriteMillis = saved.lastSourceWriteMillis();
        lastVerification = saved.lastVerification();
        saveDueMillis = scheduler.nowMillis();
    }

    /** Thread-safe. */
    RunnerState state() {
        return state;
    }

    void update(UnaryOperator<RunnerState> change) {
        state = change.apply(state);
    }

    void recordEstimate(long items) {
        itemsTotal = items;
    }

    void recordApplied(int changes, long upToMillis) {
        changesApplied += changes;
        caughtUpMillis = Math.max(caughtUpMillis, upToMillis);
    }

    void recordSourceWrite(long atMillis) {
        lastSourceWriteMillis = Math.max(lastSourceWriteMillis, atMillis);
    }

    /** 0 means that reverse replication does not run. */
    void recordReverse(long upToMillis) {
        reverseCaughtUpMillis = upToMillis;
    }

    void recordVerified(RunnerState.Verification done, long nowMillis) {
        lastVerification = new MigrationProgress.Verification(
                done.token(), nowMillis, Segment.items(done.source()), done.differences(), done.differences());
        state = state.verified();
        LOG.info(
                "verified a migration table={} itemsCompared={} differencesRepaired={}",
                session.table().name(),
                lastVerification.itemsCompared(),
                done.differences());
    }

    /** Returns the current progress, without a phase of its own. */
    MigrationProgress current() {
        return progress(new Decision(MigrationPlanner.Step.NONE, saved.phase(), null), null);
    }

    /** Returns what the status shows. Thread-safe. */
    MigrationProgress saved() {
        return saved;
    }

    /** Saves at most once a second, but at once if the phase or the problem has changed. */
    void saveIfDue(Decision decision, Problem problem) throws InterruptedException {
        boolean isNews = decision.phase() != saved.phase() || (problem == null) != (saved.problem() == null);
        if (isNews || scheduler.nowMillis() >= saveDueMillis) {
            save(decision, problem);
        }
    }

    void save(Decision decision, Problem problem) throws InterruptedException {
        MigrationProgress progress = progress(decision, problem);
        Bytes position = RunnerStateCodec.encode(state);
        Stages.await(session.save(new MigrationCheckpoint(progress, position)));
        if (problem != null
                && (saved.problem() == null || !saved.problem().reason().equals(problem.reason()))) {
            LOG.warn(
                    "a migration has a problem table={} reason={} message={}",
                    session.table().name(),
                    problem.reason(),
                    problem.message());
        }
        saved = progress;
        saveDueMillis = scheduler.nowMillis() + Math.max(SAVE_MILLIS, position.array().length / SAVED_BYTES_PER_MILLI);
    }

    private MigrationProgress progress(Decision decision, Problem problem) {
        List<Segment> segments = state.copy() == null ? List.of() : state.copy().segments();
        long items = Segment.items(segments);
        return new MigrationProgress(
                decision.phase(),
                decision.message(),
                new MigrationProgress.Copied(
                        items,
                        state.isCopied() ? items : Math.max(items, itemsTotal),
                        Segment.done(segments),
                        segments.size()),
                changesApplied,
                // After a gap, the age of the oldest missing change is unknown.
                state.gap() ? 0 : caughtUpMillis,
                reverseCaughtUpMillis,
                lastSourceWriteMillis,
                decision.sourceStillWritten(),
                lastVerification,
                problem);
    }
}
