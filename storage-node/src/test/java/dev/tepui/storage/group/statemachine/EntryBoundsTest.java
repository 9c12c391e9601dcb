package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.expression.UpdateParser;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Small commands can have large effects. Applying them takes bounded memory and time. */
class EntryBoundsTest {

    private static final AttributeValue ONE = new AttributeValue.N(BigDecimal.ONE);
    private static final int LARGE = 390_000;

    private final Machines group = new Machines(new GroupStateMachine(new Shard(0, 0, 0xFFFF), new MemoryStore()));

    static Stream<Arguments> amplifyingUpdates() {
        AttributeValue list = new AttributeValue.L(Collections.nCopies(190_000, new AttributeValue.Null()));
        return Stream.of(
                Arguments.argumentSet("copies of a string", new AttributeValue.S("x".repeat(LARGE)), sets(400, "v")),
                Arguments.argumentSet("copies of a list", list, sets(400, "v")),
                Arguments.argumentSet("many appends", list, sets(150, "list_append(v,v)")),
                Arguments.argumentSet("fallback values", list, sets(150, "if_not_exists(x,v)")));
    }

    /** These are the entries of earlier releases, too, so an upgrade recovers a pool that one of them has stopped. */
    @ParameterizedTest
    @MethodSource("amplifyingUpdates")
    void shouldRejectAnUpdateBeforeItCopiesAValue(AttributeValue value, String expression) {
        group.apply(Machines.put(key(0), new Bytes(ItemCodec.encode(new Item(Map.of("v", value))))));
        Command update = update(write(0, ItemRules.SERVICE), expression);
        long before = allocatedBytes();

        Reply reply = group.apply(update);

        assertThat(allocatedBytes() - before).isLessThan(30L << 20);
        assertThat(reply).isEqualTo(new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, ItemSize.UPDATE_TOO_LARGE));
    }

    @Test
    void shouldPreferTheErrorOfAnActionToTheSizeOfTheResult() {
        putLarge(1);

        Reply reply = group.apply(update(write(0, ItemRules.SERVICE), sets(3, "a") + ", z = absent"));

        assertThat(((Reply.Rejected) reply).message()).contains("does not exist in the item");
    }

    @Test
    void shouldEndABatchAtTheSizeOfItsWrites() {
        putLarge(1);
        capture(Capture.Use.READ);
        List<StateMachine.Entry> entries = entries(update(write(0, ItemRules.SERVICE), "ADD n :one"));

        assertThat(group.machine.apply(entries)).hasSize(1);

        group.machine.applyAll(entries);
        assertThat(stored(0).get("n")).isEqualTo(new AttributeValue.N(BigDecimal.valueOf(entries.size())));
    }

    @Test
    void shouldEndABatchAtTheSizeOfItsReplies() {
        putLarge(1);

        assertThat(group.machine.apply(entries(failingCheck(0)))).hasSize(3);
    }

    @Test
    void shouldCancelATransactionThatCopiesTooMuch() {
        putLarge(40);
        List<Command.OfItem> updates = actions(40, i -> update(write(i, ItemRules.BOUNDED), "ADD n :one"));

        List<Reply> replies = List.of(
                group.apply(new Command.PrepareTransaction(transaction(), updates)),
                commit(updates),
                commit(actions(40, EntryBoundsTest::failingCheck)));

        assertThat(replies)
                .allSatisfy(reply -> assertThat(((Reply.Prepared) reply).outcomes())
                        .hasSize(40)
                        .allMatch(outcome -> outcome instanceof Reply.Rejected rejected
                                && rejected.message().contains("4MB")));
        assertThat(stored(0)).doesNotContainKey("n");
    }

    @Test
    void shouldCancelATransactionOnMoreThanFourMegabytesOfTinyValues() {
        AttributeValue list = new AttributeValue.L(Collections.nCopies(200_000, new AttributeValue.Null()));
        Bytes item = new Bytes(ItemCodec.encode(new Item(Map.of("v", list))));
        IntStream.range(0, 11).forEach(i -> group.apply(Machines.put(key(i), item)));
        IntFunction<Command.OfItem> check = i -> new Command.CheckItem(write(i, ItemRules.BOUNDED));

        assertThat(commit(actions(10, check)).stage()).isEqualTo(Reply.Prepared.Stage.COMMITTED);
        assertThat(commit(actions(11, check)).stage()).isEqualTo(Reply.Prepared.Stage.REFUSED);
    }

    @Test
    void shouldCommitLargeTransactionsThatCopyLess() {
        putLarge(100);

        List<Reply.Prepared> replies = List.of(
                commit(actions(35, i -> update(write(i, ItemRules.BOUNDED), "ADD n :one"))),
                commit(actions(100, i -> new Command.CheckItem(write(i, ItemRules.BOUNDED)))),
                commit(actions(100, i -> new Command.DeleteItem(write(i, ItemRules.BOUNDED)))));

        assertThat(replies).extracting(Reply.Prepared::stage).containsOnly(Reply.Prepared.Stage.COMMITTED);
    }

    @Test
    void shouldNotLimitTheTransactionOfAnEarlierRelease() {
        putLarge(40);

        Reply.Prepared reply = commit(actions(40, i -> update(write(i, ItemRules.SERVICE), "ADD n :one")));

        assertThat(reply.stage()).isEqualTo(Reply.Prepared.Stage.COMMITTED);
    }

    @Test
    void shouldEndThePageOfABackfillWhoseItemsHaveGrown() {
        putLarge(5);
        capture(Capture.Use.DELIVER_ALL);
        List<Bytes> places = IntStream.range(0, 5)
                .mapToObj(i -> new KeyCodec.Key(key(i).hash(), key(i).key()).position())
                .toList();

        group.apply(new Command.RecordItems(1, "consumer", new Bytes(new byte[0]), places, null, 1 << 20));

        ReadReply.CapturesAre reply = (ReadReply.CapturesAre) group.machine.respond(new Read.GetCaptures(1));
        assertThat(reply.captures().find("consumer").progress().recorded()).isEqualTo(places.get(2));
    }

    private void capture(Capture.Use use) {
        group.apply(new Command.CaptureTable(
                1, 1, List.of(new Capture.Spec("consumer", new Images(true, true), use)), null));
    }

    private void putLarge(int items) {
        IntStream.range(0, items).forEach(i -> group.apply(Machines.put(key(i), Machines.item(LARGE))));
    }

    private Map<String, AttributeValue> stored(int item) {
        ReadReply.ItemsAre reply = (ReadReply.ItemsAre) group.machine.respond(new Read.GetItems(List.of(key(item))));
        return ItemCodec.decode(reply.items().getFirst().array()).attributes();
    }

    private Reply.Prepared commit(List<Command.OfItem> actions) {
        return (Reply.Prepared) group.apply(new Command.CommitTransaction(transaction(), actions));
    }

    private static Transaction transaction() {
        return new Transaction(UUID.randomUUID(), 0, List.of(0), 0, null);
    }

    private static List<Command.OfItem> actions(int count, IntFunction<Command.OfItem> action) {
        return IntStream.range(0, count).mapToObj(action).toList();
    }

    private static List<StateMachine.Entry> entries(Command command) {
        return IntStream.range(10, 19)
                .mapToObj(index -> new StateMachine.Entry(
                        index, 1, CommandCodec.encode(new Request(UUID.randomUUID(), 0, 0, null, command))))
                .toList();
    }

    private static Command.OfItem failingCheck(int item) {
        Condition never = ConditionParser.parse("ConditionExpression", "absent = :one", substitutions());
        return new Command.CheckItem(new ItemWrite(key(item), never, new ItemWrite.Returns(false, false, true), null)
                .withRules(ItemRules.BOUNDED));
    }

    private static Command.OfItem update(ItemWrite write, String expression) {
        return new Command.UpdateItem(write, Machines.item(1), UpdateParser.parse(expression, substitutions()));
    }

    private static Substitutions substitutions() {
        return new Substitutions(null, Map.of(":one", ONE));
    }

    private static String sets(int count, String operand) {
        return IntStream.range(0, count)
                .mapToObj(i -> "a" + i + "=" + operand)
                .collect(Collectors.joining(",", "SET ", ""));
    }

    private static ItemWrite write(int item, ItemRules rules) {
        return new ItemWrite(key(item), null, ItemWrite.Returns.NOTHING, null).withRules(rules);
    }

    private static ItemKey key(int item) {
        return Machines.key(1, 7, item);
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }
}
