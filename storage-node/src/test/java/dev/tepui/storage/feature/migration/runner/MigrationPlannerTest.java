package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.migration.runner.MigrationPlanner.Decision;
import dev.tepui.storage.feature.migration.runner.MigrationPlanner.Facts;
import dev.tepui.storage.feature.migration.runner.MigrationPlanner.Step;
import dev.tepui.storage.feature.migration.runner.MigrationPlanner.StreamStatus;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.migration.MigrationProgress.Phase;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import java.util.List;
import org.junit.jupiter.api.Test;

class MigrationPlannerTest {
    private static final long NOW = 1_000_000;
    private static final long REQUESTED = NOW - 20_000;
    private static final StreamStatus DRAINED = new StreamStatus(NOW - 1_800, NOW - 3_000, NOW);
    private static final RunnerState COPIED =
            RunnerState.START.withCopy(new RunnerState.Copy(null, List.of(new Segment(null, 5, true))));
    private static final RunnerState VERIFIED = COPIED.verified();

    private static Migration migration(Primary primary, String token) {
        var source = new MigrationSpec.Source("orders", "eu-west-1", null, null, null);
        var spec = new MigrationSpec(source, MigrationSpec.Copy.DEFAULT, token, true, primary, 0);
        return Migration.of(spec, Migration.Stage.INBOUND, 8, 0);
    }

    private static MigrationProgress reported(long lastWriteMillis, String verifiedToken) {
        var last = new MigrationProgress.Verification(verifiedToken, 1, 5, 0, 0);
        return new MigrationProgress(
                Phase.FOLLOWING, null, MigrationProgress.Copied.NONE, 0, 0, 0, lastWriteMillis, false, last, null);
    }

    private static Decision cutover(RunnerState state, StreamStatus stream) {
        MigrationProgress reported = reported(stream == null ? 0 : stream.writeReceivedMillis(), null);
        return MigrationPlanner.decide(
                new Facts(migration(Primary.TARGET, null), state, reported, stream, REQUESTED, NOW));
    }

    private static Decision following(String token, String verifiedToken) {
        return MigrationPlanner.decide(
                new Facts(migration(Primary.SOURCE, token), VERIFIED, reported(0, verifiedToken), DRAINED, 0, NOW));
    }

    @Test
    void shouldPositionTheStreamThenCopyThenVerifyThenCutOver() {
        assertThat(cutover(RunnerState.START, null).step()).isEqualTo(Step.NONE);
        assertThat(cutover(RunnerState.START, DRAINED).step()).isEqualTo(Step.COPY);
        assertThat(cutover(COPIED, DRAINED).step()).isEqualTo(Step.VERIFY);
        assertThat(cutover(VERIFIED, DRAINED).step()).isEqualTo(Step.CUT_OVER);
    }

    @Test
    void shouldVerifyOnceForEachToken() {
        assertThat(following(null, null).phase()).isEqualTo(Phase.FOLLOWING);
        assertThat(following("a", null).step()).isEqualTo(Step.VERIFY);
        assertThat(following("b", "a").step()).isEqualTo(Step.VERIFY);
        assertThat(following("a", "a").step()).isEqualTo(Step.NONE);
        assertThat(following(null, "a").step()).isEqualTo(Step.NONE);
    }

    @Test
    void shouldReportThatTheCutoverWaitsForTheRepairOfAGap() {
        Decision decision = cutover(VERIFIED.afterGap(), DRAINED);

        assertThat(decision.step()).isEqualTo(Step.VERIFY);
        assertThat(decision.message()).contains("trimmed or replaced", "The cutover waits");
    }

    @Test
    void shouldVerifyAfterARollback() {
        assertThat(cutover(VERIFIED.afterRollback(), DRAINED).step()).isEqualTo(Step.VERIFY);
    }

    @Test
    void shouldStayClosedAndReportASourceThatIsStillWritten() {
        Decision decision = cutover(VERIFIED, new StreamStatus(NOW - 100, NOW - 2_000, NOW));

        assertThat(decision.step()).isEqualTo(Step.NONE);
        assertThat(decision.phase()).isEqualTo(Phase.DRAINING);
        assertThat(decision.sourceStillWritten()).isTrue();
    }

    @Test
    void shouldNotReportLateChangesFromBeforeTheRequestAsNewWrites() {
        Decision decision = MigrationPlanner.decide(new Facts(
                migration(Primary.TARGET, null),
                VERIFIED,
                reported(REQUESTED - 1, null),
                new StreamStatus(0, NOW, NOW),
                REQUESTED,
                NOW));

        assertThat(decision.step()).isEqualTo(Step.NONE);
        assertThat(decision.sourceStillWritten()).isFalse();
    }

    @Test
    void shouldNotTakeSilenceForTheEndOfTheStream() {
        assertThat(List.of(
                        new StreamStatus(0, 0, NOW),
                        new StreamStatus(NOW - 4_000, NOW - 3_000, NOW),
                        new StreamStatus(NOW - 8_000, 0, NOW - 6_000).caughtUp(NOW - 8_000, NOW),
                        new StreamStatus(0, 0, 0).caughtUp(NOW - 8_000, NOW)))
                .allMatch(stream -> cutover(VERIFIED, stream).step() == Step.NONE);
    }

    @Test
    void shouldCutOverIfARoundOverManyShardsTakesSeconds() {
        StreamStatus advancing = new StreamStatus(NOW - 9_100, 0, 0).caughtUp(NOW - 9_000, NOW);

        assertThat(cutover(VERIFIED, advancing).step()).isEqualTo(Step.CUT_OVER);
    }

    @Test
    void shouldReadTheStreamUntilTheQuietPeriodAfterTheRequestHasEnded() {
        long requested = DRAINED.caughtUpMillis() - 10_000;

        assertThat(List.of(requested + 1, requested))
                .extracting(millis -> MigrationPlanner.decide(new Facts(
                                migration(Primary.TARGET, null), VERIFIED, reported(0, null), DRAINED, millis, NOW))
                        .step())
                .containsExactly(Step.NONE, Step.CUT_OVER);
    }

    @Test
    void shouldCountTheItemsThatAVerificationHasCompared() {
        var progress = new RunnerState.Verification(null, List.of(new Segment(null, 70, false)), Segment.START, 2);

        assertThat(cutover(COPIED.withVerification(progress), DRAINED).message())
                .endsWith("Items compared: 70. Differences repaired: 2.");
    }

    @Test
    void shouldReportAForeignWriteAsOngoingForFiveMinutes() {
        Migration open = migration(Primary.TARGET, null).cutOver(new Migration.Cutover(3, 1, 0));
        RunnerState written = VERIFIED.withUnapplied(1, List.of());

        assertThat(List.of(
                        new Facts(open, VERIFIED, reported(NOW - 3_000, null), DRAINED, 0, NOW),
                        new Facts(open, written, reported(NOW - 3_000, null), DRAINED, 0, NOW),
                        new Facts(open, written, reported(NOW - 301_000, null), DRAINED, 0, NOW)))
                .extracting(facts -> MigrationPlanner.decide(facts).sourceStillWritten())
                .containsExactly(false, true, false);
    }
}
