package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.migration.runner.MigrationPlanner.Decision;
import dev.tepui.storage.feature.migration.runner.MigrationPlanner.StreamStatus;
import dev.tepui.storage.feature.migration.session.MigrationFencedException;
import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Problem;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.Stages;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a migration for one epoch. Each round consumes a batch of the source's stream, performs the step that
 * {@link MigrationPlanner} decides, and saves a checkpoint if one is due. One thread does all three, so the cutover
 * never overtakes a change that has been received.
 */
final class MigrationAttempt implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationAttempt.class);

    private static final long REVERSE_BACKLOG_MILLIS = 1_000;
    /** How long a rollback restores items before the round continues. */
    private static final long RESTORE_MILLIS = 1_000;

    private final MigrationContext context;
    private final MigrationSession session;
    private final ProgressRecorder recorder;
    private final SourceTable source;
    private final Transfer transfer;
    private final SourceFeed feed;
    private final TableSweeps sweeps;
    private final Backoff following;
    private final Backoff stepping;
    private final Backoff measuring;
    private final Backoff saving;
    private RollbackRun rollback;
    private long requestedMillis;
    private long backlogDueMillis;
    private String reverseFailure;
    private boolean isOver;

    MigrationAttempt(
            MigrationContext context, MigrationSession session, SourceTable source, Consumer<RuntimeException> log) {
        this.context = context;
        this.session = session;
        BackgroundRunner runner = context.runner();
        recorder = new ProgressRecorder(session, runner);
        this.source = source;
        transfer = transfer(context, session, source);
        feed = new SourceFeed(context, source, transfer, recorder);
        sweeps = new TableSweeps(context, transfer, recorder, log);
        following = new Backoff(runner, log);
        stepping = new Backoff(runner, log);
        measuring = new Backoff(runner, log);
        saving = new Backoff(runner, log);
        backlogDueMillis = runner.nowMillis();
    }

    private Transfer transfer(MigrationContext context, MigrationSession session, SourceTable source) {
        Table table = session.table();
        BackgroundRunner runner = context.runner();
        ItemKeys keys = ItemKeys.of(table);
        // The stream has its own window, so that a copy cannot starve it.
        StreamApplier stream =
                new StreamApplier(new SessionItems(session, new LoadWindow(), runner, Work.MIGRATION_STREAM), keys);
        long units = table.migration().spec().copy().maxReadCapacityUnits();
        return new Transfer(
                new SourceReader(source, runner, context.permits(), stream::nextSequence, units),
                () -> SourceCheck.check(
                        table, source.describe(), recorder.state().sourceId()),
                new SessionItems(session, context.copyWindow(), runner, Work.MIGRATION),
                stream,
                keys,
                context.permits(),
                context.poolTime());
    }

    /** Returns what the status shows. Thread-safe. */
    MigrationProgress progress() {
        return recorder.saved();
    }

    /** Returns when the epoch is over. Throws {@link MigrationFencedException} if the pool has noticed that first. */
    void run() throws InterruptedException {
        for (Table table = currentTable(); table != null && !isOver; table = currentTable()) {
            round(table);
        }
    }

    /** Returns null if this attempt may not continue. */
    private Table currentTable() {
        Table claimed = session.table();
        Table table = context.tables().current().get(claimed.name());
        boolean continues = table != null
                && table.number() == claimed.number()
                && table.migration() != null
                && table.migration().isRunnable()
                && table.migration().epoch() <= session.epoch();
        return continues ? table : null;
    }

    private void round(Table table) throws InterruptedException {
        Migration migration = table.migration();
        if (!tryRun(following, () -> feed.advance(table))) {
            context.runner().pause(SourceFeed.POLL_MILLIS);
        }
        sweeps.collect();
        if (feed.hasGap()) {
            // A new epoch fences the writes in flight, which could otherwise land after the next verification.
            recorder.update(RunnerState::afterGap);
            recorder.save(decide(migration, null), null);
            isOver = true;
            return;
        }
        tryRun(measuring, () -> measureReverseBacklog(table));
        Decision decision = decide(migration, feed.status());
        if (rollback != null && !rollback.fits(table)) {
            rollback = null;
        }
        feed.await(awaitedMillis(migration));
        tryRun(stepping, () -> perform(decision, table));
        if (!isOver) {
            tryRun(saving, () -> recorder.saveIfDue(decision, problem(migration)));
        }
    }

    /** The time up to which a cutover or a rollback needs the source's stream; 0 if neither is requested. */
    private long awaitedMillis(Migration migration) {
        if (rollback != null) {
            return rollback.quietUntilMillis();
        }
        return requestedMillis == 0 ? 0 : requestedMillis + migration.spec().quietMillis();
    }

    private Decision decide(Migration migration, StreamStatus stream) {
        long now = context.nowMillis();
        if (migration.spec().primary() == MigrationSpec.Primary.SOURCE) {
            requestedMillis = 0;
        } else if (requestedMillis == 0) {
            requestedMillis = now;
        }
        return MigrationPlanner.decide(new MigrationPlanner.Facts(
                migration, recorder.state(), recorder.current(), stream, requestedMillis, now));
    }

    /** Runs a task unless it is backing off, and returns whether it has succeeded. */
    private static boolean tryRun(Backoff backoff, Workers.Task task) throws InterruptedException {
        if (backoff.waitMillis() > 0) {
            return false;
        }
        try {
            task.run();
            backoff.succeeded();
            return true;
        } catch (MigrationFencedException fenced) {
            throw fenced;
        } catch (RuntimeException failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            backoff.failed(failure);
            return false;
        }
    }

    private void perform(Decision decision, Table table) throws InterruptedException {
        MigrationSpec spec = table.migration().spec();
        switch (decision.step()) {
            case COPY -> sweeps.copy(spec.copy());
            case VERIFY -> sweeps.verify(spec);
            case CUT_OVER -> cutOver(decision, table);
            case ROLL_BACK -> tryFinishRollback(table);
            case END -> end(table);
            default -> {
                sweeps.close();
                if (decision.phase() != MigrationProgress.Phase.STARTING) {
                    // The user has withdrawn the request for the verification in progress, if there is one.
                    recorder.update(state -> state.withVerification(null));
                }
            }
        }
    }

    private void cutOver(Decision decision, Table table) throws InterruptedException {
        sweeps.close();
        if (!feed.tryRecordPosition()) {
            return;
        }
        long now = context.nowMillis();
        recorder.recordReverse(table.migration().spec().reverseReplication() ? now : 0);
        recorder.save(decision, null);
        Stages.await(session.cutOver(now));
        LOG.info("cut over a migration table={}", table.name());
    }

    private void end(Table table) throws InterruptedException {
        Stages.await(session.end());
        isOver = true;
        LOG.info("ended a migration table={}", table.name());
    }

    private void tryFinishRollback(Table table) throws InterruptedException {
        if (rollback == null) {
            if (Stages.await(session.isReverseDrained())) {
                rollback = new RollbackRun(session, source, transfer, table);
            }
            return;
        }
        if (feed.consumedMillis() < rollback.quietUntilMillis()) {
            return;
        }
        Migration.Cutover cutover = table.migration().cutover();
        // A write that changed nothing here has no reverse write, but may have overtaken a late change.
        boolean mayDiffer =
                recorder.state().mayDiffer() || !recorder.state().late().areComplete(cutover);
        boolean restores = mayDiffer && cutover.epoch() != 0;
        long pauseMillis = context.runner().nowMillis() + RESTORE_MILLIS;
        while (restores && !rollback.tryRestore()) {
            if (context.runner().nowMillis() >= pauseMillis) {
                return;
            }
        }
        // A finished rollback cannot be undone, and this table is the only complete one if the source was deleted.
        transfer.sourceCheck().run();
        RunnerState before = recorder.state();
        recorder.update(RunnerState::afterRollback);
        recorder.save(decide(table.migration().in(Migration.Stage.INBOUND), null), null);
        Stages.await(session.finishRollback());
        isOver = true;
        LOG.info(
                "rolled back a migration table={} unappliedWrites={}",
                table.name(),
                before.unapplied().count() + before.late().unapplied().count());
    }

    private void measureReverseBacklog(Table table) throws InterruptedException {
        String capture = table.migration().reverseCapture();
        if (capture == null) {
            reverseFailure = null;
        } else if (context.runner().nowMillis() >= backlogDueMillis) {
            long readMillis = context.nowMillis();
            ReverseBacklog backlog = ReverseBacklog.read(context.groups(), table.number(), capture);
            recorder.recordReverse(backlog.caughtUpMillis(readMillis));
            reverseFailure = backlog.failure();
            backlogDueMillis = context.runner().nowMillis() + REVERSE_BACKLOG_MILLIS;
        }
    }

    private Problem problem(Migration migration) {
        RunnerState state = recorder.state();
        boolean lacksWrites = migration.stage() != Migration.Stage.INBOUND && state.lacksWrites();
        boolean cannotEnd =
                migration.awaitsLateChanges() && state.gap() && !state.late().areComplete(migration.cutover());
        return Stream.of(
                        cannotEnd ? Problems.LATE_CHANGES_UNKNOWN : null,
                        reverseFailure == null ? null : Problems.reverseReplication(reverseFailure),
                        following.problem(),
                        feed.problem(),
                        stepping.problem(),
                        sweeps.problem(),
                        measuring.problem(),
                        lacksWrites ? Problems.unapplied(state) : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() {
        sweeps.close();
        feed.close();
    }
}
