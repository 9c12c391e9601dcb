package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the routers of three nodes while an item's group splits and the new group splits again, with simulated
 * replication and an unreliable network. The newest group always owns the item.
 */
@Timeout(60)
@IntegrationTest
class SplitGroupTest {
    private static final int GROUPS = 3;
    private static final Reply WRITTEN = new Reply.Written(null, null, new Reply.Footprint(0, 1, List.of(), 0));
    private static final ItemKey KEY = new ItemKey(1, 0xFFFF, text("key"));
    private static final MemberList MEMBERS = MemberList.parse("a/a0,b/b0,c/c0", 1);

    private final VirtualTime time = new VirtualTime();
    private Faults faults = new Faults();
    private final Map<String, Integer> appliedCounts = new HashMap<>();

    /** By group, the request IDs that it knows. A child inherits those of its parent at the split. */
    private final List<Set<UUID>> seen = new ArrayList<>();

    private final List<FakeGroup> groups = new ArrayList<>();
    private final List<Router> routers = new ArrayList<>();
    private Placement placement = Placement.initial(MEMBERS, 1).first();

    private void world(long seed) {
        Random random = new Random(seed);
        FakeNetwork network = new FakeNetwork(time, random, faults);
        List<String> addresses = MEMBERS.members().stream().map(Member::address).toList();
        for (int i = 0; i < GROUPS; i++) {
            int group = i;
            FakeGroup fake = new FakeGroup(group, time, random, faults, bytes -> apply(group, bytes));
            fake.members().addAll(addresses);
            groups.add(fake);
        }
        seen.add(new HashSet<>());
        groups.get(0).lead(addresses.get(1));
        for (Member member : MEMBERS.members()) {
            Router router = new SimulatedRouters(time, random, network)
                    .start(() -> placement, member, new Local(member.address()));
            routers.add(router);
        }
    }

    /**
     * A state machine that follows the contract: it replies Moved for a moved item, unless it applied the request
     * before.
     */
    private byte[] apply(int group, byte[] bytes) {
        Request request = CommandCodec.decodeRequest(bytes);
        if (seen.get(group).contains(request.id())) {
            return CommandCodec.encode(WRITTEN);
        }
        if (group + 1 < seen.size()) {
            return CommandCodec.encode(new Reply.Moved(group + 1));
        }
        seen.get(group).add(request.id());
        Command.PutItem put = (Command.PutItem) request.command();
        appliedCounts.merge(put.item().toString(), 1, Integer::sum);
        return CommandCodec.encode(WRITTEN);
    }

    private final class Local implements LocalReplicas {
        private final String address;

        Local(String address) {
            this.address = address;
        }

        @Override
        public Optional<Replica> replica(int group) {
            return group < seen.size() ? Optional.of(groups.get(group).at(address)) : Optional.empty();
        }

        @Override
        public long appliedIndex(int group) {
            return group < seen.size() ? groups.get(group).index() : 0;
        }

        @Override
        public boolean serves(int group) {
            return group < seen.size();
        }

        @Override
        public boolean mayMiss(int group, Read read, long known) {
            return false;
        }

        @Override
        public ReadReply read(int group, Read read) {
            return group + 1 < seen.size() ? new ReadReply.Moved(group + 1) : new ReadReply.ItemIs(text("of " + group));
        }

        @Override
        public ReadReply readFromMemory(int group, Read.GetItem read) {
            return read(group, read);
        }
    }

    /** Splits the newest group. The child gets a leader shortly afterwards, and then all nodes learn of it. */
    private void split() {
        int parent = seen.size() - 1;
        int child = parent + 1;
        placement = placement.splitting(parent, GroupLayout.HASHES - GROUPS + child);
        seen.add(new HashSet<>(seen.get(parent)));
        time.schedule(() -> groups.get(child).lead("c0:1"), 700);
        time.schedule(
                () -> placement = placement.split(
                        new GroupLayout.Split(parent, child, GroupLayout.HASHES - GROUPS + child, 1, 1)),
                900);
    }

    private static Bytes text(String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Command put(String text) {
        return new Command.PutItem(new ItemWrite(KEY, null, ItemWrite.Returns.NOTHING, null), text(text));
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        time.runUntil(future::isDone, 100_000);
        return future.join();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldApplyEveryWriteAtMostOnceInAllGroupsTogether(long seed) {
        faults = Faults.stormy();
        world(seed);
        Random random = new Random(seed);
        Map<String, CompletableFuture<Reply>> ledger = new LinkedHashMap<>();
        for (int i = 0; i < 400; i++) {
            if (i == 100 || i == 200) {
                split();
            }
            String text = "w" + i;
            // Route by a possibly stale layout.
            int group = random.nextInt(placement.layout().count());
            ledger.put(
                    text, routers.get(random.nextInt(3)).write(group, put(text)).toCompletableFuture());
            time.pass(random.nextInt(50));
        }
        time.runUntil(() -> ledger.values().stream().allMatch(CompletableFuture::isDone), 1_000_000);
        faults.heal();
        // Let every delayed message and entry arrive.
        time.pass(60_000);

        Map<String, Integer> responses = new HashMap<>();
        ledger.forEach((text, response) -> {
            int times = appliedCounts.getOrDefault(text(text).toString(), 0);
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
    void shouldFindAnItemThroughAllSplits() {
        world(1);
        split();
        CompletableFuture<ReadReply> early =
                routers.get(0).read(0, new Read.GetItem(KEY), true).toCompletableFuture();
        time.pass(100);
        assertThat(early).isNotDone();
        assertThat(await(early)).isEqualTo(new ReadReply.ItemIs(text("of 1")));

        time.pass(1_000);
        split();
        time.pass(1_000);
        for (Router router : routers) {
            assertThat(await(router.read(0, new Read.GetItem(KEY), false)))
                    .isEqualTo(new ReadReply.ItemIs(text("of 2")));
            assertThat(await(router.read(0, new Read.GetItem(KEY), true)))
                    .isEqualTo(new ReadReply.ItemIs(text("of 2")));
        }
    }

    @Test
    void shouldNotifyMultiItemCallersWhenTheNewLayoutIsKnown() {
        world(1);
        GroupLayout seenBefore = routers.get(0).layout();
        split();
        assertThat(await(routers.get(0).write(0, new Command.WriteItems(List.of()))))
                .isEqualTo(new Reply.Moved(1));
        CompletableFuture<GroupLayout> next =
                routers.get(0).layoutAfter(seenBefore).toCompletableFuture();
        time.pass(500);
        assertThat(next).isNotDone();
        assertThat(await(next).count()).isEqualTo(2);
        assertThat(routers.get(0).layoutAfter(seenBefore)).isCompleted();

        assertThatThrownBy(() -> await(routers.get(0).layoutAfter(placement.layout())))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
    }
}
