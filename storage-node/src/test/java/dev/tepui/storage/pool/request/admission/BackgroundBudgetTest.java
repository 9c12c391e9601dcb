package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.tepui.storage.group.consensus.SyncDelays.Verdict;
import dev.tepui.storage.task.Pacer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Simulates background work beside clients. */
class BackgroundBudgetTest {
    private static final long STEP_MICROS = 2_000;

    private final SimulatedMember member = new SimulatedMember(Gate.WRITES, 1);
    private final BackgroundBudget budget = member.admission.budget();

    /** Repeats a step that takes no time of its own, at most once a millisecond. */
    private void run(Work work, double urgency) {
        CompletableFuture.allOf(budget.spend(work, STEP_MICROS, urgency, 1), member.time.after(1))
                .thenRun(() -> run(work, urgency));
    }

    /** Returns the CPUs that a kind of work gets during the next ten seconds. */
    private double cpusOf(Work work) {
        long before = budget.totals().get(work).micros();
        member.time.pass(10_000);
        return (budget.totals().get(work).micros() - before) / 1e7;
    }

    @Test
    void shouldGiveEverythingWhileThereAreNoClients() {
        run(Work.BACKFILL, 1);

        assertThat(cpusOf(Work.BACKFILL)).isEqualTo(STEP_MICROS / 1e3);
        assertThat(budget.cpus()).isInfinite();
        assertThat(budget.totals().get(Work.BACKFILL).waitedMillis()).isZero();
    }

    @Test
    void shouldCountClientsAndFiniteWorkSeparately() {
        budget.record(Work.BULK_PUT, 700, 1);
        budget.record(Work.COMPACTION, 50, 1);
        assertThat(budget.spent()).isEqualTo(new BackgroundBudget.Spent(0, 700));

        member.writer(1, 1).openLoop(100);
        member.time.pass(1_000);
        long afterOneSecond = budget.spent().clientMicros();
        member.time.pass(9_000);

        assertThat(budget.spent().clientMicros()).isPositive().isCloseTo(10 * afterOneSecond, withinPercentage(30));
    }

    @Test
    void shouldGiveHalfTheMemberWhileClientsAreNotDelayed() {
        int idleStepBytes = budget.stepBytes();
        member.writer(1, 1).openLoop(100);
        run(Work.BACKFILL, 1);

        assertThat(cpusOf(Work.BACKFILL)).isCloseTo(0.5, withinPercentage(5));
        assertThat(budget.stepBytes()).isLessThan(idleStepBytes);
    }

    @Test
    void shouldShareTheFloorWhileClientsWaitAndRecoverAfterwards() {
        SimulatedMember.Client flood = member.writer(1, 1).closedLoop(500);
        run(Work.BACKFILL, 1);
        run(Work.LOAD, 1);
        member.time.pass(1_000);

        assertThat(cpusOf(Work.BACKFILL)).isCloseTo(BackgroundBudget.FLOOR_CPUS / 2, withinPercentage(5));
        assertThat(cpusOf(Work.LOAD)).isCloseTo(BackgroundBudget.FLOOR_CPUS / 2, withinPercentage(5));

        flood.stop();
        member.time.pass(BackgroundBudget.IDLE_MILLIS + 1_000);
        assertThat(budget.isLimited()).isFalse();
    }

    @Test
    void shouldLimitAFollowerOnlyWhileItsCongestedVolumeServesWrites() {
        run(Work.SNAPSHOT, 8);
        for (int poll = 0; poll < 10; poll++) {
            member.time.pass(200);
            budget.recordReplicatedWrites();
            budget.recordStore(0, Verdict.CONGESTED, 0);
        }
        double floorCpus = DiskBudget.FLOOR_BYTES_PER_SECOND / Pacer.BYTES_PER_MICRO / 1e6;
        assertThat(cpusOf(Work.SNAPSHOT)).isCloseTo(floorCpus, withinPercentage(5));

        budget.recordStore(0, Verdict.CONGESTED, 0);

        assertThat(budget.dependsOnStore())
                .as("after ten seconds without writes")
                .isFalse();
    }

    @Test
    void shouldGiveUrgentWorkMore() {
        member.writer(1, 1).closedLoop(500);
        run(Work.COMPACTION, 4);
        member.time.pass(1_000);

        assertThat(cpusOf(Work.COMPACTION)).isCloseTo(4 * BackgroundBudget.FLOOR_CPUS, withinPercentage(5));
    }

    @Test
    void shouldNeverDelayTheStreamOfAMigration() {
        member.writer(1, 1).closedLoop(500);
        member.time.pass(1_000);

        assertThat(budget.spend(Work.MIGRATION, 100_000)).isNotDone();
        assertThat(budget.spend(Work.MIGRATION_STREAM, 100_000)).isDone();
    }

    /** A Raft snapshot that exceeds its timeout starts again from scratch. */
    @Test
    void shouldNotMakeUrgentWorkWaitForTheDebtOfOtherWork() {
        member.writer(1, 1).closedLoop(500);
        for (int i = 0; i < 20; i++) {
            run(Work.BACKFILL, 1);
        }
        run(Work.SNAPSHOT, 4);
        member.time.pass(1_000);

        assertThat(cpusOf(Work.SNAPSHOT)).isCloseTo(4 * BackgroundBudget.FLOOR_CPUS, withinPercentage(5));
        assertThat(cpusOf(Work.BACKFILL)).isCloseTo(BackgroundBudget.FLOOR_CPUS, withinPercentage(5));
    }

    @Test
    void shouldNotLimitTheDiskOfAPoolWithoutClients() {
        for (int poll = 0; poll < 10; poll++) {
            member.time.pass(200);
            budget.recordStore(0, Verdict.CONGESTED, 0);
        }

        assertThat(budget.spend(Work.EXPIRY, 10_000_000)).isDone();
    }

    @Test
    void shouldMakeALargeStepWaitForItsWholeCostUntilTheClientsLeave() {
        SimulatedMember.Client flood = member.writer(1, 1).closedLoop(500);
        member.time.pass(1_000);

        CompletableFuture<Void> paid = budget.spend(Work.LOAD, 10_000_000);
        member.time.pass(30_000);
        assertThat(paid).isNotDone();

        flood.stop();
        member.time.pass(BackgroundBudget.IDLE_MILLIS + 1_000);
        assertThat(paid).isDone();
    }
}
