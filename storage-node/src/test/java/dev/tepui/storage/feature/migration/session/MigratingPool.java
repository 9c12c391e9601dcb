package dev.tepui.storage.feature.migration.session;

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
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.TableRemovalStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.control.catalogue.TableStepRunner;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.Faults;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.simulation.delivery.FlakyGroups;
import dev.tepui.storage.simulation.delivery.LoggedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A simulated pool with the table {@code orders}, the steps of the catalogue's leader, and injectable faults. */
final class MigratingPool {

    static final long NOW_MILLIS = 1_764_000_000_000L;

    static final TableDefinition ORDERS = new TableDefinition(
            "orders",
            List.of(
                    new AttributeDefinition("pk", KeyType.S),
                    new AttributeDefinition("sk", KeyType.S),
                    new AttributeDefinition("v", KeyType.S)),
            List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
            List.of(new LocalIndex("byValue", "v", new Projection(ProjectionType.ALL, List.of()))),
            List.of(),
            BillingMode.PAY_PER_REQUEST,
            null,
            Options.NONE);

    private static final int EVENTS_MAX = 100_000;

    final VirtualTime time = new VirtualTime();
    final FlakyGroups groups;
    final Tables tables;
    final Migrations migrations;

    /** Whether the catalogue's leader takes its steps. */
    boolean takesSteps = true;

    MigratingPool(RandomGenerator random) {
        groups = new FlakyGroups(2, time, random, new Faults());
        tables = new ReplicatedTables(
                groups,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(this::catalogue, () -> 0),
                time,
                new ReplicatedTables.Identity(
                        () -> new UUID(1, random.nextLong()), FakePoolTime.of(() -> NOW_MILLIS), () -> "pool", "eu"));
        migrations = new Migrations(groups, tables);
        List<TableStep> steps = List.of(
                new TableRemovalStep(groups, this::catalogue, null),
                new ConsumerPropagationStep(groups, () -> false),
                new MigrationStep(groups));
        new TableStepRunner(steps, this::catalogue, () -> takesSteps, time).start();
    }

    static MigrationChange migration(Primary primary, boolean reverseReplication) {
        MigrationSpec.Source source = new MigrationSpec.Source("source", "eu-west-1", null, null, null);
        return new MigrationChange(
                new MigrationSpec(source, MigrationSpec.Copy.DEFAULT, null, reverseReplication, primary, 0));
    }

    static Item item(String key, String value) {
        return new Item(Map.of(
                "pk", new AttributeValue.S(key), "sk", new AttributeValue.S("s"), "v", new AttributeValue.S(value)));
    }

    Catalogue catalogue() {
        return groups.group(Replica.CATALOGUE).leader().catalogue();
    }

    Table table() {
        return catalogue().get("orders");
    }

    /** Applies a command immediately and without faults. */
    Reply apply(int group, Command command) {
        LoggedGroup target = groups.group(group);
        Reply reply = target.apply(target.request(command, NOW_MILLIS));
        return reply instanceof Reply.Moved(int owner) && command instanceof Command.OfItem
                ? apply(owner, command)
                : reply;
    }

    /** Runs the simulation until the stage completes, and throws its failure unwrapped. */
    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        time.runUntil(future::isDone, EVENTS_MAX);
        if (future.isCompletedExceptionally()) {
            throw (RuntimeException) future.exceptionNow();
        }
        return future.join();
    }

    /** Declares the table, and lets the leader finish its steps. */
    Reply declare(MigrationChange changeOrNull) {
        Reply reply = await(tables.migratedAs(changeOrNull).declare(ORDERS, "resource"));
        settle();
        return reply;
    }

    void settle() {
        time.pass(2_000);
    }

    /** Declares a migration and claims it. */
    MigrationSession start(Primary primary, boolean reverseReplication) {
        declare(migration(primary, reverseReplication));
        return claim();
    }

    MigrationSession claim() {
        return await(migrations.claim(table()));
    }

    int write(MigrationSession session, MigrationWrite... writes) {
        return await(session.write(List.of(writes)));
    }

    /** A client's put, as a member with any version of the catalogue would propose it. */
    Command.PutItem putCommand(String key, String value) {
        Item item = item(key, value);
        ItemKey stored = ItemKey.of(table().number(), KeyCodec.of(table()).encode(item.attributes()));
        ItemWrite write =
                new ItemWrite(stored, null, ItemWrite.Returns.NOTHING, LocalIndexes.of(table(), Long.MAX_VALUE));
        return new Command.PutItem(write, new Bytes(ItemCodec.encode(item)));
    }

    int groupOf(String key) {
        return groups.groupOf(putCommand(key, "v").write().key().hash());
    }

    Reply put(String key, String value) {
        return apply(groupOf(key), putCommand(key, value));
    }

    /** The values by key, read from the groups directly. */
    Map<String, String> items() {
        return items(table().number());
    }

    /** Like {@link #items()}, for a table or local index of that number. */
    Map<String, String> items(int number) {
        Map<String, String> all = new TreeMap<>();
        for (int group = 0; group < groups.count(); group++) {
            KeyCodec.Range range = KeyCodec.hashes(
                    groups.layout().firstHash(group), groups.layout().lastHash(group));
            Read read = new Read.GetRange(number, range.from(), range.to(), Read.Direction.FORWARD, 10_000, 1 << 30);
            for (Bytes encoded : ((ReadReply.Page) groups.group(group).respond(read)).items()) {
                all.put(text(encoded, "pk"), text(encoded, "v"));
            }
        }
        return all;
    }

    private static String text(Bytes item, String attribute) {
        return ((AttributeValue.S) ItemCodec.attribute(item.array(), attribute)).value();
    }

    /** Whether any group stores something under a table number. */
    boolean stores(int number) {
        Read read = new Read.GetInventory();
        return IntStream.range(0, groups.count())
                .anyMatch(group -> ((ReadReply.InventoryIs) groups.group(group).respond(read))
                        .stored()
                        .contains(number));
    }

    /** The undelivered changes of a capture in all groups; none where it is absent or closed. */
    List<Change> pending(String capture) {
        List<Change> pending = new ArrayList<>();
        for (int group = 0; group < groups.count(); group++) {
            Read read = new Read.GetChanges(table().number(), Position.START, 10_000, 1 << 30);
            ReadReply.ChangesAre page =
                    (ReadReply.ChangesAre) groups.group(group).respond(read);
            Capture found = page.captures().find(capture);
            page.changes().stream()
                    .filter(change -> found != null
                            && found.isDelivered()
                            && change.position().isAfter(found.progress().passed()))
                    .forEach(pending::add);
        }
        return pending;
    }

    /** Records that reverse replication has delivered everything so far. */
    void deliverReverse() {
        for (int group = 0; group < groups.count(); group++) {
            Position end = Position.endOf(groups.appliedIndex(group));
            apply(
                    group,
                    new Command.PassChanges(
                            table().number(), table().migration().reverseCapture(), end));
        }
    }
}
