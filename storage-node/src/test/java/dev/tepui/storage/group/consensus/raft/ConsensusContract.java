package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.task.Stages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the pool expects of a consensus engine. JRaft and its simulated twin both pass it. */
@Timeout(240)
abstract class ConsensusContract {
    static final List<Integer> MEMBERS = List.of(0, 1, 2);

    private final Set<Integer> running = new TreeSet<>();

    /** Runs the body of a test, on a thread that may block. */
    abstract void run(Runnable test);

    abstract void await(BooleanSupplier condition);

    /** Starts a member with a replica of group 0. */
    abstract void start(int member, List<String> voters);

    /** Kills a member, whose store loses what has not been flushed. */
    abstract void kill(int member);

    abstract void wipe(int member);

    abstract String address(int member);

    abstract Consensus engine(int member);

    abstract RegisterMachine machine(int member);

    @Test
    void shouldReplicateWhatTheLeaderAccepts() {
        onGroup(() -> {
            // A follower that lags gets a Raft snapshot instead of the entries.
            for (int keys = 1; keys <= 20; keys++) {
                putMany(keys - 1, keys);
                awaitContent(keys);

                // Any member may have been the leader at that time.
                String entry = "k" + (keys - 1) + "=v";
                assertThat(MEMBERS)
                        .filteredOn(member -> machine(member).arrived.contains(entry))
                        .hasSizeGreaterThanOrEqualTo(2);
            }

            int follower = follower();
            assertThat(replica(follower).leader()).contains(address(leader()));
            assertThat(replica(follower).status().role()).isEqualTo("FOLLOWER");
            assertThat(propose(follower, "x=1")).isInstanceOf(Replica.Rejected.class);
            assertThatThrownBy(() -> join(replica(follower).readBarrier()))
                    .hasCauseInstanceOf(NotLeaderException.class);
        });
    }

    @Test
    void shouldElectAnotherLeaderAfterAKillAndLoseNothing() {
        onGroup(() -> {
            putMany(0, 30);
            int old = leader();
            long term = replica(old).leaderTerm();

            crash(old);

            assertThat(machine(leader()).content()).hasSize(30);
            assertThat(replica(leader()).leaderTerm()).isGreaterThan(term);
            putMany(30, 31);
            begin(old, addresses());
            awaitContent(31);
        });
    }

    @Test
    void shouldNotAcknowledgeWithoutAMajority() {
        onGroup(() -> {
            putMany(0, 1);
            int leader = leader();
            MEMBERS.stream().filter(member -> member != leader).forEach(this::crash);

            assertThat(propose(leader, "alone=1")).isNotInstanceOf(Replica.Applied.class);
            await(() -> !replica(leader).isLeader());
            assertThat(machine(leader).read("alone")).isNull();
        });
    }

    @Test
    void shouldTransferLeadership() {
        onGroup(() -> {
            putMany(0, 1);
            int follower = follower();

            await(() -> transfer(address(follower)) == follower);
            await(() -> transfer(null) != follower);

            putMany(1, 2);
            awaitContent(2);
        });
    }

    @Test
    void shouldReadmitAWipedMemberOnlyAfterRemoval() {
        onGroup(() -> {
            putMany(0, 40);
            int lost = follower();
            crash(lost);
            wipe(lost);
            begin(lost, List.of());
            putMany(40, 80);
            assertThat(machine(lost).content()).isEmpty();
            assertThat(replica(lost).leader()).isEmpty();

            Replica leader = replica(leader());
            assertThatThrownBy(() -> join(leader.addMember(address(lost)))).hasMessageContaining("lost its data");
            join(leader.removeMember(address(lost)));
            assertThat(join(leader.voters())).doesNotContain(address(lost)).hasSize(2);
            join(leader.removeMember(address(lost)));
            join(leader.addMember(address(lost)));
            join(leader.addMember(address(lost)));

            assertThat(leader.status().peers())
                    .containsExactlyElementsOf(addresses().stream().sorted().toList());
            awaitContent(80);
            // It is a voter now, so the group survives the loss of another one.
            crash(lost == 0 ? 1 : 0);
            putMany(80, 81);
            awaitContent(81);
        });
    }

    @Test
    void shouldPassRequestsToOtherMembers() {
        onGroup(() -> {
            engine(1).messenger().handle(request -> CompletableFuture.completedFuture(new byte[] {request[0], 2}));
            Supplier<CompletionStage<byte[]>> send =
                    () -> engine(0).messenger().send(address(1), new byte[] {1}, Duration.ofSeconds(30));

            await(() -> Arrays.equals(join(send.get().exceptionally(connecting -> null)), new byte[] {1, 2}));
            crash(1);
            await(() -> join(send.get()
                    .handle((response, failure) -> Stages.unwrap(failure) instanceof Messenger.NotSentException)));
        });
    }

    private void onGroup(Runnable test) {
        run(() -> {
            MEMBERS.forEach(member -> begin(member, addresses()));
            test.run();
        });
    }

    private void begin(int member, List<String> voters) {
        start(member, voters);
        running.add(member);
    }

    private void crash(int member) {
        kill(member);
        running.remove(member);
    }

    private List<String> addresses() {
        return MEMBERS.stream().map(this::address).toList();
    }

    private Replica replica(int member) {
        return engine(member).replica(0).orElseThrow();
    }

    private int leader() {
        List<Integer> leaders = new ArrayList<>();
        await(() -> {
            leaders.clear();
            running.stream().filter(member -> replica(member).isLeader()).forEach(leaders::add);
            return leaders.size() == 1;
        });
        return leaders.getFirst();
    }

    private int follower() {
        int leader = leader();
        return running.stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    /** Returns the leader after an attempt, which fails if the successor has not responded recently. */
    private int transfer(String addressOrNull) {
        join(replica(leader()).transferLeadership(addressOrNull).exceptionally(failure -> null));
        return leader();
    }

    private Replica.Outcome propose(int member, String command) {
        return join(replica(member).propose(command.getBytes(StandardCharsets.UTF_8)));
    }

    private void putMany(int from, int to) {
        IntStream.range(from, to)
                .forEach(key -> await(() -> propose(leader(), "k" + key + "=v") instanceof Replica.Applied));
    }

    private void awaitContent(int size) {
        await(() ->
                running.stream().allMatch(member -> machine(member).content().size() == size));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
