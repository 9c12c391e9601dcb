package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.process.DiskFault;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Faults that end without having changed a file. The tests share a pool of three members with one group. */
@SystemTest
@Timeout(600)
class TransientFaultsTest {
    private static final Duration BRIEFLY = Duration.ofSeconds(3);

    /** More than the 1,024 commits that JRaft queues for the state machine. */
    private static final int QUEUE_FILLING_WRITES = 1_200;

    @TempDir
    static Path directory;

    private static SupervisedPool pool;
    private static Application application;

    private final long startedAtMillis = System.currentTimeMillis();

    @BeforeAll
    static void start() throws IOException {
        pool = new SupervisedPool(directory, PoolSetup.ofSize(3).withGroups(1).withFaultyDisks());
        application = new Application(pool.addresses());
    }

    @AfterEach
    void endLoadAndFaults() {
        application.stopLoad();
        pool.members().forEach(member -> pool.disk(member).heal());
    }

    @AfterAll
    static void stop() {
        pool.close();
        application.close();
    }

    @Test
    void shouldRecoverFromBriefReadErrorsOnAllMembers() throws IOException {
        application.startLoad();

        List<FaultyDisk.Injection> errors = injectReadErrors("store/db/*.sst");
        // The requests may find all that they need in the block cache.
        pool.members().forEach(pool::requestVerification);
        endAfter(BRIEFLY, errors);

        RecoveryChecks.assertRecovered(pool, application);
        assertNoDamageRecorded();
    }

    @Test
    void shouldKeepTheStoresIfAllMembersMeetReadErrorsDuringAStart() throws IOException {
        restartWithReadErrors("store/db/*", BRIEFLY);

        RecoveryChecks.assertRecovered(pool, application);
        assertNoDamageRecorded();
    }

    /** After 20 seconds, a member sets the files aside. They must return, because no member has a better copy. */
    @Slow
    @ParameterizedTest
    @CsvSource({"store/db/*, 60", "raft/log/*, 3", "raft/log/*, 60"})
    void shouldRecoverFromOtherReadErrorsDuringAStartOfAllMembers(String files, int seconds) throws IOException {
        restartWithReadErrors(files, Duration.ofSeconds(seconds));

        RecoveryChecks.assertRecovered(pool, application);
    }

    @Test
    void shouldResumeAFollowerThatWaitedForABlockWhileTheLeaderChanged() throws IOException {
        int follower = (pool.leaderOf(0) + 2) % 3;
        // The restart empties the block cache.
        pool.whileStopped(List.of(follower), true, () -> {});
        pool.awaitHealthy();
        hangApplying(follower);

        List<Integer> others = new ArrayList<>(pool.members());
        others.remove(Integer.valueOf(follower));
        int leader = pool.leaderOf(0);
        pool.whileStopped(List.of(leader == follower ? others.getFirst() : leader), true, () -> {});
        try (DynamoDbClient client = pool.clientOf(others.getLast())) {
            // Concurrent writes would share their commits.
            IntStream.range(0, QUEUE_FILLING_WRITES)
                    .forEach(
                            item -> SupervisedPool.retry("a write succeeds", () -> Application.writeKey(client, item)));
        }

        patiently("the follower is not ready")
                .atMost(Duration.ofSeconds(30))
                .until(() -> !pool.status(follower).path("ready").asBoolean());

        pool.disk(follower).heal();

        RecoveryChecks.assertRecovered(pool, application);
        pool.whileStopped(
                List.of(others.getFirst()), false, () -> RecoveryChecks.assertServes(pool, List.of(follower)));
        pool.awaitHealthy();
    }

    /** Selects another document if a member reads one from memory, or a compaction has just moved it. */
    private static void hangApplying(int member) {
        PrimitiveIterator.OfInt items = IntStream.range(0, Application.ITEMS).iterator();
        patiently("member " + member + " waits for a block").untilAsserted(() -> {
            pool.disk(member).heal();
            int item = items.nextInt();
            List<BadBlock> blocks = BadBlock.inDocument(pool, member, DiskFault.HUNG_READS, item);
            application.increment(item);
            patiently("the member has read the block")
                    .atMost(BRIEFLY)
                    .until(() -> blocks.stream().anyMatch(BadBlock::wasMet));
        });
    }

    private static void restartWithReadErrors(String files, Duration duration) throws IOException {
        application.writeLedger(20);
        List<FaultyDisk.Injection> errors = new ArrayList<>();
        pool.whileStopped(pool.members(), true, () -> errors.addAll(injectReadErrors(files)));
        endAfter(duration, errors);
    }

    private static List<FaultyDisk.Injection> injectReadErrors(String files) {
        return pool.members().stream()
                .map(member -> pool.disk(member).inject(DiskFault.READ_ERRORS, files))
                .toList();
    }

    private static void endAfter(Duration duration, List<FaultyDisk.Injection> errors) {
        patiently("every member has met an error").until(() -> errors.stream().allMatch(FaultyDisk.Injection::wasMet));
        SupervisedPool.letPass(duration);
        errors.forEach(FaultyDisk.Injection::end);
    }

    /** Repaired damage would stay in the list. Another test may have left an entry, which is older. */
    private void assertNoDamageRecorded() throws IOException {
        for (int member : pool.members()) {
            assertThat(pool.damageSince(member, startedAtMillis))
                    .as("damage of member %d", member)
                    .isEmpty();
        }
    }
}
