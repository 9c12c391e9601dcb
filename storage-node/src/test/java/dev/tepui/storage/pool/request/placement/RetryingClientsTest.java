package dev.tepui.storage.pool.request.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests clients that increment a counter through real routers and the real state machine. Like SDKs, they retry through
 * any node after a failure, and after a timeout while the request is still in flight.
 */
@Timeout(60)
@IntegrationTest
class RetryingClientsTest {
    private static final int CLIENTS = 8;
    private static final int ROUNDS = 40;
    private static final Bytes NEW_COUNTER = new Bytes(ItemCodec.encode(new Item(Map.of())));
    private static final Command ADD = new Command.UpdateItem(
            new ItemWrite(
                    new ItemKey(1, 0, new Bytes(new byte[] {1})),
                    null,
                    new ItemWrite.Returns(false, true, false),
                    null),
            NEW_COUNTER,
            new Update(List.of(new Update.Add(
                    new Operand.Path(List.of(new Operand.Name("n"))), new AttributeValue.N(BigDecimal.ONE)))));

    private final VirtualTime time = new VirtualTime();
    private final GroupStateMachine machine = new GroupStateMachine(new Shard(0, 0, 0xFFFF), new MemoryStore());
    private final List<Router> routers = new ArrayList<>();
    private final List<Integer> responses = new ArrayList<>();
    private Random random;
    private FakeGroup group;
    private int repeated;

    private void world(long seed) {
        random = new Random(seed);
        Faults faults = Faults.stormy();
        FakeNetwork network = new FakeNetwork(time, random, faults);
        group = new FakeGroup(0, time, random, faults, this::apply);
        MemberList members = MemberList.parse("a/a0,b/b0,c/c0", 1);
        for (Member member : members.members()) {
            group.members().add(member.address());
            Router router = new SimulatedRouters(time, random, network)
                    .start(() -> Placement.initial(members, 1), member, new Local(group.at(member.address())));
            routers.add(router);
        }
        group.lead(group.members().get(0));
    }

    private byte[] apply(byte[] command) {
        return machine.apply(List.of(new StateMachine.Entry(group.index(), 1, command)))
                .get(0);
    }

    private record Local(Replica leader) implements LocalReplicas {
        @Override
        public Optional<Replica> replica(int group) {
            return Optional.of(leader);
        }

        @Override
        public long appliedIndex(int group) {
            return leader.status().appliedIndex();
        }

        @Override
        public boolean serves(int group) {
            return false;
        }

        @Override
        public boolean mayMiss(int group, Read read, long known) {
            return true;
        }

        @Override
        public ReadReply read(int group, Read read) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ReadReply readFromMemory(int group, Read.GetItem read) {
            throw new UnsupportedOperationException();
        }
    }

    /** Runs one client's remaining increments sequentially. */
    private void count(int left) {
        if (left > 0) {
            attempt(new Attempt(new UUID(random.nextLong(), random.nextLong()), 1), new boolean[1], left);
        }
    }

    private void attempt(Attempt attempt, boolean[] responded, int left) {
        routers.get(random.nextInt(routers.size())).write(0, ADD, attempt).whenComplete((reply, failure) -> {
            if (reply != null && !responded[0]) {
                responded[0] = true;
                responses.add(counted(reply));
                count(left - 1);
            }
        });
        // The retry sometimes starts before the response can arrive.
        time.schedule(
                () -> {
                    if (!responded[0]) {
                        repeated++;
                        attempt(new Attempt(attempt.request(), attempt.number() + 1), responded, left);
                    }
                },
                10 + random.nextInt(500));
    }

    private static int counted(Reply reply) {
        Item item = ItemCodec.decode(((Reply.Written) reply).newItem().array());
        return ((AttributeValue.N) item.attributes().get("n")).value().intValueExact();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldApplyEveryIncrementOnceAndReturnItsOwnSum(long seed) {
        world(seed);
        IntStream.range(0, CLIENTS).forEach(client -> count(ROUNDS));

        time.runUntil(() -> responses.size() == CLIENTS * ROUNDS, 10_000_000);

        assertThat(responses)
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, CLIENTS * ROUNDS).boxed().toList());
        assertThat(repeated).as("repetitions").isGreaterThan(ROUNDS);
    }
}
