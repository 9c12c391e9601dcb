package dev.tepui.storage.simulation.sinks;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.maintenance.ChangeLogTrimmer;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.sink.SinkConsumers;
import dev.tepui.storage.background.sink.SinkObserver;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.pool.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.catalogue.TableStepRunner;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.simulation.delivery.DeliveringNodes;
import dev.tepui.storage.simulation.delivery.FlakyGroups;
import dev.tepui.storage.simulation.delivery.LoggedGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/**
 * Simulates a multi-group table, two delivering nodes and sink receivers, with fault injection. Leaders change, both
 * nodes may briefly consider themselves leader, and replicas lose unflushed data.
 */
final class SinkWorld {
    private static final int GROUPS = 4;
    private static final String REGION = "eu-test-1";

    /** A change that was applied. */
    record Happened(int group, Change change) {}

    final VirtualTime time = new VirtualTime();
    final Faults faults = new Faults();
    final FlakyGroups groups;
    final FlakyReceiver receiver;
    final FlakyFunctions functions;

    /** The current items, by their stored keys. */
    final Map<Bytes, Bytes> items = new HashMap<>();

    final List<Happened> happened = new ArrayList<>();
    int dropped;

    /** The fraction of items that receivers reject, from 0 to 1. */
    double poison = 0.04;

    /** The number of partition keys that {@link #write()} uses. */
    int partitions = 12;

    /** The table's stream, from the next {@link #declare} on. */
    StreamSpecification stream;

    private final RandomGenerator random;
    private final Map<Integer, Position> seen = new HashMap<>();
    private final DeliveringNodes nodes;

    SinkWorld(RandomGenerator random) {
        this(random, 1_000);
    }

    SinkWorld(RandomGenerator random, long retentionMillis) {
        this.random = random;
        groups = new FlakyGroups(GROUPS, time, random, faults);
        receiver = new FlakyReceiver(time, random);
        functions = new FlakyFunctions(time, random);
        nodes = new DeliveringNodes(groups, random, this::node);
        new TableStepRunner(List.of(new ConsumerPropagationStep(groups)), this::catalogue, () -> true, time).start();
        new ChangeLogTrimmer(
                        new ChangeLogTrimmer.Parts(groups, this::catalogue, group -> true, time),
                        new ChangeLogTrimmer.Retention(time::nowMillis, retentionMillis, 300))
                .start();
    }

    private DeliveryScheduler node(IntPredicate leads) {
        SinkConsumers sinks = new SinkConsumers(new SinkConsumers.Parts(
                receiver,
                ExternalCredentials.NONE,
                functions,
                functions,
                REGION,
                time::nowMillis,
                random,
                sinkObserver()));
        return new DeliveryScheduler(
                new DeliveryScheduler.Parts(
                        groups, new BackgroundRunner(time), task -> time.schedule(task, 0), observer()),
                new DeliveryScheduler.Scope(this::catalogue, sinks::of, leads));
    }

    private static DeliveryObserver observer() {
        return new DeliveryObserver() {
            @Override
            public void begun(String table, ChangeConsumer consumer) {}

            @Override
            public void delivered(String table, ChangeConsumer consumer, List<Change> changes) {}

            @Override
            public void indexed(String table, String index, long units) {}

            @Override
            public void failed(String table, ChangeConsumer consumer) {}
        };
    }

    private SinkObserver sinkObserver() {
        return new SinkObserver() {
            @Override
            public void deadLettered(String table, String sink, int changes) {}

            @Override
            public void dropped(String table, String sink, int changes) {
                dropped += changes;
            }
        };
    }

    private Catalogue catalogue() {
        return groups.group(Replica.CATALOGUE).leader().catalogue();
    }

    Table table() {
        return catalogue().get("orders");
    }

    /** Declares the table with those sinks. */
    void declare(StreamSink... sinks) {
        LoggedGroup catalogue = groups.group(Replica.CATALOGUE);
        Command declare = new Command.DeclareTable(
                new TableDefinition(
                        "orders",
                        List.of(new AttributeDefinition("pk", KeyType.S), new AttributeDefinition("sk", KeyType.S)),
                        List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                        List.of(),
                        List.of(),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        new Options(false, null, null, List.of(), null, stream, null)),
                List.of(sinks),
                "resource",
                "an-id",
                time.nowMillis());
        if (!(catalogue.apply(catalogue.request(declare, time.nowMillis())) instanceof Reply.TableIs)) {
            throw new AssertionError("not declared");
        }
    }

    /** Puts or deletes an item immediately, since faults of client writes are not under test here. */
    void write() {
        String partition = "p" + random.nextInt(partitions);
        String sort = "s" + random.nextInt(3);
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        attributes.put("v", new AttributeValue.S("v" + random.nextInt(1_000)));
        if (random.nextDouble() < poison) {
            attributes.put("poison", new AttributeValue.Bool(true));
        }
        write(partition, sort, random.nextInt(4) == 0 ? null : attributes);
    }

    /** Puts an item with these attributes besides its key, or deletes it if they are null. */
    void write(String partition, String sort, Map<String, AttributeValue> attributesOrNull) {
        Table table = table();
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        item.put("pk", new AttributeValue.S(partition));
        item.put("sk", new AttributeValue.S(sort));
        KeyCodec.Key place = KeyCodec.of(table).encode(item);
        ItemWrite write = new ItemWrite(ItemKey.of(table.number(), place), null, ItemWrite.Returns.NOTHING, null);
        if (attributesOrNull == null) {
            items.remove(place.bytes());
            write(groups.groupOf(place.hash()), new Command.DeleteItem(write));
        } else {
            item.putAll(attributesOrNull);
            Bytes encoded = new Bytes(ItemCodec.encode(new Item(item)));
            items.put(place.bytes(), encoded);
            write(groups.groupOf(place.hash()), new Command.PutItem(write, encoded));
        }
    }

    private void write(int number, Command command) {
        LoggedGroup group = groups.group(number);
        if (group.apply(group.request(command, time.nowMillis())) instanceof Reply.Moved(int owner)) {
            write(owner, command);
        } else {
            note(number);
        }
    }

    /** Starts a split of a random group, if one is possible now. */
    void split() {
        groups.split(random.nextInt(groups.count()));
    }

    /** Records changes before they are trimmed. */
    private void note(int number) {
        Read read = new Read.GetChanges(table().number(), seen.getOrDefault(number, Position.START), 1_000, 1 << 20);
        ReadReply.ChangesAre page = (ReadReply.ChangesAre) groups.group(number).respond(read);
        page.changes().stream()
                .filter(change -> change.cause() != Change.Cause.BACKFILL)
                .forEach(change -> happened.add(new Happened(number, change)));
        seen.put(number, page.upTo());
    }

    /** Returns a sink's capture in a group, or null if the group does not know it yet. */
    Capture capture(int group, String sink) {
        ReadReply reply = groups.group(group).respond(new Read.GetCaptures(table().number()));
        return ((ReadReply.CapturesAre) reply).captures().find(captureOf(sink));
    }

    String captureOf(String sink) {
        return table().consumers().sinks().wanted().stream()
                .filter(known -> known.name().equals(sink))
                .map(ConsumerPropagationStep::captureOf)
                .findFirst()
                .orElseThrow();
    }

    void settle() {
        time.runUntil(() -> table().consumers().areSettled(), 100_000);
    }

    /** Injects or clears a random fault. */
    void disturb() {
        nodes.disturb();
    }

    void makeStormy() {
        groups.makeStormy();
    }

    /** Gives every group one leader and turns off all faults except poison events. */
    void heal() {
        faults.heal();
        receiver.failing = 0;
        functions.failing = 0;
        nodes.heal();
    }
}
