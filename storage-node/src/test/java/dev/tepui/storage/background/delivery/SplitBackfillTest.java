package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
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
import dev.tepui.storage.simulation.MachineGroups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A group splits while its items are being backfilled into a new index. */
class SplitBackfillTest {
    private static final String CAPTURE = "index";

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

    private int declare() {
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("id", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                new Options(false, null, null, List.of()));
        Command declare = new Command.DeclareTable(definition, null, "id", 1);
        return ((Reply.TableIs) groups.apply(Replica.CATALOGUE, declare))
                .table()
                .number();
    }

    /** Writes an item and returns its position. */
    private Bytes put(int table, int id) {
        Bytes item = new Bytes(ItemCodec.encode(new Item(Map.of("id", new AttributeValue.S("order-" + id)))));
        Bytes place = KeyCodec.of(groups.catalogue().get("orders")).positionOf(item);
        groups.apply(
                0,
                new Command.PutItem(
                        new ItemWrite(ItemKey.at(table, place), null, ItemWrite.Returns.NOTHING, null), item));
        return place;
    }

    private boolean hasAllItems(int table, int group) {
        ReadReply reply = groups.read(group, new Read.GetCaptures(table), true)
                .toCompletableFuture()
                .join();
        return ((ReadReply.CapturesAre) reply)
                .captures()
                .find(CAPTURE)
                .progress()
                .hasAllItems();
    }

    @Test
    void shouldBackfillEachItemOnceWhenThePositionIsInTheNewGroup() {
        int table = declare();
        List<Bytes> places = new ArrayList<>();
        for (int id = 0; id < 40; id++) {
            places.add(put(table, id));
        }
        places.sort(Comparator.naturalOrder());
        Capture.Spec wish = new Capture.Spec(CAPTURE, Images.NONE, Capture.Use.DELIVER_ALL);
        groups.apply(0, new Command.CaptureTable(table, 1, List.of(wish)));
        groups.apply(
                0,
                new Command.RecordItems(table, CAPTURE, new Bytes(new byte[0]), places.subList(0, 30), places.get(29)));
        groups.split(0, ItemKey.at(table, places.get(20)).hash());
        CollectingConsumer consumer = new CollectingConsumer(new ArrayList<>());

        new DeliveryScheduler(
                        new DeliveryScheduler.Parts(
                                groups,
                                new BackgroundRunner(time),
                                task -> time.schedule(task, 1),
                                DeliveryObserver.NONE),
                        new DeliveryScheduler.Scope(groups::catalogue, of -> List.of(consumer), group -> true))
                .start();
        time.pass(3_000);

        assertThat(consumer.changes())
                .extracting(change -> new KeyCodec.Key(change.hash(), change.key()).position())
                .containsExactlyElementsOf(places);
        assertThat(hasAllItems(table, 0)).isTrue();
        assertThat(hasAllItems(table, 1)).isTrue();
    }
}
