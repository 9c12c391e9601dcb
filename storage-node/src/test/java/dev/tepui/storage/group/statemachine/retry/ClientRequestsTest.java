package dev.tepui.storage.group.statemachine.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests deduplication of client retries. An attempt can arrive through any node, so each is a separate request with
 * that node's current base index.
 */
class ClientRequestsTest {
    private static final UUID ONE = new UUID(7, 1);
    private static final UUID OTHER = new UUID(7, 2);
    private static final long EPOCH = ClientRequests.EPOCHS.entries();

    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(new GroupStateMachine(new Shard(0, 0, 0xFFFF), store));
    private long index;

    private Reply attempt(UUID request, int number, Command command) {
        return attemptAt(index + 1, request, number, command);
    }

    private Reply attemptAt(long at, UUID request, int number, Command command) {
        return applyAt(at, new Request(UUID.randomUUID(), at - 1, 1, new Attempt(request, number), command));
    }

    private Reply apply(Command command) {
        return apply(new Request(UUID.randomUUID(), index, 1, null, command));
    }

    private Reply apply(Request request) {
        return applyAt(index + 1, request);
    }

    private Reply applyAt(long at, Request request) {
        index = at;
        return group.applyAt(at, request);
    }

    private static Command.OfItem put(int length, boolean returnOld) {
        return (Command.OfItem) Machines.put(Machines.key(1, 7, 1), Machines.item(length), returnOld);
    }

    private static Command putIfAbsent(int length) {
        Condition absent = new Condition.Test(
                Function.ATTRIBUTE_NOT_EXISTS, List.of(new Operand.Path(List.of(new Operand.Name("a")))));
        return new Command.PutItem(
                new ItemWrite(Machines.key(1, 7, 1), absent, ItemWrite.Returns.NOTHING, null), Machines.item(length));
    }

    private ReadReply stored() {
        return group.machine.respond(new Read.GetItem(Machines.key(1, 7, 1)));
    }

    private static ReadReply item(int length) {
        return new ReadReply.ItemIs(Machines.item(length));
    }

    @Test
    void shouldApplyAClientRetryOnce() {
        Reply first = attempt(ONE, 1, putIfAbsent(1));
        apply(put(2, false));

        assertThat(attempt(ONE, 2, putIfAbsent(1))).isEqualTo(first).isEqualTo(Machines.created(1));
        assertThat(stored()).isEqualTo(item(2));
    }

    /** The first attempt may have been delayed anywhere. */
    @Test
    void shouldNotApplyAnAttemptThatArrivesAfterItsRetry() {
        Reply second = attempt(ONE, 2, put(1, false));
        apply(put(2, false));

        assertThat(attempt(ONE, 1, put(1, false))).isEqualTo(second);
        assertThat(stored()).isEqualTo(item(2));
    }

    @Test
    void shouldStoreAConditionFailedReply() {
        apply(put(2, false));
        assertThat(attempt(ONE, 2, putIfAbsent(1))).isEqualTo(new Reply.ConditionFailed(null));
        apply(Machines.delete(Machines.key(1, 7, 1)));

        assertThat(attempt(ONE, 1, putIfAbsent(1)))
                .as("the client has received that response")
                .isEqualTo(new Reply.ConditionFailed(null));
        assertThat(stored()).isEqualTo(new ReadReply.ItemIs(null));
    }

    /** A client that sends the same headers with every request also sends the same attempt number. */
    @Test
    void shouldApplyRequestsWithTheSameNameAndAttemptNumber() {
        attempt(ONE, 1, put(1, true));
        assertThat(attempt(ONE, 1, put(2, true))).isEqualTo(Machines.replaced(1, 2));
        Request third = new Request(UUID.randomUUID(), index, 1, new Attempt(ONE, 1), put(3, true));

        Reply reply = apply(third);

        assertThat(reply).isEqualTo(Machines.replaced(2, 3));
        assertThat(apply(third)).as("retried by its node").isEqualTo(reply);
        assertThat(stored()).isEqualTo(item(3));
    }

    @Test
    void shouldDetectARetryByANode() {
        Request request = new Request(UUID.randomUUID(), 0, 1, new Attempt(ONE, 1), put(1, true));
        Reply first = apply(request);
        apply(put(2, false));

        assertThat(apply(request)).isEqualTo(first);
        assertThat(stored()).isEqualTo(item(2));
    }

    /** A node retries the same attempt when a transaction has locked the item. */
    @Test
    void shouldNotStoreAConflictAsTheFinalReply() {
        Transaction transaction = new Transaction(new UUID(9, 9), 1, List.of(0, 1), 0, null);
        apply(new Command.PrepareTransaction(transaction, List.of(put(5, false))));
        assertThat(attempt(ONE, 1, put(1, false))).isEqualTo(new Reply.TransactionConflict());
        apply(new Command.FinishTransaction(transaction.id(), false));

        Reply second = attempt(ONE, 1, put(1, false));

        assertThat(second).isEqualTo(Machines.created(1));
        apply(put(2, false));
        assertThat(attempt(ONE, 2, put(1, false))).isEqualTo(second);
    }

    @Test
    void shouldKeepLargeRepliesWhileThereAreNotTooMany() {
        apply(put(300_000, false));
        Reply large = Machines.replaced(300_000, 300_000);
        int kept = 0;
        while (attempt(new UUID(8, kept), 1, put(300_000, true)).equals(large)
                && attempt(new UUID(8, kept), 2, put(300_000, true)).equals(large)) {
            kept++;
        }
        assertThat(kept).isEqualTo((int) (RequestHistory.LARGE_REPLIES_MAX_BYTES / 300_000));
        assertThat(attempt(new UUID(8, kept), 3, put(300_000, true))).isEqualTo(new Reply.AppliedEarlier());
    }

    @Test
    void shouldRememberARequestForAWholeEpochAtLeast() {
        Reply first = attemptAt(EPOCH - 1, ONE, 1, put(1, false));
        apply(put(2, false));

        assertThat(attemptAt(2 * EPOCH - 1, ONE, 2, put(1, false))).isEqualTo(first);
        assertThat(stored()).isEqualTo(item(2));
        attemptAt(2 * EPOCH, ONE, 3, put(1, false));
        assertThat(stored()).as("forgotten").isEqualTo(item(1));
        attemptAt(9 * EPOCH, OTHER, 1, put(2, false));
        assertThat(remembered()).isEqualTo(1);
    }

    @Test
    void shouldKeepOneRecordOfASmallWrite() {
        attempt(ONE, 1, put(1, false));
        attempt(ONE, 2, put(1, false));

        assertThat(remembered()).isEqualTo(1);
    }

    @Test
    void shouldSeeATableAsItWasTheFirstTime() {
        Machines catalogue = new Machines(new GroupStateMachine(Shard.CATALOGUE, store));
        Reply none = catalogue.apply(poll(1));
        assertThat(none).isInstanceOf(Reply.Rejected.class);

        Reply created = catalogue.apply(new Command.DeclareTable(Machines.definition("t", false), null, null, "id", 1));

        assertThat(catalogue.apply(poll(2))).isEqualTo(none);
        assertThat(catalogue.apply(new Command.DescribeTable("t"))).isEqualTo(created);
    }

    private static Request poll(int number) {
        return new Request(UUID.randomUUID(), 0, 1, new Attempt(ONE, number), new Command.DescribeTable("t"));
    }

    private int remembered() {
        int count = 0;
        try (Cursor cursor = store.scan(Family.REQUESTS, StoreLayout.groupFrom(0), StoreLayout.groupTo(0), true)) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }
}
