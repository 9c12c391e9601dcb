package dev.tepui.storage.simulation.indexes;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.maintenance.ChangeLogTrimmer;
import dev.tepui.storage.background.maintenance.ExpiryIndexer;
import dev.tepui.storage.background.maintenance.ExpirySweeper;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.catalogue.IndexCompletionStep;
import dev.tepui.storage.pool.catalogue.TableStepRunner;
import dev.tepui.storage.pool.catalogue.TimeToLivePropagationStep;
import dev.tepui.storage.pool.insights.KeyCounters;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.simulation.delivery.DeliveringNodes;
import dev.tepui.storage.simulation.delivery.FlakyGroups;
import dev.tepui.storage.simulation.delivery.LoggedGroup;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates a multi-group table and two delivering nodes, with fault injection. Leaders change, both nodes may briefly
 * consider themselves leader, and replicas lose unflushed data.
 */
final class IndexWorld {
    private static final int GROUPS = 4;

    final VirtualTime time = new VirtualTime();
    final Faults faults = new Faults();
    final FlakyGroups groups;
    private final RandomGenerator random;
    private final Path directory;
    private final DeliveringNodes nodes;
    private int delivered;
    private int failed;
    private int expired;

    /** {@code directory} holds snapshots and may be shared with other simulations. */
    IndexWorld(RandomGenerator random, Path directory) {
        this.random = random;
        this.directory = directory;
        groups = new FlakyGroups(GROUPS, time, random, faults);
        nodes = new DeliveringNodes(groups, random, this::node);
        new TableStepRunner(
                        List.of(
                                new ConsumerPropagationStep(groups),
                                new IndexCompletionStep(groups),
                                new TimeToLivePropagationStep(groups)),
                        this::catalogue,
                        () -> true,
                        time)
                .start();
        new ChangeLogTrimmer(
                        new ChangeLogTrimmer.Parts(groups, this::catalogue, group -> true, time),
                        new ChangeLogTrimmer.Retention(time::nowMillis, 1_000, 300))
                .start();
        new ExpiryIndexer(groups, this::catalogue, group -> true, new BackgroundRunner(time)).start();
        new ExpirySweeper(new ExpirySweeper.Parts(
                        groups,
                        this::catalogue,
                        group -> true,
                        () -> OptionalLong.of(time.nowMillis()),
                        new BackgroundRunner(time),
                        Long.MAX_VALUE,
                        (table, items) -> expired += items))
                .start();
    }

    private DeliveryScheduler node(IntPredicate leads) {
        DeliveryObserver observer = observer();
        return new DeliveryScheduler(
                new DeliveryScheduler.Parts(
                        groups, new BackgroundRunner(time), task -> time.schedule(task, 0), observer),
                new DeliveryScheduler.Scope(
                        this::catalogue,
                        table -> IndexConsumer.of(groups, observer, table, new KeyCounters(this::catalogue, () -> 0)),
                        leads));
    }

    private DeliveryObserver observer() {
        return new DeliveryObserver() {
            @Override
            public void begun(String table, ChangeConsumer consumer) {}

            @Override
            public void delivered(String table, ChangeConsumer consumer, List<Change> changes) {
                delivered += changes.size();
            }

            @Override
            public void indexed(String table, String index, long units) {}

            @Override
            public void failed(String table, ChangeConsumer consumer) {
                failed++;
            }
        };
    }

    private Catalogue catalogue() {
        return groups.group(Replica.CATALOGUE).leader().catalogue();
    }

    Table table() {
        return catalogue().get("orders");
    }

    int delivered() {
        return delivered;
    }

    int failed() {
        return failed;
    }

    int expired() {
        return expired;
    }

    /** The TTL attribute is {@code expires}. */
    void createTable(List<IndexDefinition> indexes) {
        inCatalogue(new Command.DeclareTable(
                new TableDefinition(
                        "orders",
                        texts("pk", "sk", "a", "b", "c"),
                        List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                        List.of(),
                        ofKind(GlobalIndex.class, indexes),
                        BillingMode.PAY_PER_REQUEST,
                        null,
                        new Options(
                                false,
                                null,
                                null,
                                List.of(),
                                null,
                                null,
                                new TimeToLiveSpecification("expires", true),
                                null,
                                null,
                                null,
                                ofKind(VectorIndex.class, indexes),
                                null)),
                null,
                "an-id",
                time.nowMillis()));
    }

    private static List<AttributeDefinition> texts(String... names) {
        return Stream.of(names)
                .map(name -> new AttributeDefinition(name, KeyType.S))
                .toList();
    }

    private static <T> List<T> ofKind(Class<T> kind, List<IndexDefinition> indexes) {
        return indexes.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns whether the change was accepted; it is rejected while the indexes are changing. */
    boolean create(IndexDefinition index) {
        return change(new IndexChange.Create(index));
    }

    /** Returns whether the change was accepted. */
    boolean delete(IndexDefinition index) {
        return change(
                index instanceof VectorIndex
                        ? new IndexChange.DeleteVectors(index.name())
                        : new IndexChange.Delete(index.name()));
    }

    private boolean change(IndexChange change) {
        TableChange wanted = TableChange.builder()
                .indexes(List.of(change))
                .attributes(texts("a", "b", "c"))
                .build();
        return inCatalogue(new Command.ChangeTable("orders", wanted, time.nowMillis())) instanceof Reply.TableIs;
    }

    private Reply inCatalogue(Command command) {
        LoggedGroup catalogue = groups.group(Replica.CATALOGUE);
        return catalogue.apply(catalogue.request(command, time.nowMillis()));
    }

    /** Applies a client write immediately, since faults of client writes are not under test here. */
    void write(Map<String, AttributeValue> key, Map<String, AttributeValue> itemOrNull) {
        Table table = table();
        KeyCodec.Key place = KeyCodec.of(table).encode(key);
        ItemWrite write = new ItemWrite(ItemKey.of(table.number(), place), null, ItemWrite.Returns.NOTHING, null);
        Command command = itemOrNull == null
                ? new Command.DeleteItem(write)
                : new Command.PutItem(write, new Bytes(ItemCodec.encode(new Item(itemOrNull))));
        LoggedGroup group = groups.group(groups.groupOf(place.hash()));
        Reply reply = group.apply(group.request(command, time.nowMillis()));
        if (reply instanceof Reply.Moved(int owner)) {
            LoggedGroup other = groups.group(owner);
            other.apply(other.request(command, time.nowMillis()));
        }
    }

    /** Returns whether a split was started. */
    boolean split() {
        return groups.split(random.nextInt(groups.count()));
    }

    /** One of few keys, so that items change often. */
    Map<String, AttributeValue> randomKey() {
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        key.put("pk", new AttributeValue.S("p" + random.nextInt(12)));
        key.put("sk", new AttributeValue.S("s" + random.nextInt(3)));
        return key;
    }

    /**
     * The item has the index key attributes, lacks them, or has them with a type that no index accepts. Some items
     * expire soon.
     */
    Map<String, AttributeValue> randomItem(Map<String, AttributeValue> key) {
        Map<String, AttributeValue> item = new LinkedHashMap<>(key);
        for (String name : List.of("a", "b", "c", "x", "y")) {
            switch (random.nextInt(5)) {
                case 0 -> {
                    // The attribute is absent.
                }
                case 1 -> item.put(name, new AttributeValue.Bool(true));
                default -> item.put(name, new AttributeValue.S("v" + random.nextInt(4)));
            }
        }
        if (random.nextInt(4) != 0) {
            item.put("v", VectorSearch.randomVector(random));
        }
        if (random.nextInt(8) == 0) {
            long seconds = time.nowMillis() / 1_000 + random.nextInt(5);
            item.put("expires", new AttributeValue.N(BigDecimal.valueOf(seconds)));
        }
        return item;
    }

    /** Injects or clears a random fault, or makes replicas free their vector memory and reload the vectors. */
    void disturb() {
        LoggedGroup group = groups.group(random.nextInt(groups.count()));
        switch (random.nextInt(6)) {
            case 0 -> group.sendSnapshot(directory);
            case 1 -> group.replicas().forEach(replica -> replica.vectors().reconcile(List.of()));
            default -> nodes.disturb();
        }
    }

    /** Returns the first or the second replica of every group, after catching both up. */
    List<GroupStateMachine> replicas(int which) {
        return IntStream.range(0, groups.count())
                .mapToObj(groups::group)
                .peek(LoggedGroup::catchUp)
                .map(group -> group.replicas().get(which))
                .toList();
    }

    /** Gives every group one leader and turns all faults off. */
    void heal() {
        faults.heal();
        nodes.heal();
    }
}
