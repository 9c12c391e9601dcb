package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RaftClientService;
import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
@IntegrationTest
class RaftConsensusTest {
    private static final long NEVER = Long.MAX_VALUE;

    @TempDir
    Path directory;

    private Pool pool;

    @AfterEach
    void stop() {
        pool.close();
    }

    private Pool pool(int size, int groups, long purgeEntries) throws IOException {
        pool = new Pool(directory, size, groups, purgeEntries);
        return pool;
    }

    @Test
    void shouldServeWithASingleMember() throws Exception {
        pool(1, 2, NEVER).startAll();
        Pool.Member member = pool.leader(0);
        assertThat(reply(Pool.propose(member, 0, "a=1"))).isEmpty();
        assertThat(reply(Pool.propose(member, 0, "a=2"))).isEqualTo("1");
        get(member.replica(0).readBarrier());
        assertThat(member.machines.get(0).read("a")).isEqualTo("2");
        assertThat(member.machines.get(1).content()).isEmpty();
        Replica.Status status = member.replica(0).status();
        assertThat(status.role()).isEqualTo("LEADER");
        assertThat(status.leader()).isEqualTo(member.address);
        assertThat(status.peers()).containsExactly(member.address);
        assertThat(status.committedIndex()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void shouldReplayTheLogAfterACrashOfASingleMember() throws Exception {
        pool(1, 1, NEVER).startAll();
        pool.putMany(0, 0, 50);
        Pool.Member member = pool.leader(0);
        pool.kill(member);
        assertThat(new RegisterMachine(member.store, 0).content()).isEmpty();
        pool.start(member, pool.addresses());
        pool.put(0, "after", "1");
        RegisterMachine machine = pool.leader(0).machines.get(0);
        assertThat(machine.content()).hasSize(51);
        // It becomes the leader after the whole existing log has been applied, and before any new entry is.
        assertThat(machine.ledFrom.index()).isBetween(50L, machine.applied().index() - 1);
    }

    @Test
    void shouldLetARepeatedRequestAwaitTheAdditionInProgress() throws Exception {
        pool(2, 1, NEVER);
        Pool.Member first = pool.members.get(0);
        Pool.Member second = pool.members.get(1);
        pool.start(first, List.of(first.address));
        pool.put(0, "a", "1");
        pool.start(second, List.of());

        CompletionStage<Void> earlier = first.replica(0).addMember(second.address);
        get(first.replica(0).addMember(second.address));
        get(earlier);

        assertThat(get(first.replica(0).voters())).contains(second.address);
    }

    /** Once the second voter counts, the former sole voter cannot lead without it. */
    @Test
    void shouldLeadAgainWhenTheSecondVoterFailsWhileBeingAdded() throws Exception {
        pool(2, 1, NEVER);
        Pool.Member first = pool.members.get(0);
        Pool.Member second = pool.members.get(1);
        pool.start(first, List.of(first.address));
        pool.put(0, "a", "1");
        pool.start(second, List.of());
        second.logFailing.set(true);
        first.replica(0).addMember(second.address);
        await().atMost(Pool.PATIENCE).until(() -> !first.replica(0).isLeader());

        second.logFailing.set(false);
        second.consensus.stop(0);
        RegisterMachine machine = new RegisterMachine(second.store, 0);
        second.machines.put(0, machine);
        second.consensus.start(new GroupSpec(0, List.of(), List.of(), machine));

        pool.put(0, "b", "2");
        pool.awaitEqualContent(0);
    }

    /** The learner must recover its unflushed state even though there are no new writes. */
    @Test
    void shouldBringALearnerOfOneVoterUpToDateAfterACrash() throws Exception {
        pool(2, 1, NEVER);
        Pool.Member voter = pool.members.get(0);
        Pool.Member learner = pool.members.get(1);
        pool.learners = List.of(learner.address);
        pool.members.forEach(member -> pool.start(member, List.of(voter.address)));
        await().atMost(Pool.PATIENCE).until(() -> voter.replica(0).isLeader());
        assertThat(Pool.propose(voter, 0, "a=1")).isInstanceOf(Replica.Applied.class);
        pool.awaitEqualContent(0);

        pool.kill(learner);
        pool.start(learner, List.of(voter.address));

        pool.awaitEqualContent(0);
        assertThat(learner.machines.get(0).read("a")).isEqualTo("1");
    }

    /** Including followers, because one of them will be the next candidate. */
    @Test
    void shouldConnectAllVotersWithEachOther() throws Exception {
        pool(3, 2, NEVER).startAll();
        for (int group = 0; group < 2; group++) {
            pool.put(group, "a", "1");
            for (Pool.Member member : pool.running()) {
                RaftClientService client =
                        ((RaftReplica) member.replica(group)).node().getRpcService();
                await().atMost(Pool.PATIENCE)
                        .until(() -> pool.addresses().stream()
                                .filter(address -> !address.equals(member.address))
                                .allMatch(address -> client.isConnected(PeerIds.endpoint(address))));
            }
        }
    }

    @Test
    void shouldRejectWhatExceedsTheProposalsInFlight() throws Exception {
        pool(3, 1, NEVER).startAll();
        Pool.Member leader = pool.leader(0);
        List<CompletableFuture<Replica.Outcome>> all = IntStream.range(0, 5000)
                .mapToObj(i -> leader.replica(0)
                        .propose(("k" + i + "=v").getBytes(StandardCharsets.UTF_8))
                        .toCompletableFuture())
                .toList();
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        long applied =
                all.stream().filter(f -> f.join() instanceof Replica.Applied).count();
        long rejected =
                all.stream().filter(f -> f.join() instanceof Replica.Rejected).count();
        assertThat(applied).isGreaterThanOrEqualTo(512);
        assertThat(applied + rejected).isEqualTo(5000);
        assertThat(leader.machines.get(0).content()).hasSize((int) applied);
    }

    /** The leader's view of the others predates the suspend; only they can confirm that it still leads. */
    @Test
    void shouldNotReadByALeaseFromBeforeASuspend() throws Exception {
        pool(3, 1, NEVER).startAll();
        pool.put(0, "a", "1");
        awaitLease();
        Pool.Member leader = pool.leader(0);
        leader.sleptMillis.addAndGet(10_000);
        assertThat(((RaftReplica) leader.replica(0)).holdsLease()).isFalse();
        get(leader.replica(0).readBarrier());
        awaitLease();
    }

    /** An administrator or the file system has removed the log. */
    @Test
    void shouldDetectTheMissingLogOfAGroup() throws Exception {
        pool(1, 2, NEVER).startAll();
        pool.put(0, "a", "1");
        assertThat(pool.leader(0).consensus.lost(Set.of(0, 1))).isEmpty();
        assertThat(pool.leader(0).consensus.lost(Set.of(0, 7))).containsExactly(7);
    }

    private void awaitLease() {
        await().atMost(Pool.PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> ((RaftReplica) pool.leader(0).replica(0)).holdsLease());
    }

    @Test
    void shouldSendASnapshotToAMemberThatIsTooFarBehind() throws Exception {
        pool(3, 1, 10).startAll();
        pool.putMany(0, 0, 5);
        Pool.Member behind = pool.follower(0);
        pool.awaitEqualContent(0);
        pool.kill(behind);
        for (int round = 0; round < 4; round++) {
            pool.putMany(0, 5 + 30 * round, 35 + 30 * round);
            awaitPurge();
        }
        pool.start(behind, pool.addresses());
        pool.awaitEqualContent(0);
        assertThat(behind.machines.get(0).content()).hasSize(125);
        assertThat(behind.machines.get(0).imports).isEqualTo(1);
        pool.put(0, "more", "1");
        pool.awaitEqualContent(0);
        // A restart right after must not import again, nor lose what was imported.
        pool.kill(behind);
        pool.start(behind, pool.addresses());
        pool.awaitEqualContent(0);
        assertThat(behind.machines.get(0).imports).isZero();
        assertThat(directory.resolve("member-" + behind.number + "/snapshot/0"))
                .isDirectoryRecursivelyContaining("glob:**/position")
                .isDirectoryNotContaining("glob:**/content");
    }

    private void awaitPurge() {
        await().atMost(Pool.PATIENCE)
                .until(() -> pool.running().stream()
                        .allMatch(member ->
                                ((RaftReplica) member.replica(0)).machine().appliedSinceSave() < 10));
    }

    /** Until a membership change has completed, the old members still count, even if another leader began it. */
    @Test
    void shouldNotReportVotersDuringAMembershipChange() throws Exception {
        pool(3, 1, NEVER).startAll();
        pool.put(0, "a", "1");
        Pool.Member leader = pool.leader(0);
        String follower = pool.follower(0).address;
        assertThat(get(leader.replica(0).voters())).containsExactlyInAnyOrderElementsOf(pool.addresses());
        // The node responds but has no such replica, so the leader keeps trying to catch it up.
        ((RaftReplica) leader.replica(0)).node().addPeer(PeerIds.peer(follower, 7), status -> {});

        assertThatThrownBy(() -> get(leader.replica(0).voters())).hasMessageContaining("another configuration change");
        assertThatThrownBy(() -> get(leader.replica(0).removeMember(follower)))
                .hasMessageContaining("another configuration change");
        assertThat(leader.replica(0).status().peers()).contains(follower);
    }

    /** Its view may be stale: another leader may have added members that it does not know. */
    @Test
    void shouldNotReportMembersWithoutQuorum() throws Exception {
        pool(3, 1, NEVER).startAll();
        pool.put(0, "a", "1");
        Pool.Member leader = pool.leader(0);
        pool.running().stream().filter(member -> member != leader).toList().forEach(pool::kill);
        Replica alone = leader.replica(0);

        await().atMost(Pool.PATIENCE)
                .untilAsserted(
                        () -> assertThatThrownBy(() -> get(alone.voters())).isInstanceOf(ExecutionException.class));
        assertThatThrownBy(() -> get(alone.removeMember("127.0.10.99:1"))).isInstanceOf(ExecutionException.class);
        assertThatThrownBy(() -> get(alone.addMember(leader.address))).isInstanceOf(ExecutionException.class);
    }

    /** Two of three voters are running, but one was unavailable when the others were added and does not know them. */
    @Test
    void shouldElectAMemberThatAVoterDoesNotKnow() throws Exception {
        pool(5, 1, NEVER);
        List<Pool.Member> first = pool.members.subList(0, 3);
        List<String> bootstrappers =
                first.stream().map(member -> member.address).toList();
        first.forEach(member -> pool.start(member, bootstrappers));
        pool.members.subList(3, 5).forEach(member -> pool.start(member, List.of()));
        pool.put(0, "a", "1");
        Pool.Member away = first.stream()
                .filter(member -> !member.replica(0).isLeader())
                .findFirst()
                .orElseThrow();
        pool.kill(away);
        List<Pool.Member> leaving =
                first.stream().filter(member -> member != away).toList();
        for (int i = 0; i < 2; i++) {
            Pool.Member comes = pool.members.get(3 + i);
            get(pool.leader(0).replica(0).addMember(comes.address));
            transferLeadership(comes.address, () -> pool.leader(0) == comes);
            get(comes.replica(0).removeMember(leaving.get(i).address));
        }
        leaving.forEach(pool::kill);
        pool.put(0, "a", "2");

        Pool.Member last = pool.members.get(4);
        pool.kill(pool.members.get(3));
        await().atMost(Pool.PATIENCE).until(() -> !last.replica(0).isLeader());
        pool.start(away, bootstrappers);

        pool.put(0, "a", "3");
        assertThat(pool.leader(0)).isSameAs(last);
        pool.awaitEqualContent(0);
    }

    /** A wiped member must not help elect an outdated one, or acknowledged writes would be lost. */
    @Test
    void shouldNotLetAWipedMemberElectAnOutdatedCandidate() throws Exception {
        pool(3, 1, NEVER).startAll();
        pool.put(0, "a", "1");
        pool.awaitEqualContent(0);
        Pool.Member outdated = pool.follower(0);
        pool.kill(outdated);
        pool.put(0, "a", "2");
        Pool.Member leader = pool.leader(0);
        Pool.Member lost = pool.running().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
        pool.kill(leader);
        pool.kill(lost);
        pool.wipe(lost);
        pool.start(lost, List.of());
        pool.start(outdated, pool.addresses());
        await().during(3, TimeUnit.SECONDS)
                .atMost(10, TimeUnit.SECONDS)
                .until(() -> !outdated.replica(0).isLeader() && !lost.replica(0).isLeader());
        pool.start(leader, pool.addresses());
        assertThat(pool.leader(0)).isSameAs(leader);
        assertThat(leader.machines.get(0).read("a")).isEqualTo("2");
    }

    @Test
    void shouldStopTheReplicaWhenTheStateMachineFails() throws Exception {
        pool(1, 2, NEVER).startAll();
        Pool.Member member = pool.leader(0);
        pool.leader(1);
        member.machines.get(0).failWith = new StoreException("disk full", null);
        assertThat(Pool.propose(member, 0, "a=1")).isInstanceOf(Replica.Unknown.class);
        await().atMost(Pool.PATIENCE)
                .until(() -> member.replica(0).status().role().equals("ERROR"));
        assertThat(Pool.propose(member, 0, "a=1")).isNotInstanceOf(Replica.Applied.class);
        assertThat(Pool.propose(member, 1, "a=1")).isInstanceOf(Replica.Applied.class);
    }

    /** Members are identified by stable host names, but bind to IP addresses. */
    @Test
    void shouldReachMembersByName() throws Exception {
        pool(2, 1, NEVER);
        for (Pool.Member member : pool.members) {
            member.useName("127.0.0.1", "localhost");
        }
        pool.startAll();
        pool.put(0, "a", "1");
        pool.awaitEqualContent(0);
        assertThat(pool.follower(0).replica(0).leader()).contains("localhost:" + pool.leader(0).port);
    }

    /**
     * When the leader's log becomes unwritable, its replica stops, the others continue, and no acknowledged write is
     * lost. The write in flight may still be acknowledged, because the two followers form a quorum and can be faster
     * than the leader's own failure.
     */
    @Test
    void shouldStopTheReplicaWhenTheLogCannotBeWritten() throws Exception {
        pool(3, 1, NEVER).startAll();
        pool.putMany(0, 0, 10);
        Pool.Member full = pool.leader(0);
        full.logFailing.set(true);
        boolean acknowledged = Pool.propose(full, 0, "underway=1") instanceof Replica.Applied;
        await().atMost(Pool.PATIENCE)
                .until(() -> full.replica(0).status().role().equals("ERROR"));
        pool.kill(full);
        pool.put(0, "after", "1");
        full.logFailing.set(false);
        pool.start(full, pool.addresses());
        pool.awaitEqualContent(0);
        assertThat(full.machines.get(0).content()).containsKeys("k9", "after");
        if (acknowledged) {
            assertThat(full.machines.get(0).content()).containsKey("underway");
        }
    }

    @Test
    void shouldKeepServingAndRetryWhenAnExportFails() throws Exception {
        pool(3, 1, 10).startAll();
        Pool.Member behind = pool.follower(0);
        pool.putMany(0, 0, 5);
        pool.kill(behind);
        for (int round = 0; round < 4; round++) {
            pool.putMany(0, 5 + 30 * round, 35 + 30 * round);
            awaitPurge();
        }
        Pool.Member leader = pool.leader(0);
        leader.machines.get(0).failExportWith = new StoreException("disk full", null);
        pool.start(behind, pool.addresses());
        pool.put(0, "meanwhile", "1");
        assertThat(behind.machines.get(0).content()).hasSizeLessThan(100);
        pool.running().forEach(member -> member.machines.get(0).failExportWith = null);
        pool.awaitEqualContent(0);
        assertThat(leader.replica(0).status().role()).isNotEqualTo("ERROR");
        assertThat(behind.replica(0).status().role()).isNotEqualTo("ERROR");
    }

    /** A leadership transfer can fail on a busy machine, so retry it. */
    private void transferLeadership(String address, Callable<Boolean> done) {
        await().atMost(Pool.PATIENCE).until(() -> {
            if (!done.call()) {
                try {
                    get(pool.leader(0).replica(0).transferLeadership(address));
                } catch (ExecutionException inVain) {
                    assertThat(inVain.getCause()).isInstanceOfAny(TimeoutException.class, OperationalException.class);
                }
            }
            return done.call();
        });
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        try {
            return stage.toCompletableFuture().get(Pool.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e;
        }
    }

    private static String reply(Replica.Outcome outcome) {
        return new String(((Replica.Applied) outcome).reply(), StandardCharsets.UTF_8);
    }
}
