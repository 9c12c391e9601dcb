package dev.tepui.storage.feature.migration.source.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.stream.SimulatedStream.SimulatedShard;
import dev.tepui.storage.model.item.Bytes;
import java.time.Duration;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** All times are those of the simulated clock. */
class PollingFollowerTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final SimulatedMigration migration = new SimulatedMigration(new SplittableRandom(1));
    private final SimulatedStream source = migration.source;

    @Test
    void shouldCatchUpWithinThreeSecondsOfTheLastWriteAndStayWithinTheRequestLimits() {
        migration.start();
        migration.stepFor(10_000);
        source.write(0, false);
        migration.follower.await(source.nowMillis);

        assertThat(migration.drain()).isLessThan(3_000);

        long seconds = (source.nowMillis - source.createdMillis) / 1_000 + 1;
        assertThat(migration.target).isEqualTo(source.table);
        assertThat((long) source.recordCalls).isLessThanOrEqualTo(2 * 5 * seconds);
        assertThat((long) source.describeCalls).isLessThanOrEqualTo(2 * seconds);
    }

    @Test
    void shouldPollIdleShardsOnceASecond() {
        migration.start();
        migration.stepFor(10_000);
        int before = source.recordCalls;

        migration.stepFor(60_000);

        assertThat(source.recordCalls - before).isBetween(2 * 55, 2 * 61);
    }

    @Test
    void shouldListTheShardsAgainBeforeItReachesAnAwaitedTime() {
        migration.start();
        migration.stepFor(10_000);
        long awaited = source.nowMillis + 1_500;
        migration.follower.await(awaited);
        migration.stepUntil(() -> source.nowMillis >= awaited - 200);
        int listings = source.describeCalls;

        migration.stepUntil(() -> migration.batch.caughtUpMillis() >= awaited);

        assertThat(source.describeCalls).isGreaterThan(listings);
        assertThat(source.nowMillis - awaited).isLessThan(2_000);
    }

    @Test
    void shouldNotTakeTheEmptyPagesOfAnOldPositionForTheTip() {
        migration.start();
        Bytes checkpoint = migration.follower.checkpoint();
        source.nowMillis += 3 * HOUR;
        source.write(0, false);
        source.shardOf(0).emptyPages = 80;

        migration.resume(checkpoint);
        migration.drain();

        assertThat(migration.target).isEqualTo(source.table);
    }

    @Test
    void shouldCatchUpWhileItemsExpireButNotWhileTheyAreDeleted() {
        migration.start();
        long from = source.nowMillis;
        deleteFor(10_000);
        assertThat(migration.batch.caughtUpMillis()).isLessThan(from);

        source.expires = true;
        migration.follower.await(source.nowMillis + 7_000);
        deleteFor(10_000);

        assertThat(migration.batch.caughtUpMillis()).isGreaterThan(source.nowMillis - 3_000);
    }

    private void deleteFor(long millis) {
        long until = source.nowMillis + millis;
        migration.stepUntil(() -> {
            source.write(0, true);
            return source.nowMillis >= until;
        });
    }

    @Test
    void shouldNotTakeABacklogOfExpiriesForTheTip() {
        migration.start();
        Bytes checkpoint = migration.follower.checkpoint();
        source.expires = true;
        for (int i = 0; i < 500; i++) {
            source.write(0, true);
        }
        source.write(0, false);
        source.nowMillis += 60_000;

        migration.resume(checkpoint);
        migration.drain();

        assertThat(migration.target).isEqualTo(source.table);
    }

    @Test
    void shouldReportAGapForAnInvalidRecord() {
        migration.start();
        source.failure = Kind.INVALID_ITEM;

        assertGap(migration::drain, "invalid record");
    }

    @Test
    void shouldWaitForALateParent() {
        migration.start();
        source.close(0, false, 0);
        source.write(0, false);
        source.shardOf(0).listedMillis += 20_000;
        source.close(0, false, 0);
        source.write(0, false);

        assertThat(migration.drain()).isGreaterThan(20_000);

        assertThat(migration.delivered)
                .extracting(change -> SimulatedStream.number(change.newImage()))
                .containsExactly(1L, 2L);
    }

    @Test
    void shouldReportAGapForAParentThatIsNeverListed() {
        migration.start();
        source.close(0, false, 0);
        SimulatedShard lost = source.shardOf(0);
        source.close(0, false, 0);
        source.shards.remove(lost.id);

        assertGap(migration::drain, lost.id);
        assertGap(migration.follower::checkpoint, lost.id);
    }

    @Test
    void shouldReportAGapIfAParentAppearsAfterTheStartHasPresumedItTrimmed() {
        SimulatedShard parent = source.shardOf(0);
        parent.listedMillis += 15_000;
        source.close(0, false, 0);
        migration.start();

        assertGap(() -> migration.stepFor(20_000), parent.id);
    }

    @Test
    void shouldReportAGapForAnIdleShardThatWasWrittenAndTrimmedDuringAnOutage() {
        source.nowMillis += 30 * HOUR;
        migration.start();
        Bytes checkpoint = migration.follower.checkpoint();
        source.write(0, false);
        source.nowMillis += HOUR;
        source.trim(source.nowMillis);

        migration.resume(checkpoint);

        assertGap(migration::drain, "trimmed");
    }

    @Test
    void shouldResumeAnIdleShardWhoseOldRecordsHaveAgedOut() {
        source.write(0, false);
        source.nowMillis += 30 * HOUR;
        source.trim(source.nowMillis - 24 * HOUR);
        migration.start();
        migration.resume(migration.follower.checkpoint());
        source.write(1, false);

        migration.drain();

        assertThat(migration.target).isEqualTo(source.table);
    }

    @Test
    void shouldReportAGapForAReplacedStream() {
        migration.start();
        source.status = "DISABLED";

        assertGap(migration::drain, "disabled or replaced");
    }

    @Test
    void shouldBackOffAndReportPersistentThrottling() {
        migration.start();
        source.failure = Kind.THROTTLED;

        migration.stepFor(60_000);

        assertThat(migration.batch.problem().kind()).isEqualTo(Kind.THROTTLED);
        assertThat(migration.batch.caughtUpMillis()).isZero();
        assertThat(source.recordCalls).isLessThan(40);
        source.failure = null;
        migration.drain();
        assertThat(migration.batch.problem()).isNull();
    }

    @Test
    void shouldReplayFromShortlyBeforeAnExportWhileOlderRecordsAgeOut() {
        for (int hour = 0; hour < 30; hour++) {
            source.write(0, false);
            source.close(0, false, 0);
            source.nowMillis += HOUR;
        }
        source.trim(source.nowMillis - 24 * HOUR);
        source.write(1, false);
        migration.target = source.table.clone();
        long exportMillis = source.nowMillis + 30_000;
        source.write(2, false);
        source.close(0, true, 0);
        source.nowMillis += 2 * HOUR;
        source.write(1, true);

        migration.follower = migration.followers.fromExport(SimulatedStream.ARN, exportMillis);
        source.trim(source.nowMillis - 24 * HOUR);
        migration.drain();

        assertThat(migration.target).isEqualTo(source.table);
        assertThat(migration.delivered).hasSize(3);
    }

    @Test
    void shouldRejectAnExportThatTheStreamDoesNotReach() {
        source.nowMillis += HOUR;
        assertGap(() -> migration.followers.fromExport(SimulatedStream.ARN, source.createdMillis), "enabled");
        source.nowMillis += 24 * HOUR;
        assertGap(() -> migration.followers.fromExport(SimulatedStream.ARN, source.createdMillis + HOUR), "older");
    }

    @Test
    void shouldBoundRequestsAndTheCheckpointWithHundredsOfShards() {
        for (int i = 0; i < 500; i++) {
            source.open(null, 0, 0, 0);
        }
        migration.start();

        migration.step();

        assertThat(migration.requests).hasSizeBetween(32, 33);
        assertThat(migration.follower.checkpoint().array().length).isLessThan(500 * 30);
    }

    @Test
    void shouldForgetShardsThatTheSourceHasTrimmed() {
        migration.start();
        for (int hour = 0; hour < 100; hour++) {
            source.nowMillis += HOUR;
            source.close(0, false, 0);
            source.trim(source.nowMillis - 24 * HOUR);
            migration.drain();
        }

        assertThat(StreamCheckpoint.decode(migration.follower.checkpoint())
                        .lineage()
                        .shards())
                .hasSizeLessThan(30);
    }

    @Test
    void shouldDecodeAStoredCheckpoint() {
        StreamCheckpoint stored = StreamCheckpoint.decode(new Bytes(HexFormat.of()
                .parseHex("01789c634e2cca63656463624c6400027646c62446c6444646434646230e0606201b0041e20355")));

        assertThat(stored.origin()).isEqualTo(new StreamOrigin("arn", 5, true));
        assertThat(stored.coveredMillis()).isEqualTo(6);
        assertThat(stored.lineage().shards())
                .containsExactly(Shard.unlisted("a", 7), new Shard("b", "a", "1", "2", 8, 0, false));
        assertThat(stored.lineage().presumedTrimmed()).containsExactly("a");
    }

    private static void assertGap(ThrowingCallable call, String message) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        SourceException.class, gap -> assertThat(gap.kind()).isEqualTo(Kind.STREAM_GAP));
    }
}
