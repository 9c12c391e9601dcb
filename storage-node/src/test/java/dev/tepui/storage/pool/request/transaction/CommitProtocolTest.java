package dev.tepui.storage.pool.request.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.expression.UpdateParser;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Model-checks the commit protocol with the real state machines, driver and recovery. It explores all message orders,
 * with a few lost, delayed or unacknowledged messages, node crashes and recovery by leaders. Every transaction
 * increments the same items, each in a different group, so the items are equal if every transaction was atomic.
 * {@code -Dmodel.faults=1} explores more faults.
 */
@Independent
@Timeout(300)
@IntegrationTest
class CommitProtocolTest {
    private static final int TABLE = 1;

    /** The number of faults beyond those of a regular build. Each one takes about ten times as long. */
    private static final int MORE_FAULTS = Integer.getInteger("model.faults", 0);

    /** A transaction of the model, and the result that its client received. */
    private static final class Client {
        private WriteTransaction.AttemptResult heard;
        private Throwable failure;

        private Client(ModelWorld world, String name, List<ItemKey> keys, Transaction.Token token) {
            long[] next = {0};
            Supplier<UUID> ids = () -> new UUID(name.hashCode(), next[0]++);
            ModelWorld.Actor actor = world.actor(name);
            CompletionStage<WriteTransaction.AttemptResult> attempt = new WriteTransaction(
                            WriteTransaction.Dependencies.of(actor, world.time(), ids),
                            keys.stream().map(CommitProtocolTest::addOne).toList(),
                            token)
                    .attempt();
            attempt.whenComplete((attempted, thrown) -> {
                heard = attempted;
                failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            });
        }

        boolean isCommitted() {
            return heard != null
                    && (heard.written() instanceof WriteOutcome.Committed
                            || heard.written() instanceof WriteOutcome.Repeated);
        }

        /** Returns whether the client was notified that nothing changed. */
        boolean hasChangedNothing() {
            return heard != null && !isCommitted() || failure instanceof Groups.UnavailableException;
        }
    }

    /** A model in which clients increment one item in each group, and others read the items. */
    private static final class Adding implements Exploration.Model {
        private final ModelWorld world;
        private final List<ItemKey> keys;
        private final List<Client> clients = new ArrayList<>();
        private final List<ReadOutcome> read = new ArrayList<>();

        /** The maximum total increment of all clients. */
        private int most = Integer.MAX_VALUE;

        private Adding(ModelWorld world, List<ItemKey> keys) {
            this.world = world;
            this.keys = keys;
        }

        Adding client(String name) {
            clients.add(new Client(world, name, keys, null));
            return this;
        }

        /** Adds a client whose first item, and so its coordinator, is in the last group. */
        Adding clientFromTheEnd(String name) {
            clients.add(new Client(world, name, keys.reversed(), null));
            return this;
        }

        /** Adds a client whose coordinator is the second item's group. */
        Adding clientFromTheMiddle(String name) {
            clients.add(new Client(world, name, List.of(keys.get(1), keys.get(0), keys.get(2)), null));
            return this;
        }

        /** Adds a client that retries the same request with the same token, as if it had got no response. */
        Adding clientWithToken(String name) {
            clients.add(new Client(world, name, keys, new Transaction.Token("t", new Bytes(new byte[] {1}), 1)));
            most = 1;
            return this;
        }

        Adding reader(String name) {
            ModelWorld.Actor actor = world.actor(name);
            new ReadTransaction(actor, (group, wanted) -> actor.read(group, wanted, true), keys)
                    .attempt()
                    .thenAccept(read::add);
            return this;
        }

        @Override
        public List<Exploration.Event> events() {
            return world.events();
        }

        @Override
        public String signature() {
            return world.signature();
        }

        @Override
        public void check() {
            long committed =
                    Math.min(most, clients.stream().filter(Client::isCommitted).count());
            for (int item = 0; item < keys.size(); item++) {
                assertThat(value(item)).as("item %s", item).isGreaterThanOrEqualTo(committed);
            }
            for (ReadOutcome found : read) {
                if (found instanceof ReadOutcome.Items(var items)) {
                    assertThat(items.stream().map(CommitProtocolTest::value).distinct())
                            .as("items at one point in time")
                            .hasSize(1);
                }
            }
        }

        @Override
        public void checkEnd() {
            world.settle(() -> clients.stream().allMatch(client -> client.heard != null || client.failure != null));
            check();
            long added = Math.min(
                    most,
                    clients.stream()
                            .filter(client -> !client.hasChangedNothing())
                            .count());
            for (int item = 0; item < keys.size(); item++) {
                assertThat(value(item)).as("item %s", item).isEqualTo(value(0));
                assertThat(value(item)).as("item %s", item).isLessThanOrEqualTo(added);
            }
            assertThat(world.hasUnfinished()).as("unfinished").isFalse();
            for (ItemKey key : keys) {
                assertThat(world.apply(addOne(key))).isInstanceOf(Reply.Written.class);
            }
        }

        private long value(int item) {
            return CommitProtocolTest.value(
                    ((ReadReply.ItemIs) world.respond(new Read.GetItem(keys.get(item)))).item());
        }
    }

    private static List<ItemKey> keys(int groups) {
        List<ItemKey> keys = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            int hash = GroupLayout.of(groups).firstHash(group);
            keys.add(new ItemKey(TABLE, hash, new Bytes(new byte[] {(byte) group})));
        }
        return keys;
    }

    private static Command.OfItem addOne(ItemKey key) {
        Map<String, AttributeValue> one = Map.of(":one", new AttributeValue.N(BigDecimal.ONE));
        return new Command.UpdateItem(
                new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null),
                new Bytes(ItemCodec.encode(new Item(Map.of()))),
                UpdateParser.parse("ADD v :one", new Substitutions(null, one)));
    }

    private static long value(Bytes item) {
        return item == null
                ? 0
                : ((AttributeValue.N)
                                ItemCodec.decode(item.array()).attributes().get("v"))
                        .value()
                        .longValueExact();
    }

    private static void explore(String what, int statesMin, Supplier<Exploration.Model> begin) {
        Exploration.Seen seen = Exploration.all(begin);
        System.out.println(what + ": " + seen);
        assertThat(seen.states()).as("different worlds").isGreaterThan(statesMin);
    }

    @Slow
    @Test
    void shouldCommitEverywhereOrNowhereInTwoGroups() {
        explore("one transaction of two groups", 5_000, () -> world(2, 2, 2).client("client"));
    }

    @Test
    void shouldCommitEverywhereOrNowhereInThreeGroups() {
        explore("one transaction of three groups", 1_000, () -> world(3, 1, 1).client("client"));
    }

    @SystemTest
    @Test
    void shouldIsolateTwoTransactions() {
        explore("two transactions", 5_000, () -> world(2, 1, 1).client("a").clientFromTheEnd("b"));
    }

    @Test
    void shouldCommitARetriedRequestOnce() {
        explore(
                "one transaction, said twice",
                50,
                () -> world(2, 0, 1).clientWithToken("first").clientWithToken("second"));
    }

    @SystemTest
    @Test
    void shouldReadAllOfATransactionOrNothing() {
        explore(
                "a transaction and a reader",
                5_000,
                () -> world(2, 1, 1).client("writer").reader("reader"));
    }

    @Test
    void shouldCommitEverywhereOrNowhereWhileTheCoordinatorSplits() {
        explore(
                "a transaction while its coordinator is divided",
                1_000,
                () -> splitWorld(2, 1).client("client"));
    }

    @Test
    void shouldCommitEverywhereOrNowhereWhileAParticipantSplits() {
        explore(
                "a transaction while a participant is divided",
                1_000,
                () -> splitWorld(2, 1).clientFromTheMiddle("client"));
    }

    @Test
    void shouldReadAllOrNothingWhileAGroupSplits() {
        explore(
                "a transaction and a reader while a group is divided",
                200,
                () -> splitWorld(1, 0).client("writer").reader("reader"));
    }

    private static Adding world(int groups, int faults, int recoveries) {
        return new Adding(new ModelWorld(groups, faults + MORE_FAULTS, recoveries), keys(groups));
    }

    /** One or two groups. The first holds two of the items and may split between them at any time. */
    private static Adding splitWorld(int groups, int faults) {
        ModelWorld world = new ModelWorld(groups, faults + MORE_FAULTS, faults);
        int firstHash = 0x4000;
        world.plan(0, firstHash);
        List<ItemKey> keys = new ArrayList<>(keys(groups));
        keys.add(new ItemKey(TABLE, firstHash, new Bytes(new byte[] {2})));
        return new Adding(world, keys);
    }
}
