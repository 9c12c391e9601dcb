package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.admission.Demand;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the routers of three nodes, with simulated replication and an unreliable network. */
@Timeout(60)
@IntegrationTest
class RouterTest {
    private static final List<String> ADDRESSES = List.of("a0:1", "b0:1", "c0:1");

    private static final Read READ = new Read.GetItem(new ItemKey(1, 0, item("key")));

    private static final Reply WRITTEN = new Reply.Written(null, null, new Reply.Footprint(0, 1, List.of(), 0));

    private final VirtualTime time = new VirtualTime();
    private Faults faults = new Faults();
    private final Map<String, Integer> appliedCounts = new HashMap<>();
    private final LinkedHashMap<UUID, Long> seen = new LinkedHashMap<>();
    private long window = 1_000;
    private boolean forgetReplies;
    private FakeGroup group;
    private FakeNetwork network;
    private List<Router> routers;
    private boolean localServes = true;
    private boolean diskNeeded;
    private Executor searchers = Runnable::run;

    /** Whether all replicas but the leader may miss a write. The response then identifies the node that served it. */
    private boolean behind;

    private boolean leaderBehind;
    private String withoutReplica;

    private void world(long seed) {
        Random random = new Random(seed);
        network = new FakeNetwork(time, random, faults);
        group = new FakeGroup(0, time, random, faults, this::apply);
        group.members().addAll(ADDRESSES);
        group.lead(ADDRESSES.get(1));
        routers = new ArrayList<>();
        MemberList members = MemberList.parse("a/a0,b/b0,c/c0", 1);
        for (Member member : members.members()) {
            Router router = new SimulatedRouters(time, random, network)
                    .start(() -> Placement.initial(members, 1), member, new Local(member.address()), searchers);
            routers.add(router);
        }
    }

    /** A state machine that follows the contract: it recognises retries and rejects requests too old to recognise. */
    private byte[] apply(byte[] bytes) {
        Request request = CommandCodec.decodeRequest(bytes);
        if (request.baseIndex() + window < group.index()) {
            return CommandCodec.encode(new Reply.Expired(group.index()));
        }
        if (seen.putIfAbsent(request.id(), group.index()) != null) {
            return CommandCodec.encode(forgetReplies ? new Reply.AppliedEarlier() : WRITTEN);
        }
        Command.PutItem put = (Command.PutItem) request.command();
        appliedCounts.merge(put.item().toString(), 1, Integer::sum);
        return CommandCodec.encode(WRITTEN);
    }

    private final class Local implements LocalReplicas {
        private final String address;
        private final Replica replica;

        Local(String address) {
            this.address = address;
            replica = group.at(address);
        }

        @Override
        public Optional<Replica> replica(int ofGroup) {
            return address.equals(withoutReplica) ? Optional.empty() : Optional.of(replica);
        }

        @Override
        public long appliedIndex(int ofGroup) {
            return group.index();
        }

        @Override
        public boolean serves(int ofGroup) {
            return localServes && !address.equals(withoutReplica);
        }

        @Override
        public boolean mayMiss(int ofGroup, Read read, long known) {
            return behind && (leaderBehind || !replica.isLeader());
        }

        @Override
        public ReadReply read(int ofGroup, Read read) {
            return new ReadReply.ItemIs(item("disk"));
        }

        @Override
        public ReadReply readFromMemory(int ofGroup, Read.GetItem read) {
            return diskNeeded ? null : new ReadReply.ItemIs(item(behind ? address : "memory"));
        }
    }

    private static Bytes item(String text) {
        return new Bytes(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static Command put(String text) {
        ItemWrite write = new ItemWrite(new ItemKey(1, 0, item("key")), null, ItemWrite.Returns.NOTHING, null);
        return new Command.PutItem(write, item(text));
    }

    private int applied(String text) {
        return appliedCounts.getOrDefault(item(text).toString(), 0);
    }

    private <T> T await(java.util.concurrent.CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        time.runUntil(future::isDone, 100_000);
        return future.join();
    }

    /** The key property: whatever the network does, every response is accurate and nothing is applied twice. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void shouldApplyEveryWriteAtMostOnceAndReportItAccurately(long seed) {
        faults = Faults.stormy();
        window = seed % 2 == 0 ? 40 : 1_000;
        forgetReplies = seed % 3 == 0;
        world(seed);
        Random random = new Random(seed);
        Map<String, CompletableFuture<Reply>> ledger = new LinkedHashMap<>();
        for (int i = 0; i < 400; i++) {
            String text = "w" + i;
            Router router = routers.get(random.nextInt(3));
            ledger.put(text, router.write(0, put(text)).toCompletableFuture());
            time.pass(random.nextInt(100));
        }
        time.runUntil(() -> ledger.values().stream().allMatch(CompletableFuture::isDone), 1_000_000);
        faults.heal();
        // Let every delayed message and entry arrive.
        time.pass(60_000);

        Map<String, Integer> responses = new HashMap<>();
        ledger.forEach((text, response) -> {
            int times = applied(text);
            String kind = kind(response);
            responses.merge(kind, 1, Integer::sum);
            switch (kind) {
                case "done" -> assertThat(times).as("seed %d %s", seed, text).isEqualTo(1);
                case "unavailable" ->
                    assertThat(times).as("seed %d %s", seed, text).isZero();
                default -> assertThat(times).as("seed %d %s", seed, text).isLessThanOrEqualTo(1);
            }
        });
        assertThat(responses.get("done")).as("seed %d %s", seed, responses).isGreaterThan(200);
        routers.forEach(router -> assertThat(router.callsInFlight()).isZero());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldThrottleWhatTheLeaderDoesNotAdmit(int entry) {
        world(1);
        diskNeeded = true;
        for (int key = 1; key <= 20; key++) {
            Demand large = Demand.ofWrite(new ItemKey(1, key, null), 1_000_000, 0);
            routers.get(1).admission().enter(key % 2 == 0 ? Gate.PROPOSALS : Gate.READERS, large);
        }
        Router router = routers.get(entry);
        var calls = List.of(router.write(0, put("a")), router.read(0, READ, true));
        time.pass(60_000);

        calls.forEach(call -> assertThatThrownBy(() -> await(call)).hasMessageEndingWith("not admitted: timeout"));
        assertThat(applied("a")).isZero();
    }

    private static String kind(CompletableFuture<Reply> response) {
        try {
            assertThat(response.join()).isEqualTo(WRITTEN);
            return "done";
        } catch (CompletionException e) {
            if (e.getCause() instanceof Groups.UnavailableException) {
                return "unavailable";
            }
            assertThat(e.getCause()).isInstanceOf(Groups.OutcomeUnknownException.class);
            return "unknown";
        }
    }

    @Test
    void shouldFollowTheLeaderWhereverItIs() {
        world(1);
        for (String leader : ADDRESSES) {
            group.lead(leader);
            for (int i = 0; i < 3; i++) {
                String text = leader + i;
                assertThat(await(routers.get(i).write(0, put(text)))).isEqualTo(WRITTEN);
                assertThat(applied(text)).isEqualTo(1);
            }
        }
    }

    @Test
    void shouldNotForwardTheDeliveryPositionOfADeposedLeader() {
        world(1);
        Command save = new Command.PassChanges(1, "sink", Position.endOf(7));

        assertThatThrownBy(() -> await(routers.get(0).write(0, save)))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
        assertThat(seen).isEmpty();
    }

    @Test
    void shouldReportUnavailableWhenNoLeaderIsFoundInTime() {
        world(1);
        group.lead(null);
        long before = time.nowMillis();

        assertThatThrownBy(() -> await(routers.get(0).write(0, put("x"))))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
        assertThat(time.nowMillis() - before).isBetween(5_000L, 10_500L);
    }

    @Test
    void shouldReportUnknownWhenTheLeaderDiesWithoutASuccessor() {
        world(1);
        faults.lostResponse = 1;

        assertThatThrownBy(() -> await(routers.get(0).write(0, put("x"))))
                .hasCauseInstanceOf(Groups.OutcomeUnknownException.class);
        assertThat(applied("x")).isEqualTo(1);
    }

    @Test
    void shouldUseAFreshBaseIndexWhenThisNodeWasTooFarBehind() {
        window = -1;
        world(1);
        CompletableFuture<Reply> write = routers.get(0).write(0, put("x")).toCompletableFuture();
        time.pass(100);
        window = 1_000;
        time.runUntil(write::isDone, 100_000);

        assertThat(write.join()).isEqualTo(WRITTEN);
        assertThat(applied("x")).isEqualTo(1);
    }

    @Test
    void shouldRejectCallsAboveTheLimitAndReleaseFinishedOnes() {
        world(1);
        group.lead(null);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < RetryLimits.standard().callsMax(); i++) {
            all.add(routers.get(0).write(0, put("x" + i)).toCompletableFuture());
        }
        CompletableFuture<Reply> oneMore = routers.get(0).write(0, put("more")).toCompletableFuture();
        assertThat(oneMore).isCompletedExceptionally();
        assertThat(kind(oneMore)).isEqualTo("unavailable");

        group.lead(ADDRESSES.get(0));
        time.runUntil(() -> all.stream().allMatch(CompletableFuture::isDone), 1_000_000);
        assertThat(await(routers.get(0).write(0, put("again")))).isEqualTo(WRITTEN);
        assertThat(routers.get(0).callsInFlight()).isZero();
    }

    @Test
    void shouldServeEventualReadsFromMemoryWithoutWaiting() {
        world(1);
        Read read = new Read.GetItem(new ItemKey(1, 0, item("key")));

        assertThat(routers.get(2).read(0, read, false).toCompletableFuture())
                .isCompletedWithValue(new ReadReply.ItemIs(item("memory")));
        diskNeeded = true;
        assertThat(await(routers.get(2).read(0, read, false))).isEqualTo(new ReadReply.ItemIs(item("disk")));
    }

    @Test
    void shouldServeOtherReadsWhileSearchesWaitForAThread() {
        List<Runnable> waiting = new ArrayList<>();
        searchers = waiting::add;
        diskNeeded = true;
        world(1);
        Read search = new Read.SearchVectors(
                new IndexSchema(2, List.of(), List.of(), List.of(), null), item(""), null, item(""), 1, null);

        CompletableFuture<ReadReply> found =
                routers.get(0).read(0, search, false).toCompletableFuture();

        assertThat(await(routers.get(0).read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item("disk")));
        assertThat(found).isNotDone();
        waiting.forEach(Runnable::run);
        assertThat(found).isDone();
    }

    @Test
    void shouldAskTheLeaderForWhatTheLocalReplicaMayMiss() {
        world(1);
        behind = true;
        for (Router router : routers) {
            assertThat(await(router.read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item(group.leader())));
        }
    }

    /** As during a leadership transfer: the former leader may have acknowledged the previous write. */
    @Test
    void shouldWaitForTheNextLeader() {
        world(1);
        behind = true;
        group.lead(null);
        CompletableFuture<ReadReply> read = routers.get(0).read(0, READ, false).toCompletableFuture();
        time.pass(50);
        assertThat(read).isNotDone();

        group.lead("c0:1");
        assertThat(await(read)).isEqualTo(new ReadReply.ItemIs(item("c0:1")));
    }

    /** A replica that was removed from its group never learns of a leader again. */
    @Test
    void shouldStopWaitingForALeaderWhenTheLocalReplicaStopsServing() {
        world(1);
        behind = true;
        group.lead(null);
        CompletableFuture<ReadReply> read = routers.get(0).read(0, READ, false).toCompletableFuture();
        time.pass(50);

        withoutReplica = "a0:1";
        group.lead("c0:1");
        time.pass(400);

        assertThat(read).isCompletedWithValue(new ReadReply.ItemIs(item("c0:1")));
    }

    /** The other members follow a new leader before it has applied the last entries of its predecessor. */
    @ParameterizedTest
    @ValueSource(strings = {"", "a0:1"})
    void shouldWaitUntilANewLeaderHasAppliedItsLog(String memberWithoutReplica) {
        world(1);
        group.lead("c0:1");
        withoutReplica = memberWithoutReplica;
        behind = true;
        leaderBehind = true;
        CompletableFuture<ReadReply> read = routers.get(0).read(0, READ, false).toCompletableFuture();
        time.pass(200);
        assertThat(read).isNotDone();

        leaderBehind = false;
        assertThat(await(read)).isEqualTo(new ReadReply.ItemIs(item("c0:1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a0:1"})
    void shouldWaitForALeaderAgainAfterTheGroupHasHadOne(String memberWithoutReplica) {
        world(1);
        withoutReplica = memberWithoutReplica;
        behind = true;
        group.lead(null);
        await(routers.get(0).read(0, READ, false));
        group.lead("c0:1");
        await(routers.get(0).write(0, put("x")));

        group.lead(null);
        CompletableFuture<ReadReply> read = routers.get(0).read(0, READ, false).toCompletableFuture();
        time.pass(200);
        assertThat(read).isNotDone();
        group.lead("c0:1");
        assertThat(await(read)).isEqualTo(new ReadReply.ItemIs(item("c0:1")));
    }

    @Test
    void shouldAskTheLeaderWhenTheNearReplicaMayMissSomething() {
        world(1);
        group.lead("c0:1");
        withoutReplica = "a0:1";
        behind = true;
        assertThat(await(routers.get(0).read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item("c0:1")));

        network.stop("c0:1");
        assertThat(await(routers.get(0).read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item("b0:1")));
    }

    /** The response to a forwarded write carries its log index, so this node knows what its replica lacks. */
    @Test
    void shouldLearnTheIndexOfAWriteFromTheLeader() {
        world(1);
        await(routers.get(0).write(0, put("x")));

        assertThat(routers.get(0).targets().index(0)).isEqualTo(group.index());
    }

    /** An eventually consistent read succeeds as long as any replica can serve it. */
    @Test
    void shouldReadLocallyWhenTheLeaderDoesNotRespond() {
        world(1);
        behind = true;
        network.stop(group.leader());
        long before = time.nowMillis();
        assertThat(await(routers.get(0).read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item("a0:1")));
        assertThat(time.nowMillis() - before).isLessThanOrEqualTo(2 * FreshnessWait.LEADER_TIMEOUT.toMillis());

        group.lead(null);
        assertThat(await(routers.get(2).read(0, READ, false))).isEqualTo(new ReadReply.ItemIs(item("c0:1")));
        // Only the first read waits for a leader.
        assertThat(routers.get(2).read(0, READ, false).toCompletableFuture())
                .isCompletedWithValue(new ReadReply.ItemIs(item("c0:1")));
    }

    /** Writes that wait for a leader are no reason to reject reads that this node can serve. */
    @Test
    void shouldReadLocallyWhenTooManyRequestsAreInFlight() {
        world(1);
        behind = true;
        group.lead(null);
        for (int i = 0; i < RetryLimits.standard().callsMax(); i++) {
            routers.get(0).write(0, put("x" + i));
        }
        assertThat(routers.get(0).read(0, READ, false).toCompletableFuture())
                .isCompletedWithValue(new ReadReply.ItemIs(item("a0:1")));
    }

    @Test
    void shouldReadConsistentlyAtTheLeaderFromAnyNode() {
        world(7);
        faults.notSent = faults.lostRequest = faults.lostResponse = 0.1;
        Read read = new Read.GetItem(new ItemKey(1, 0, item("key")));
        for (int i = 0; i < 30; i++) {
            assertThat(await(routers.get(i % 3).read(0, read, true))).isEqualTo(new ReadReply.ItemIs(item("memory")));
            assertThat(await(routers.get(i % 3).barrier(0))).isEqualTo(group.index());
        }
    }

    @Test
    void shouldReportUnavailableWhenNoReplicaCanServeARead() {
        world(1);
        localServes = false;
        Read read = new Read.GetItem(new ItemKey(1, 0, item("key")));

        assertThatThrownBy(() -> await(routers.get(0).read(0, read, false)))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
    }

    @Test
    void shouldReadLocallyOnceTheLocalReplicaHasCaughtUp() {
        world(1);
        localServes = false;
        faults.notSent = 1;
        var result = routers.get(0).read(0, new Read.GetItem(new ItemKey(1, 0, item("key"))), false);

        localServes = true;

        assertThat(await(result)).isEqualTo(new ReadReply.ItemIs(item("memory")));
    }

    @Test
    void shouldRejectGarbageBeforeItReachesTheLog() {
        world(1);
        ForwardedRequests handler = new ForwardedRequests(routers.get(1));
        byte[] garbage = Frame.request(MessageKind.WRITE_INDEXED, 0, new byte[] {1, 2, 3});

        Frame.Response response = Frame.parseResponse(await(handler.handle(garbage)));
        assertThat(response.status()).isEqualTo(Frame.Status.REJECTED);
        assertThat(group.index()).isZero();
        assertThat(handler.handle(new byte[] {1, 0, 0})).isCompletedExceptionally();
    }
}
