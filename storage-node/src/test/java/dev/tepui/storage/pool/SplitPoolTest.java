package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.CrashPoints.Step;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests group splits while clients write and members fail. */
@Timeout(180)
@IntegrationTest
class SplitPoolTest {
    @TempDir
    Path root;

    private PoolInProcess pool;
    private PoolWriter writer;

    @AfterEach
    void stop() throws InterruptedException {
        writer.end();
        pool.close();
    }

    private void pool(int zones, int purgeMillis) {
        pool(zones, 1, purgeMillis);
    }

    private void pool(int zones, int cells, int purgeMillis) {
        pool = new PoolInProcess(root, zones, cells);
        pool.purgeMillis = purgeMillis;
        begin();
    }

    private void begin() {
        pool.form();
        writer = new PoolWriter(pool);
        writer.start();
    }

    @Test
    void shouldKeepServingDuringASplit() throws Exception {
        pool(3, 100);
        writer.awaitMore(20);

        pool.split(0);

        pool.awaitGroups(2);
        writer.awaitMore(20);
        for (PoolInProcess.Node node : pool.nodes) {
            assertThat(node.pool.replicas()).hasSize(3);
        }
        writer.check();
    }

    /** All members crash at the same step. {@link CrashesDuringSplitsTest} covers the other combinations. */
    @Test
    void shouldBootstrapAGroupAfterAPowerFailureAtAnyStep() throws Exception {
        // Only the bootstrap flushes a store.
        pool(3, 1 << 30);
        int child = 0;
        for (Step step : List.of(Step.BEFORE_FLUSH, Step.AFTER_BOOTSTRAP, Step.AFTER_START)) {
            child++;
            int bootstrapped = child;
            writer.awaitMore(5);
            pool.nodes.forEach(node -> node.crashes.dieAt(step, bootstrapped));
            pool.split(0);
            await().atMost(PoolInProcess.PATIENCE)
                    .until(() -> pool.nodes.stream().allMatch(node -> node.crashes.isDead()));
            pool.nodes.forEach(PoolInProcess.Node::kill);
            pool.nodes.forEach(PoolInProcess.Node::start);
            pool.awaitGroups(child + 1);
        }
        writer.awaitMore(5);
        writer.check();
    }

    /**
     * The member either applies the split late and then bootstraps its replica, or installs a snapshot from after the
     * split and is added to the new group.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGetTheNewGroupToAMemberThatWasUnavailable(boolean purged) throws Exception {
        pool = new PoolInProcess(root, 3, 1);
        // A leader needs half a second to detect an unavailable member.
        pool.purgeMillis = purged ? 100 : 1_000;
        pool.purgeEntries = purged ? 10 : 1L << 40;
        begin();
        writer.awaitMore(5);
        PoolInProcess.Node away = follower();
        away.kill();

        pool.split(0);
        pool.awaitGroups(2);
        writer.awaitMore(20);
        if (purged) {
            await().atMost(PoolInProcess.PATIENCE)
                    .until(() -> pool.running().stream().allMatch(PoolInProcess.Node::hasPurgedSplit));
        }
        away.start();

        pool.awaitGroups(2);
        assertThat(away.crashes.hasBootstrapped(1)).isEqualTo(!purged);
        writer.check();
    }

    /** The split entry names the member's former identity, whose votes it has lost. */
    @Test
    void shouldNotBootstrapOnAMemberThatHasLostItsData() throws Exception {
        pool(3, 1 << 30);
        writer.awaitMore(5);
        List<String> voters = pool.leader(0).identities(0);
        PoolInProcess.Node lost = follower();
        lost.kill();
        lost.loseDisk();
        lost.groups = 12;
        lost.start();
        pool.awaitReady();
        assertThat(pool.leader(0).identities(0)).isNotEqualTo(voters);

        Reply split = pool.leader(0)
                .pool
                .router()
                .write(0, new Command.SplitGroup(1, 0x8000, voters))
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
        assertThat(split).isInstanceOf(Reply.SplitAt.class);
        pool.split(0);

        pool.awaitGroups(2);
        assertThat(pool.leader(1).identities(1)).isNotEqualTo(voters);
        assertThat(lost.crashes.hasBootstrapped(1)).isFalse();
        writer.check();
    }

    /** The configured group count applies only when the pool is bootstrapped. */
    @Test
    void shouldSplitTheGroupOfASingleMember() throws Exception {
        pool(1, 1 << 30);
        pool.split(0);
        pool.awaitGroups(2);
        writer.awaitMore(20);
        PoolInProcess.Node only = pool.nodes.getFirst();
        only.kill();
        only.groups = 12;
        only.start();

        pool.awaitGroups(2);
        writer.awaitMore(5);
        writer.check();
    }

    /** Both groups write to the same tables, and the parent's log starts when it still owned all items. */
    @Test
    void shouldMoveParentAndChildToEachOther() throws Exception {
        pool(1, 2, 100);
        writer.awaitMore(20);
        pool.split(0);
        pool.awaitGroups(2);

        pool.move(1, 1);
        writer.awaitMore(20);
        pool.move(0, 1);
        writer.awaitMore(20);
        pool.move(1, 0);
        pool.move(0, 0);

        writer.awaitMore(20);
        writer.check();
    }

    private PoolInProcess.Node follower() {
        PoolInProcess.Node leader = pool.leader(0);
        return pool.running().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
    }
}
