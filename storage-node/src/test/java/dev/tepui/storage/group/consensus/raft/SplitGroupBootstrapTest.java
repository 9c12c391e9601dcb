package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the bootstrap of groups that a split creates from their parent's state. */
@Timeout(120)
@IntegrationTest
class SplitGroupBootstrapTest {
    private static final int PARENT = 0;
    private static final int CHILD = 1;

    @TempDir
    Path directory;

    private Pool pool;

    @AfterEach
    void stop() {
        pool.close();
    }

    private void pool(int size) throws IOException {
        pool = new Pool(directory, size, 1, Long.MAX_VALUE).startAll();
        pool.put(PARENT, "a", "1");
        pool.put(PARENT, "z", "1");
    }

    /** Splits the group as the parent's leader does. */
    private void split() throws Exception {
        List<String> voters = pool.leader(PARENT)
                .replica(PARENT)
                .identities()
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        pool.put(PARENT, "/", CHILD + " " + String.join(",", voters));
    }

    /** Bootstraps the new replica as a member does after its parent replica has applied the split. */
    private boolean found(Pool.Member member) {
        await().atMost(Pool.PATIENCE).until(() -> RegisterMachine.bootstrap(member.store, CHILD) != null);
        Bootstrap bootstrap = RegisterMachine.bootstrap(member.store, CHILD);
        member.store.flush();
        return member.consensus.bootstrapReplica(bootstrap);
    }

    private void startChild(Pool.Member member) {
        RegisterMachine machine = new RegisterMachine(member.store, CHILD);
        member.machines.put(CHILD, machine);
        member.consensus.start(new GroupSpec(CHILD, List.of(), List.of(), machine));
    }

    @Test
    void shouldElectALeaderAtOnceAndContinueFromTheParentsState() throws Exception {
        pool(3);
        Pool.Member candidate = pool.leader(PARENT);
        split();
        assertThat(found(candidate)).isTrue();
        startChild(candidate);
        candidate.replica(CHILD).campaign(Replica.Creation.SPLIT);
        for (Pool.Member other : pool.members) {
            if (other != candidate) {
                assertThat(found(other)).isTrue();
                startChild(other);
            }
        }
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> candidate.replica(CHILD).isLeader());

        pool.put(CHILD, "y", "2");
        pool.put(PARENT, "b", "2");
        pool.awaitEqualContent(CHILD);
        assertThat(candidate.machines.get(CHILD).content()).containsOnlyKeys("y", "z");
        assertThat(candidate.machines.get(PARENT).content()).containsOnlyKeys("a", "b");
        Replica.Status status = candidate.replica(CHILD).status();
        assertThat(status.term()).isGreaterThan(Bootstrap.TERM);
        assertThat(status.peers()).containsExactlyInAnyOrderElementsOf(pool.addresses());
    }

    /** The bootstrap is retried after a crash, and the replica may have voted in the meantime. */
    @Test
    void shouldKeepTheRaftStateOfABootstrappedReplica() throws Exception {
        pool(1);
        Pool.Member only = pool.leader(PARENT);
        split();
        assertThat(found(only)).isTrue();
        startChild(only);
        pool.put(CHILD, "y", "1");
        long term = only.replica(CHILD).status().term();
        only.consensus.stop(CHILD);

        assertThat(found(only)).isTrue();
        startChild(only);

        pool.put(CHILD, "x", "1");
        assertThat(only.replica(CHILD).status().term()).isGreaterThan(term);
        assertThat(only.machines.get(CHILD).content()).containsOnlyKeys("x", "y", "z");
    }

    /** A member that has lost its data and rejoined has another identity than the one in the split. */
    @Test
    void shouldNotBootstrapUnderAnotherIdentity() throws Exception {
        pool(1);
        Pool.Member only = pool.leader(PARENT);
        Bootstrap others = new Bootstrap(CHILD, PARENT, 3, List.of(only.address + ":17", "127.0.0.1:1"));
        Bootstrap withoutParent = new Bootstrap(CHILD, 7, 3, List.of(only.address));

        assertThat(only.consensus.bootstrapReplica(others)).isFalse();
        assertThat(only.consensus.bootstrapReplica(withoutParent)).isFalse();
    }

    /** Its early entries would write to items that another group on the same node may own by now. */
    @Test
    void shouldNotBuildANewReplicaFromTheWholeLogOfASplitGroup() throws Exception {
        pool = new Pool(directory, 2, 1, Long.MAX_VALUE);
        Pool.Member first = pool.members.get(0);
        Pool.Member second = pool.members.get(1);
        pool.start(first, List.of(first.address));
        pool.start(second, List.of());
        pool.put(PARENT, "a", "1");
        second.machines.get(PARENT).replayable = false;
        first.replica(PARENT).addMember(second.address);
        // The log is rejected until the leader has purged its beginning.
        await().atMost(Pool.PATIENCE)
                .until(() -> second.replica(PARENT).leader().isPresent());
        first.machines.get(PARENT).replayable = false;

        await().atMost(Pool.PATIENCE).until(() -> {
            first.replica(PARENT).addMember(second.address);
            return first.replica(PARENT).status().peers().size() == 2;
        });
        pool.put(PARENT, "b", "2");
        pool.awaitEqualContent(PARENT);
        assertThat(second.machines.get(PARENT).imports).isEqualTo(1);
    }
}
