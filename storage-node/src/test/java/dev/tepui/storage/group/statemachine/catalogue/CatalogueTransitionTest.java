package dev.tepui.storage.group.statemachine.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.table.CapacityHistory;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class CatalogueTransitionTest {
    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, store));

    @Test
    void shouldCreateATable() {
        Table table = declare("orders", "resource", "id");
        assertThat(table)
                .isEqualTo(new Table(
                        1, "id", Machines.definition("orders", false), Table.Status.ACTIVE, "resource", 1000));
        assertThat(group.machine.catalogue().get("orders")).isEqualTo(table);
        assertThat(group.machine.catalogue().version()).isEqualTo(1);
    }

    /**
     * Regression: a node that waited for a log index and then did not find the table returned "Requested resource not
     * found".
     */
    @Test
    void shouldPublishATableBeforeTheLogIndexThatCreatedIt() {
        List<Long> indexWhenPublished = new ArrayList<>();
        group.machine.listen(
                catalogue -> indexWhenPublished.add(group.machine.applied().index()));

        declare("orders", "resource", "id");

        assertThat(indexWhenPublished).containsExactly(0L, 0L);
        assertThat(group.machine.applied().index()).isPositive();
    }

    @Test
    void shouldRejectANameThatAnotherResourceOwns() {
        declare("orders", "resource", "id");
        assertThat(group.apply(new Command.DeclareTable(Machines.definition("orders", false), null, "other", "id2", 1)))
                .isEqualTo(new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table already exists: orders"));
        assertThat(group.apply(new Command.DeclareTable(Machines.definition("orders", false), null, null, "id3", 1)))
                .isEqualTo(new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table already exists: orders"));
    }

    /** The resource that owned a retained table no longer exists. */
    @Test
    void shouldLetAResourceAdoptATableByItsId() {
        Table before = declare("orders", "resource", "id");

        Reply taken =
                group.apply(new Command.DeclareTable(Machines.definition("orders", true), null, "other", "id", 2000));

        Table after = ((Reply.TableIs) taken).table();
        assertThat(after.resource()).isEqualTo("other");
        assertThat(after.definition()).isEqualTo(Machines.definition("orders", true));
        assertThat(after.number()).as("with its items").isEqualTo(before.number());
        assertThat(after.createdAtMillis()).isEqualTo(1000);
        assertThat(group.machine.catalogue().get("orders")).isEqualTo(after);
        assertThat(group.apply(new Command.BeginDeleteTable("orders", "resource")))
                .as("the resource that owned it")
                .isInstanceOf(Reply.Rejected.class);
    }

    @Test
    void shouldRejectASecondCreateTableWithoutResource() {
        declare("orders", null, "id");
        assertThat(group.apply(new Command.DeclareTable(Machines.definition("orders", false), null, null, "id2", 1)))
                .isEqualTo(new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table already exists: orders"));
        assertThat(declare("orders", null, "id").number())
                .as("the same table again")
                .isEqualTo(1);
    }

    @Test
    void shouldChangeOptionsOfTheSameResource() {
        Table created = declare("orders", "resource", "id");
        Reply reply = group.apply(
                new Command.DeclareTable(Machines.definition("orders", true), null, "resource", "later", 2000));
        assertThat(reply)
                .isEqualTo(new Reply.TableIs(new Table(
                        created.number(),
                        "id",
                        Machines.definition("orders", true),
                        Table.Status.ACTIVE,
                        "resource",
                        1000)));
        assertThat(group.machine.catalogue().version()).isEqualTo(2);
    }

    @Test
    void shouldChangeNothingWhenAllIsAsDeclared() {
        declare("orders", "resource", "id");
        declare("orders", "resource", "other id");
        assertThat(group.machine.catalogue().version()).isEqualTo(1);
    }

    @Test
    void shouldRejectAChangedKeySchema() {
        declare("orders", "resource", "id");
        TableDefinition wanted = Machines.definition("orders", false);
        TableDefinition otherSchema = new TableDefinition(
                "orders",
                wanted.attributes(),
                List.of(new KeyElement("pk", Role.HASH)),
                List.of(),
                List.of(),
                wanted.billingMode(),
                null,
                wanted.options());
        TableDefinition otherType = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("pk", KeyType.B), new AttributeDefinition("sk", KeyType.N)),
                wanted.keySchema(),
                List.of(),
                List.of(),
                wanted.billingMode(),
                null,
                wanted.options());
        for (TableDefinition other : List.of(otherSchema, otherType)) {
            Reply reply = group.apply(new Command.DeclareTable(other, null, "resource", "id", 1));
            assertThat(((Reply.Rejected) reply).kind()).isEqualTo(Kind.VALIDATION);
        }
    }

    @Test
    void shouldRejectChangedLocalIndexes() {
        declare("orders", "resource", "id");
        TableDefinition indexed =
                indexed(false, new LocalIndex("idx", "sk", new Projection(ProjectionType.ALL, List.of())));

        Reply reply = group.apply(new Command.DeclareTable(indexed, null, "resource", "id", 1));

        assertThat(reply)
                .isEqualTo(new Reply.Rejected(
                        Kind.VALIDATION,
                        "One or more parameter values were invalid: The local secondary indexes of a table cannot be"
                                + " changed: orders"));
    }

    @Test
    void shouldNumberIndexesConsecutivelyAfterTheirTable() {
        LocalIndex index = new LocalIndex("idx", "sk", new Projection(ProjectionType.ALL, List.of()));
        group.apply(new Command.DeclareTable(indexed(false, index, index), null, "resource", "id", 1));

        assertThat(declare("carts", "resource", "id2").number()).isEqualTo(4);
    }

    @Test
    void shouldChangeATableInUse() {
        Table created = declare("orders", "resource", "id");
        TableChange change = TableChange.ofTags(List.of(new Tag("team", "shop")), List.of());

        Reply reply = group.apply(new Command.ChangeTable("orders", change, 2000));

        Table changed = created.with(change.applyTo(created.definition()), 2000, 2);
        assertThat(reply).isEqualTo(new Reply.TableIs(changed));
        assertThat(group.machine.catalogue().get("orders")).isEqualTo(changed);
        assertThat(group.apply(new Command.ChangeTable("orders", change, 3000))).isEqualTo(reply);
        assertThat(group.machine.catalogue().version()).isEqualTo(2);
    }

    /** Two concurrent changes based on the same old table must not undo each other. */
    @Test
    void shouldMergeChanges() {
        declare("orders", "resource", "id");
        for (String key : List.of("a", "b")) {
            TableChange change = TableChange.ofTags(List.of(new Tag(key, "")), List.of());
            group.apply(new Command.ChangeTable("orders", change, 2000));
        }

        assertThat(group.machine
                        .catalogue()
                        .get("orders")
                        .definition()
                        .options()
                        .tags())
                .containsExactly(new Tag("a", ""), new Tag("b", ""));
    }

    @Test
    void shouldRememberWhenTheCapacityChanged() {
        declare("orders", "resource", "id");
        group.apply(new Command.ChangeTable("orders", capacity(BillingMode.PROVISIONED, 5), 2000));
        group.apply(new Command.ChangeTable("orders", capacity(null, 4), 3000));

        assertThat(group.machine.catalogue().get("orders").history())
                .isEqualTo(new CapacityHistory(1000, 2000, 3000, 1));
    }

    @Test
    void shouldRejectInvalidChangesAndMissingOrDeletingTables() {
        TableChange change = capacity(null, 5);
        assertThat(group.apply(new Command.ChangeTable("orders", change, 1)))
                .isEqualTo(new Reply.Rejected(Kind.NOT_FOUND, "Requested resource not found: Table: orders not found"));
        declare("orders", "resource", "id");
        assertThat(group.apply(new Command.ChangeTable("orders", change, 1)))
                .isEqualTo(new Reply.Rejected(Kind.VALIDATION, TableChange.THROUGHPUT_NOT_ALLOWED));
        group.apply(new Command.BeginDeleteTable("orders", "resource"));
        assertThat(group.apply(new Command.ChangeTable("orders", change, 1)))
                .isEqualTo(new Reply.Rejected(
                        Kind.RESOURCE_IN_USE,
                        "Attempt to change a resource which is still in use: Table is being deleted: orders"));
    }

    @Test
    void shouldKeepTheRequestedWarmThroughput() {
        declare("orders", "resource", "id");
        TableDefinition plain = Machines.definition("orders", false);
        TableDefinition warm = warmed(plain, 15_000);
        group.apply(new Command.DeclareTable(warm, null, "resource", "id", 1));

        group.apply(new Command.DeclareTable(Machines.definition("orders", true), null, "resource", "id", 1));
        Table table = group.machine.catalogue().get("orders");
        assertThat(table.definition().options().simple().deletionProtection()).isTrue();
        assertThat(table.definition().options().warmThroughput()).isEqualTo(new Throughput(15_000, 0));

        Reply reply = group.apply(new Command.DeclareTable(warmed(plain, 14_000), null, "resource", "id", 1));
        assertThat(((Reply.Rejected) reply).message()).endsWith("decreasing WarmThroughput is not supported");
    }

    /** Two nodes have each validated that an index can be created. Only one may succeed. */
    @Test
    void shouldCreateOneIndexAtATime() {
        declare("orders", "resource", "id");

        Reply first = group.apply(new Command.ChangeTable("orders", creation("one"), 2000));
        Reply second = group.apply(new Command.ChangeTable("orders", creation("two"), 2000));
        Reply again = group.apply(new Command.ChangeTable("orders", creation("one"), 2000));

        Table table = ((Reply.TableIs) first).table();
        assertThat(table.definition().globalIndexes())
                .extracting(GlobalIndex::name)
                .containsExactly("one");
        assertThat(second)
                .isEqualTo(new Reply.Rejected(
                        Kind.LIMIT_EXCEEDED,
                        "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per"
                                + " table"));
        assertThat(again)
                .isEqualTo(new Reply.Rejected(
                        Kind.RESOURCE_IN_USE,
                        "Attempt to change a resource which is still in use: Index is being created: one"));
        assertThat(group.machine.catalogue().get("orders")).isEqualTo(table);
    }

    private static TableChange creation(String index) {
        TableDefinition plain = Machines.definition("orders", false);
        GlobalIndex wanted = new GlobalIndex(
                index, plain.keySchema(), new Projection(ProjectionType.ALL, List.of()), null, null, null);
        return TableChange.builder()
                .indexes(List.of(new TableChange.IndexChange.Create(wanted)))
                .build();
    }

    private static TableDefinition warmed(TableDefinition definition, long reads) {
        return TableChange.builder()
                .warmThroughput(new Throughput(reads, 0))
                .build()
                .applyTo(definition);
    }

    /** A manifest may reorder indexes and their projected attributes. The index numbers must not change. */
    @Test
    void shouldKeepTheIndexOrderWhenADeclarationReordersThem() {
        LocalIndex first = new LocalIndex("a", "sk", new Projection(ProjectionType.INCLUDE, List.of("x", "y")));
        LocalIndex second = new LocalIndex("b", "sk", new Projection(ProjectionType.ALL, List.of()));
        LocalIndex firstAgain = new LocalIndex("a", "sk", new Projection(ProjectionType.INCLUDE, List.of("y", "x")));
        group.apply(new Command.DeclareTable(indexed(false, first, second), null, "resource", "id", 1));

        Reply reply =
                group.apply(new Command.DeclareTable(indexed(true, second, firstAgain), null, "resource", "id", 2));

        TableDefinition changed = ((Reply.TableIs) reply).table().definition();
        assertThat(changed).isEqualTo(indexed(true, first, second));
    }

    private static TableDefinition indexed(boolean isProtected, LocalIndex... indexes) {
        TableDefinition plain = Machines.definition("orders", isProtected);
        return new TableDefinition(
                "orders",
                plain.attributes(),
                plain.keySchema(),
                List.of(indexes),
                List.of(),
                plain.billingMode(),
                null,
                plain.options());
    }

    private static TableChange capacity(BillingMode mode, long units) {
        return TableChange.builder()
                .billingMode(mode)
                .provisionedThroughput(new Throughput(units, 1))
                .build();
    }

    @Test
    void shouldDeleteInTwoStepsAndNeverUseANumberAgain() {
        Table table = declare("orders", "resource", "id");
        Table deleting = ((Reply.TableIs) group.apply(new Command.BeginDeleteTable("orders", "resource"))).table();
        assertThat(deleting.status()).isEqualTo(Table.Status.DELETING);
        assertThat(group.apply(new Command.BeginDeleteTable("orders", null))).isEqualTo(new Reply.TableIs(deleting));
        assertThat(group.apply(
                        new Command.DeclareTable(Machines.definition("orders", false), null, "resource", "id", 1)))
                .isEqualTo(new Reply.Rejected(
                        Kind.RESOURCE_IN_USE,
                        "Attempt to change a resource which is still in use: Table is being deleted: orders"));
        assertThat(group.apply(new Command.RemoveTable(table.number()))).isEqualTo(new Reply.Done());
        assertThat(group.machine.catalogue().tables()).isEmpty();
        assertThat(((Reply.Rejected) group.apply(new Command.RemoveTable(table.number()))).kind())
                .isEqualTo(Kind.NOT_FOUND);
        assertThat(declare("orders", "resource", "new").number()).isEqualTo(2);
    }

    @Test
    void shouldNotRemoveATableThatIsInUse() {
        Table table = declare("orders", "resource", "id");
        assertThat(((Reply.Rejected) group.apply(new Command.RemoveTable(table.number()))).kind())
                .isEqualTo(Kind.RESOURCE_IN_USE);
        assertThat(group.machine.catalogue().get("orders")).isEqualTo(table);
    }

    @Test
    void shouldProtectFromDeletion() {
        group.apply(new Command.DeclareTable(Machines.definition("orders", true), null, "resource", "id", 1));
        assertThat(group.apply(new Command.BeginDeleteTable("orders", "resource")))
                .isEqualTo(new Reply.Rejected(
                        Kind.VALIDATION,
                        "Resource cannot be deleted as it is currently protected against deletion."
                                + " Disable deletion protection first."));
    }

    @Test
    void shouldNotFindATableOfAnotherResource() {
        declare("orders", "resource", "id");
        Reply notFound = new Reply.Rejected(Kind.NOT_FOUND, "Requested resource not found: Table: orders not found");
        assertThat(group.apply(new Command.BeginDeleteTable("orders", "other"))).isEqualTo(notFound);
        assertThat(((Reply.Rejected) group.apply(new Command.BeginDeleteTable("none", null))).message())
                .isEqualTo("Requested resource not found: Table: none not found");
    }

    @Test
    void shouldReturnTheSameReplyToARetry() {
        Request request = new Request(
                UUID.randomUUID(),
                0,
                1,
                null,
                new Command.DeclareTable(Machines.definition("orders", false), null, null, "id", 1));
        Reply first = group.apply(request);
        group.apply(new Command.BeginDeleteTable("orders", null));
        assertThat(group.apply(request)).isEqualTo(first);
        assertThat(group.machine.catalogue().get("orders").status()).isEqualTo(Table.Status.DELETING);
    }

    @Test
    void shouldRejectItemsHereAndTablesInADataGroup() {
        assertThat(group.apply(Machines.put(Machines.key(1, 0, 1), Machines.item(1))))
                .isInstanceOf(Reply.Rejected.class);
        assertThat(group.apply(new Command.DropTable(1, 1))).isInstanceOf(Reply.Rejected.class);
        Machines data = new Machines(new GroupStateMachine(new Shard(0, 0, 0xFFFF), new MemoryStore()));
        assertThat(data.apply(new Command.RemoveTable(1))).isInstanceOf(Reply.Rejected.class);
    }

    @Test
    void shouldNotifyListenersOfEveryChange() {
        List<Long> versions = new ArrayList<>();
        group.machine.listen(catalogue -> versions.add(catalogue.version()));
        declare("orders", "resource", "id");
        declare("orders", "resource", "id");
        declare("carts", "resource", "id");
        assertThat(versions).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldKeepTheCatalogueOverRestartAndSnapshot(@TempDir Path directory) {
        for (String name : List.of("orders", "carts", "é漢")) {
            declare(name, "resource", "id-" + name);
        }
        Catalogue before = group.machine.catalogue();
        assertThat(new GroupStateMachine(Shard.CATALOGUE, store).catalogue()).isEqualTo(before);

        WholeExport.write(group.machine, directory);
        Machines other = new Machines(new GroupStateMachine(Shard.CATALOGUE, new MemoryStore()));
        List<Catalogue> heard = new ArrayList<>();
        other.machine.listen(heard::add);
        other.apply(new Command.DeclareTable(Machines.definition("stale", false), null, null, "id", 1));
        other.machine.importFrom(directory);
        assertThat(other.machine.catalogue()).isEqualTo(before);
        assertThat(heard.get(heard.size() - 1)).isEqualTo(before);
    }

    private Table declare(String name, String resource, String id) {
        Reply reply = group.apply(new Command.DeclareTable(Machines.definition(name, false), null, resource, id, 1000));
        return ((Reply.TableIs) reply).table();
    }
}
