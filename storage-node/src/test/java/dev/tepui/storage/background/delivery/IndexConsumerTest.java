package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how item changes translate into index entry changes. */
class IndexConsumerTest {
    private static final IndexSchema SCHEMA = new IndexSchema(
            17,
            List.of(new AttributeDefinition("s", KeyType.S)),
            List.of(new AttributeDefinition("n", KeyType.N)),
            List.of(new AttributeDefinition("pk", KeyType.S)),
            new Projection(ProjectionType.INCLUDE, List.of("x")));

    private final KeyCodec codec = KeyCodec.ofGlobalIndex(SCHEMA);
    private final IndexConsumer consumer =
            new IndexConsumer(new InMemoryPool(), DeliveryObserver.NONE, "t", "byS", "index 17", SCHEMA, null);

    @Test
    void shouldSendNothingForItemsOutsideTheIndex() {
        assertThat(reported(null, item("pk", "p", "n", 1))).isEmpty();
        assertThat(reported(null, item("pk", "p", "s", "a"))).isEmpty();
        assertThat(reported(item("pk", "p", "s", "a"), null)).isEmpty();
    }

    @Test
    void shouldSkipItemsWithInvalidIndexKeys() {
        assertThat(reported(null, item("pk", "p", "s", 5, "n", 1))).isEmpty();
        assertThat(reported(null, item("pk", "p", "s", "", "n", 1))).isEmpty();
        assertThat(reported(null, item("pk", "p", "s", "x".repeat(2049), "n", 1)))
                .isEmpty();
        assertThat(reported(null, item("pk", "p", "s", "x".repeat(2048), "n", 1)))
                .hasSize(1);
    }

    @Test
    void shouldSendAddedChangedAndDeletedEntries() {
        Map<String, AttributeValue> one = item("pk", "p", "s", "a", "n", 1, "x", "1", "y", "1");
        Map<String, AttributeValue> entry = item("pk", "p", "s", "a", "n", 1, "x", "1");
        Map<String, AttributeValue> other = item("pk", "p", "s", "a", "n", 1, "x", "2", "y", "1");

        assertThat(reported(null, one)).containsExactly(put(entry));
        assertThat(reported(one, other)).containsExactly(put(item("pk", "p", "s", "a", "n", 1, "x", "2")));
        assertThat(reported(one, null)).containsExactly(remove(entry));
    }

    @Test
    void shouldSendNothingWhenTheEntryIsUnchanged() {
        assertThat(reported(
                        item("pk", "p", "s", "a", "n", 1, "x", "1", "y", "1"),
                        item("pk", "p", "s", "a", "n", 1, "x", "1", "y", "2")))
                .isEmpty();
    }

    @Test
    void shouldIgnoreItemsThatWereRecordedForAnotherConsumer() {
        Change own = inserted(1, Change.Cause.BACKFILL);
        Change written = inserted(3, Change.Cause.CLIENT);
        List<Change> log = List.of(own, inserted(2, Change.Cause.BACKFILL), written);

        ChangeBatch batch = new ChangeBatch(1, log, Position.endOf(3), 0, null, Position.endOf(1));

        assertThat(batch.withoutLaterBackfill()).containsExactly(own, written);
    }

    private static Change inserted(long index, Change.Cause cause) {
        Bytes key = new Bytes(new byte[1]);
        return new Change(new Position(index, 0), 0, Change.Kind.INSERT, cause, 0, key, null, key, 0);
    }

    /** The old and new positions may be in different groups. */
    @Test
    void shouldMoveAnEntryWhenItsKeyChanges() {
        Map<String, AttributeValue> before = item("pk", "p", "s", "a", "n", 1);
        Map<String, AttributeValue> after = item("pk", "p", "s", "a", "n", 2);

        assertThat(reported(before, after)).containsExactly(remove(before), put(after));
        assertThat(reported(before, item("pk", "p", "n", 1))).containsExactly(remove(before));
    }

    @Test
    void shouldSendEachEntryToItsGroup() {
        InMemoryPool pool = new InMemoryPool();
        for (int i = 0; i < 20; i++) {
            Map<String, AttributeValue> item = item("pk", "p", "s", "a" + i, "n", 1);
            assertThat(entries(change(null, item)).byGroup())
                    .containsOnlyKeys(pool.groupOf(codec.encode(item).hash()));
        }
    }

    /** The units match those that ReturnConsumedCapacity reports. */
    @Test
    void shouldChargeClientsForWhatTheyChangeInTheIndex() {
        Map<String, AttributeValue> small = item("pk", "p", "s", "a", "n", 1);
        Map<String, AttributeValue> moved = item("pk", "p", "s", "a", "n", 2);
        Map<String, AttributeValue> large = item("pk", "p", "s", "a", "n", 1, "x", "x".repeat(1500));

        assertThat(entries(change(null, small)).units()).isEqualTo(1);
        assertThat(entries(change(small, large)).units()).isEqualTo(2);
        assertThat(entries(change(small, moved)).units()).isEqualTo(2);
        assertThat(entries(change(small, small)).units()).isZero();
        assertThat(entries(change(small, null), change(null, large)).units()).isEqualTo(3);
    }

    @Test
    void shouldNotChargeForBackfillOrExpiry() {
        Map<String, AttributeValue> item = item("pk", "p", "s", "a", "n", 1);
        assertThat(entries(change(null, item, Change.Cause.BACKFILL), change(item, null, Change.Cause.EXPIRY))
                        .units())
                .isZero();
    }

    private IndexConsumer.Entries entries(Change... changes) {
        return consumer.entryChanges(consumer.groups().layout(), List.of(changes));
    }

    private List<Command.EntryChange> reported(Map<String, AttributeValue> before, Map<String, AttributeValue> after) {
        return entries(change(before, after)).byGroup().values().stream()
                .flatMap(List::stream)
                .sorted((a, b) -> Boolean.compare(a.entry() != null, b.entry() != null))
                .toList();
    }

    private static Change change(Map<String, AttributeValue> before, Map<String, AttributeValue> after) {
        return change(before, after, Change.Cause.CLIENT);
    }

    private static Change change(
            Map<String, AttributeValue> before, Map<String, AttributeValue> after, Change.Cause cause) {
        return new Change(
                new Position(5, 0),
                1,
                before == null ? Change.Kind.INSERT : after == null ? Change.Kind.REMOVE : Change.Kind.MODIFY,
                cause,
                7,
                new Bytes(new byte[] {1}),
                before == null ? null : IndexedTable.encoded(before),
                after == null ? null : IndexedTable.encoded(after),
                0);
    }

    private Command.EntryChange put(Map<String, AttributeValue> entry) {
        KeyCodec.Key key = codec.encode(entry);
        return new Command.EntryChange(new Position(5, 0), key.hash(), key.bytes(), IndexedTable.encoded(entry));
    }

    private Command.EntryChange remove(Map<String, AttributeValue> entry) {
        KeyCodec.Key key = codec.encode(entry);
        return new Command.EntryChange(new Position(5, 0), key.hash(), key.bytes(), null);
    }

    private static Map<String, AttributeValue> item(Object... attributes) {
        return IndexedTable.item(attributes);
    }
}
