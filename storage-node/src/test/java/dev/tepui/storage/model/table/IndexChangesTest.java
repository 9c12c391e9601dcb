package dev.tepui.storage.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how UpdateTable validates index changes in every table state. */
class IndexChangesTest {
    private static final Projection ALL = new Projection(ProjectionType.ALL, List.of());
    private static final Throughput UNITS = new Throughput(5, 6);
    private static final ChangeRejection TOO_MANY_AT_A_TIME =
            ChangeRejection.limit("Only 1 online index can be created or deleted simultaneously per table");

    @Test
    void shouldCreateChangeAndDeleteAnIndex() {
        Table table = table(index("old", Status.ACTIVE));

        assertThat(rejection(table, create("new", "x"))).isNull();
        assertThat(rejection(table, new IndexChange.Delete("old"))).isNull();
        assertThat(rejection(table, new IndexChange.Update("old", null, new Throughput(7, 0), null)))
                .isNull();
        assertThat(rejection(
                        table, create("new", "x"), new IndexChange.Update("old", null, new Throughput(7, 0), null)))
                .isNull();
    }

    @Test
    void shouldCreateOrDeleteOneAtATime() {
        Table table = table(index("one", Status.ACTIVE), index("two", Status.ACTIVE));

        assertThat(rejection(table, new IndexChange.Delete("one"), new IndexChange.Delete("two")))
                .isEqualTo(TOO_MANY_AT_A_TIME);
        assertThat(rejection(table, new IndexChange.Delete("one"), create("new", "x")))
                .isEqualTo(TOO_MANY_AT_A_TIME);
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATING", "BACKFILLING", "DELETING", "DROPPING"})
    void shouldRejectCreateOrDeleteWhileAnotherIsInProgress(Status status) {
        Table table = table(index("one", Status.ACTIVE), index("two", status));

        assertThat(rejection(table, new IndexChange.Delete("one"))).isEqualTo(TOO_MANY_AT_A_TIME);
        assertThat(rejection(table, create("new", "x"))).isEqualTo(TOO_MANY_AT_A_TIME);
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATING", "BACKFILLING", "DELETING", "DROPPING"})
    void shouldRejectChangesToAnIndexInTransition(Status status) {
        boolean wanted = status == Status.CREATING || status == Status.BACKFILLING;
        Table table = table(index("one", status));
        ChangeRejection busy = ChangeRejection.inUse("Index is being " + (wanted ? "created" : "deleted") + ": one");

        assertThat(rejection(table, create("one", "x"))).isEqualTo(busy);
        assertThat(rejection(table, new IndexChange.Update("one", null, new Throughput(7, 0), null)))
                .isEqualTo(busy);
        assertThat(rejection(table, new IndexChange.Delete("one")))
                .isEqualTo(status == Status.BACKFILLING ? null : busy);
    }

    @Test
    void shouldCheckIndexNamesAgainstExistingIndexes() {
        Table table = table(index("one", Status.ACTIVE));
        ChangeRejection exists = ChangeRejection.validation("Attempting to create an index which already exists");
        ChangeRejection unknown = new ChangeRejection(ChangeRejection.Kind.NOT_FOUND, "Requested resource not found");

        assertThat(rejection(table, create("one", "x"))).isEqualTo(exists);
        assertThat(rejection(table, create("local", "x"))).isEqualTo(exists);
        assertThat(rejection(table, new IndexChange.Delete("none"))).isEqualTo(unknown);
        assertThat(rejection(table, new IndexChange.Update("none", null, new Throughput(7, 0), null)))
                .isEqualTo(unknown);
        assertThat(rejection(table, new IndexChange.Delete("local")))
                .isEqualTo(
                        ChangeRejection.validation("Cannot delete an index that is not a GlobalSecondaryIndex: local"));
    }

    @Test
    void shouldHaveTwentyIndexesAtMost() {
        TableIndex[] nineteen = IntStream.range(0, 19)
                .mapToObj(i -> index("i" + i, Status.ACTIVE))
                .toArray(TableIndex[]::new);
        TableIndex[] twenty = IntStream.range(0, 20)
                .mapToObj(i -> index("i" + i, Status.ACTIVE))
                .toArray(TableIndex[]::new);

        assertThat(rejection(table(nineteen), create("new", "x"))).isNull();
        assertThat(rejection(table(twenty), create("new", "x")))
                .isEqualTo(ChangeRejection.limit("Number of global secondary indexes exceeds per-table limit of 20"));
    }

    @Test
    void shouldProjectAHundredAttributesAtMostOverAllIndexes() {
        Projection some = new Projection(
                ProjectionType.INCLUDE,
                IntStream.range(0, 60).mapToObj(i -> "a" + i).toList());
        GlobalIndex projecting = new GlobalIndex("new", key("x"), some, null, null, null);
        Table table = table(new TableIndex(new GlobalIndex("old", key("x"), some, null, null, null), 9, Status.ACTIVE));

        assertThat(rejection(table(), new IndexChange.Create(projecting))).isNull();
        assertThat(rejection(table, new IndexChange.Create(projecting)))
                .isEqualTo(ChangeRejection.validation(TableDefinition.TOO_MANY_PROJECTED));
    }

    @Test
    void shouldNotGiveAnAttributeAnotherType() {
        TableChange change = change(
                null,
                null,
                List.of(create("new", "y")),
                List.of(new AttributeDefinition("y", KeyType.S), new AttributeDefinition("id", KeyType.N)));

        assertThat(change.rejection(table()))
                .isEqualTo(ChangeRejection.validation(
                        "invalid attribute, SchemaElement redefined should be of same type as previously defined"));
    }

    /** Clients may send a conflicting type; it is dropped before the change is applied. */
    @Test
    void shouldIgnoreConflictingTypesOfExistingAttributes() {
        AttributeDefinition added = new AttributeDefinition("y", KeyType.S);
        AttributeDefinition same = new AttributeDefinition("at", KeyType.S);
        AttributeDefinition other = new AttributeDefinition("id", KeyType.N);
        TableChange change = change(null, null, List.of(create("new", "y")), List.of(added, same, other));

        TableChange possible = change.keepingTypesOf(table().definition());

        assertThat(possible.attributes()).containsExactly(added, same);
        assertThat(possible.rejection(table())).isNull();
    }

    @Test
    void shouldNameEveryIndexWithoutThroughput() {
        Table onDemand = table(index("one", Status.ACTIVE), index("two", Status.ACTIVE));

        assertThat(change(BillingMode.PROVISIONED, UNITS, List.of(), List.of()).rejection(onDemand))
                .isEqualTo(ChangeRejection.validation(TableChange.indexWithoutThroughput("one,two")));
    }

    @Test
    void shouldRequireThroughputThatMatchesTheBillingMode() {
        Table onDemand = table(index("one", Status.ACTIVE));
        Table provisioned = provisioned(onDemand);
        IndexChange units = new IndexChange.Update("one", new Throughput(7, 7), null, null);
        IndexChange maxima = new IndexChange.Update("one", null, new Throughput(7, 7), null);

        assertThat(rejection(onDemand, units))
                .isEqualTo(ChangeRejection.validation(TableChange.indexNotProvisioned("one")));
        assertThat(rejection(onDemand, new IndexChange.Update("one", null, null, null)))
                .isEqualTo(ChangeRejection.validation(TableChange.indexWithoutThroughput("one")));
        assertThat(rejection(provisioned, units)).isNull();
        assertThat(rejection(provisioned, maxima))
                .isEqualTo(ChangeRejection.validation(TableChange.notOnDemand(new Throughput(7, 7), "one")));
        assertThat(rejection(provisioned, create("new", "x")))
                .isEqualTo(ChangeRejection.validation(TableChange.indexWithoutThroughput("new")));
        assertThat(change(BillingMode.PROVISIONED, UNITS, List.of(), List.of()).rejection(onDemand))
                .isEqualTo(ChangeRejection.validation(TableChange.indexWithoutThroughput("one")));
        assertThat(change(BillingMode.PROVISIONED, UNITS, List.of(units), List.of())
                        .rejection(onDemand))
                .isNull();
        assertThat(change(BillingMode.PAY_PER_REQUEST, null, List.of(), List.of())
                        .rejection(provisioned))
                .isNull();
    }

    @Test
    void shouldRejectUnchangedThroughputAndLowerWarmThroughput() {
        Table provisioned = provisioned(table(index("one", Status.ACTIVE)));

        assertThat(rejection(provisioned, new IndexChange.Update("one", UNITS, null, null)))
                .isEqualTo(ChangeRejection.validation(
                        "The provisioned throughput for the index one will not change. The requested value equals the"
                                + " current value. Current ReadCapacityUnits provisioned for the index: 5. Requested"
                                + " ReadCapacityUnits: 5. Current WriteCapacityUnits provisioned for the index: 6."
                                + " Requested WriteCapacityUnits: 6. Refer to the Amazon DynamoDB Developer Guide for"
                                + " current limits and how to request higher limits."));
        assertThat(rejection(provisioned, new IndexChange.Update("one", null, null, new Throughput(4, 0)))
                        .message())
                .contains("Requested ReadUnitsPerSecond for WarmThroughput for index one is lower than current");
        assertThat(rejection(provisioned, new IndexChange.Update("one", null, null, new Throughput(40, 0))))
                .isNull();
    }

    @Test
    void shouldWaitForAStreamThatIsBeingEnabled() {
        Table table = table().with(
                        TableChange.builder().stream(new StreamSpecification(StreamSpecification.ViewType.KEYS_ONLY))
                                .build()
                                .applyTo(table().definition()),
                        1,
                        100);

        assertThat(rejection(table, create("new", "x")))
                .isEqualTo(ChangeRejection.inUse("Table is being updated: orders"));
    }

    private static ChangeRejection rejection(Table table, IndexChange... changes) {
        return change(null, null, List.of(changes), List.of()).rejection(table);
    }

    private static TableChange change(
            BillingMode mode, Throughput units, List<IndexChange> indexes, List<AttributeDefinition> attributes) {
        return TableChange.builder()
                .billingMode(mode)
                .provisionedThroughput(units)
                .indexes(indexes)
                .attributes(attributes)
                .build();
    }

    private static IndexChange create(String name, String attribute) {
        return new IndexChange.Create(new GlobalIndex(name, key(attribute), ALL, null, null, null));
    }

    private static List<KeyElement> key(String attribute) {
        return List.of(new KeyElement(attribute, Role.HASH));
    }

    private static TableIndex index(String name, Status status) {
        return new TableIndex(new GlobalIndex(name, key("x"), ALL, null, null, null), 9, status);
    }

    private static Table provisioned(Table table) {
        TableIndex one = table.consumers().indexes().find("one");
        GlobalIndex definition = new GlobalIndex("one", key("x"), ALL, UNITS, null, null);
        return table(BillingMode.PROVISIONED, UNITS, List.of(one.with(definition)));
    }

    private static Table table(TableIndex... indexes) {
        return table(BillingMode.PAY_PER_REQUEST, null, List.of(indexes));
    }

    private static Table table(BillingMode mode, Throughput units, List<TableIndex> indexes) {
        List<GlobalIndex> wanted = new ArrayList<>();
        indexes.stream().filter(TableIndex::isWanted).forEach(index -> wanted.add((GlobalIndex) index.definition()));
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(
                        new AttributeDefinition("id", KeyType.S),
                        new AttributeDefinition("at", KeyType.S),
                        new AttributeDefinition("x", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH), new KeyElement("at", Role.RANGE)),
                List.of(new LocalIndex("local", "x", ALL)),
                wanted,
                mode,
                units,
                Options.NONE);
        return new Table(
                1,
                "id",
                definition,
                Table.Status.ACTIVE,
                null,
                0,
                CapacityHistory.ofNewTable(definition, 0),
                new Consumers(1, Streams.NONE, new GlobalIndexes(indexes), StreamSinks.NONE),
                TimeToLive.NONE);
    }
}
