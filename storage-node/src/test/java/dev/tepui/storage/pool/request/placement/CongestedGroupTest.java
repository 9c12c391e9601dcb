package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a member does not flood the log of a group whose leader applies nothing for several seconds. */
class CongestedGroupTest {
    private static final String LEADER = "b0:1";
    private static final Bytes KEY = new Bytes(new byte[1]);
    private static final Command DELETE =
            new Command.DeleteItem(new ItemWrite(new ItemKey(1, 0, KEY), null, ItemWrite.Returns.NOTHING, null));

    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(1);
    private final FakeNetwork network = new FakeNetwork(time, random, new Faults());
    private final FakeGroup group =
            new FakeGroup(0, time, random, new Faults(), request -> CommandCodec.encode(new Reply.Done()));
    private final CompletableFuture<Void> congestion = new CompletableFuture<>();
    private Router follower;
    private int itemBytes;
    private int proposals;
    private boolean readsFromDisk;

    @BeforeEach
    void startRouters() {
        MemberList members = MemberList.parse("a/a0,b/b0,c/c0", 1);
        for (Member member : members.members()) {
            group.members().add(member.address());
            follower = new SimulatedRouters(time, random, network)
                    .start(() -> Placement.initial(members, 1), member, new Local(delayed(group.at(member.address()))));
        }
        group.lead(LEADER);
    }

    @Test
    void shouldNotProposeARetryWhileItsRequestIsInFlight() {
        List<CompletableFuture<Reply>> replies = writeDuringCongestion(1, indexChange(1), 1);

        assertThat(replies.getFirst()).isCompletedWithValue(new Reply.Done());
    }

    @Test
    void shouldSendFewLargeIndexChangesAtATime() {
        List<CompletableFuture<Reply>> replies = writeDuringCongestion(20, indexChange(ItemSize.ITEM_MAX_BYTES), 2);

        assertThat(replies).allSatisfy(reply -> assertThat(reply).isCompletedWithValue(new Reply.Done()));
    }

    @Test
    void shouldThrottleSmallWritesToLargeItems() {
        itemBytes = ItemSize.ITEM_MAX_BYTES;

        List<CompletableFuture<Reply>> replies = writeDuringCongestion(20, DELETE, 2);

        assertThat(replies)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(18)
                .allMatch(reply -> reply.exceptionNow() instanceof Groups.OverloadedException);
    }

    @ParameterizedTest
    @CsvSource({"false, 100", "true, 70"})
    void shouldAdmitFewerWritesThatReadTheDisk(boolean isUncached, int admitted) {
        readsFromDisk = isUncached;

        IntStream.range(0, 100).forEach(write -> follower.write(0, DELETE));
        time.pass(90);

        assertThat(proposals).isEqualTo(admitted);
    }

    private List<CompletableFuture<Reply>> writeDuringCongestion(int count, Command command, int expectedProposals) {
        List<CompletableFuture<Reply>> replies = IntStream.range(0, count)
                .mapToObj(i -> follower.write(0, command).toCompletableFuture())
                .toList();
        time.pass(7_000);
        assertThat(proposals).isEqualTo(expectedProposals);
        congestion.complete(null);
        time.pass(2_000);
        return replies;
    }

    private static Command indexChange(int bytes) {
        Position position = new Position(1, 0);
        Bytes entry = new Bytes(ItemCodec.encode(new Item(Map.of("v", new AttributeValue.S("x".repeat(bytes))))));
        return new Command.ChangeIndex(2, 0, position, List.of(new Command.EntryChange(position, 0, KEY, entry)));
    }

    /** Counts the proposals of a replica, and holds them until the congestion ends. */
    private Replica delayed(Replica replica) {
        return (Replica) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("propose")) {
                        return method.invoke(replica, arguments);
                    }
                    proposals++;
                    return congestion.thenCompose(ended -> replica.propose((byte[]) arguments[0]));
                });
    }

    private final class Local implements LocalReplicas {
        private final Replica replica;

        Local(Replica replica) {
            this.replica = replica;
        }

        @Override
        public Optional<Replica> replica(int ofGroup) {
            return Optional.of(replica);
        }

        @Override
        public long appliedIndex(int ofGroup) {
            return group.index();
        }

        @Override
        public int recentItemBytes(int ofGroup, int table) {
            return itemBytes;
        }

        @Override
        public boolean readsFromDisk(int table) {
            return readsFromDisk;
        }

        @Override
        public boolean serves(int ofGroup) {
            return true;
        }

        @Override
        public boolean mayMiss(int ofGroup, Read read, long known) {
            return false;
        }

        @Override
        public ReadReply read(int ofGroup, Read read) {
            throw new AssertionError("unexpected read");
        }

        @Override
        public ReadReply readFromMemory(int ofGroup, Read.GetItem read) {
            return null;
        }
    }
}
