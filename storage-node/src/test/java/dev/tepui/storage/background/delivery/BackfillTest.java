package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the backfill of existing items while their group splits, changes its leader or is sealed. */
class BackfillTest {
    private static final String CAPTURE = Capture.SINK_PREFIX + "one";

    /** Collects the changes that it receives. */
    private record CollectingConsumer(List<Change> changes) implements ChangeConsumer {
        @Override
        public String capture() {
            return CAPTURE;
        }

        @Override
        public String kind() {
            return "collecting";
        }

        @Override
        public String name() {
            return CAPTURE;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            changes.addAll(batch.changes());
            return CompletableFuture.completedFuture(batch.upTo());
        }
    }

    private final MachineGroups groups = new MachineGroups(1);
    private final VirtualTime time = new VirtualTime();
    private final CollectingConsumer consumer = new CollectingConsumer(new ArrayList<>());
    private final int table = declare();

    private int declare() {
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("id", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        Command declare = new Command.DeclareTable(definition, null, null, "id", 1);
        return ((Reply.TableIs) groups.apply(Replica.CATALOGUE, declare))
                .table()
                .number();
    }

    /** Writes an item and returns its position. */
    private Bytes put(int id) {
        Bytes item = new Bytes(ItemCodec.encode(new Item(Map.of("id", new AttributeValue.S("order-" + id)))));
        Bytes place = KeyCodec.of(groups.catalogue().get("orders")).positionOf(item);
        groups.apply(
                0,
                new Command.PutItem(
                        new ItemWrite(ItemKey.at(table, place), null, ItemWrite.Returns.NOTHING, null), item));
        return place;
    }

    private Captures captures(int group) {
        ReadReply reply = groups.read(group, new Read.GetCaptures(table), true)
                .toCompletableFuture()
                .join();
        return ((ReadReply.CapturesAre) reply).captures();
    }

    private Progress progress(int group) {
        return captures(group).find(CAPTURE).progress();
    }

    private void beginCapture() {
        groups.apply(
                0,
                new Command.CaptureTable(
                        table, 1, List.of(new Capture.Spec(CAPTURE, Images.NONE, Capture.Use.DELIVER_ALL)), null));
    }

    private void recordItems(List<Bytes> places, Bytes throughOrNull) {
        groups.apply(
                0,
                new Command.RecordItems(
                        table, CAPTURE, new Bytes(new byte[0]), places, throughOrNull, Command.RecordItems.UNLIMITED));
    }

    /** Delivers for a while, and returns the positions of the delivered items. */
    private List<Bytes> deliver() {
        new DeliveryScheduler(
                        new DeliveryScheduler.Parts(
                                groups,
                                new BackgroundRunner(time, new BackgroundBudget(time, 1)),
                                task -> time.schedule(task, 1),
                                DeliveryObserver.NONE),
                        new DeliveryScheduler.Scope(
                                groups::catalogue,
                                of -> List.of(consumer),
                                group -> true,
                                group -> new AssumedLeadership(group, any -> true)))
                .start();
        time.pass(3_000);
        return consumer.changes().stream()
                .map(change -> new KeyCodec.Key(change.hash(), change.key()).position())
                .toList();
    }

    @Test
    void shouldBackfillEachItemOnceWhenThePositionIsInTheNewGroup() {
        List<Bytes> places = IntStream.range(0, 40).mapToObj(this::put).sorted().toList();
        beginCapture();
        recordItems(places.subList(0, 30), places.get(29));
        groups.split(0, ItemKey.at(table, places.get(20)).hash());

        assertThat(deliver()).isEqualTo(places);
        assertThat(progress(0).hasAllItems()).isTrue();
        assertThat(progress(1).hasAllItems()).isTrue();
    }

    /** The new leader has nothing to deliver, but must still record that. */
    @Test
    void shouldFinishWhenAnotherLeaderHasRecordedTheLastItems() {
        beginCapture();
        recordItems(List.of(), null);

        assertThat(deliver()).isEmpty();
        assertThat(progress(0).hasAllItems()).isTrue();
    }

    @Test
    void shouldSendItemsThatAFormerLeaderRecordsDuringARead() {
        List<Bytes> places = Stream.of(put(1), put(2)).sorted().toList();
        beginCapture();
        groups.changeReplies(reply -> {
            if (reply instanceof ReadReply.ChangesAre page
                    && progress(0).recordedAt().equals(Position.START)) {
                recordItems(places.subList(0, 1), places.getFirst());
                return new ReadReply.ChangesAre(page.changes(), page.upTo(), captures(0), 0);
            }
            return reply;
        });

        assertThat(deliver()).isEqualTo(places);
    }

    /** A restore in place waits for that position before a sink continues with the restored table. */
    @Test
    void shouldSaveItsPositionWhenTheTableIsSealedDuringTheBackfill() {
        put(1);
        beginCapture();
        Bytes changed = put(2);
        groups.apply(0, new Command.SealTable(table, 1));

        assertThat(deliver()).containsExactly(changed);
        assertThat(progress(0).passed())
                .isGreaterThan(consumer.changes().getFirst().position());
    }

    @Test
    void shouldNotSendASnapshotOfKeysToOtherRegions() {
        put(1);
        beginCapture();

        assertThat(deliver()).hasSize(1);
        assertThat(consumer.changes()).noneMatch(Change::concernsOtherRegions);
    }
}
