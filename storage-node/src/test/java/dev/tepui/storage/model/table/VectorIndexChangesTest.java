package dev.tepui.storage.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex.Status;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how UpdateTable validates vector index changes in every table state. */
class VectorIndexChangesTest {
    private static final Projection ALL = new Projection(ProjectionType.ALL, List.of());
    private static final AttributeDefinition PLACE = new AttributeDefinition("place", KeyType.S);
    private static final GlobalIndex BY_PLACE =
            new GlobalIndex("byPlace", List.of(new KeyElement("place", Role.HASH)), ALL, null, null, null);
    private static final ChangeRejection TOO_MANY_AT_A_TIME =
            ChangeRejection.limit("Only 1 online index can be created or deleted simultaneously per table");

    @Test
    void shouldCreateAndDeleteAnIndex() {
        Table table = table(index("old", Status.ACTIVE));
        IndexChange create = create(vectors("new", "emb", 3, "place"));

        assertThat(rejection(table, create)).isNull();
        assertThat(rejection(table, new IndexChange.DeleteVectors("old"))).isNull();
        assertThat(change(null, List.of(PLACE), create).applyTo(table.definition()))
                .satisfies(after -> assertThat(after.vectorIndexes()).hasSize(2))
                .satisfies(after -> assertThat(after.typeOf("place")).isEqualTo(KeyType.S));
        assertThat(change(null, List.of(), new IndexChange.DeleteVectors("old"))
                        .applyTo(table.definition())
                        .options()
                        .vectorIndexes())
                .isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATING", "BACKFILLING", "DELETING", "DROPPING"})
    void shouldRejectCreateOrDeleteWhileAnotherIsInProgress(Status status) {
        Table vectors = table(index("one", Status.ACTIVE), index("two", status));
        Table others = table(index("one", Status.ACTIVE), new TableIndex(BY_PLACE, 8, status));

        for (Table table : List.of(vectors, others)) {
            assertThat(rejection(table, new IndexChange.DeleteVectors("one"))).isEqualTo(TOO_MANY_AT_A_TIME);
            assertThat(rejection(table, create(vectors("new", "emb", 3)))).isEqualTo(TOO_MANY_AT_A_TIME);
        }
        assertThat(rejection(vectors, new IndexChange.Create(BY_PLACE))).isEqualTo(TOO_MANY_AT_A_TIME);
    }

    @Test
    void shouldCreateOrDeleteOneIndexAtATime() {
        Table table = table(index("old", Status.ACTIVE));

        assertThat(rejection(table, create(vectors("new", "emb", 3)), new IndexChange.DeleteVectors("old")))
                .isEqualTo(TOO_MANY_AT_A_TIME);
        assertThat(rejection(table, create(vectors("new", "emb", 3)), new IndexChange.Create(BY_PLACE)))
                .isEqualTo(TOO_MANY_AT_A_TIME);
    }

    @Test
    void shouldDeleteAnIndexOnceItIsFilled() {
        assertThat(rejection(table(index("near", Status.CREATING)), new IndexChange.DeleteVectors("near")))
                .isEqualTo(ChangeRejection.inUse("Index creation is in resource allocation phase. Retry deletion during"
                        + " backfilling phase or when the index is active. Table: orders Index: near"));
        assertThat(rejection(table(index("near", Status.BACKFILLING)), new IndexChange.DeleteVectors("near")))
                .isNull();
        assertThat(rejection(table(index("near", Status.DROPPING)), new IndexChange.DeleteVectors("near")))
                .isEqualTo(ChangeRejection.inUse("Index is being deleted: near"));
    }

    @Test
    void shouldCheckIndexNamesAgainstExistingIndexes() {
        Table table = table(index("near", Status.ACTIVE), new TableIndex(BY_PLACE, 8, Status.ACTIVE));
        ChangeRejection exists = ChangeRejection.validation("Attempting to create an index which already exists");

        assertThat(rejection(table, create(vectors("near", "emb", 3)))).isEqualTo(exists);
        assertThat(rejection(table, create(vectors("byPlace", "emb", 3)))).isEqualTo(exists);
        for (String none : List.of("none", "byPlace")) {
            assertThat(rejection(table, new IndexChange.DeleteVectors(none)))
                    .isEqualTo(new ChangeRejection(
                            ChangeRejection.Kind.NOT_FOUND,
                            "Requested resource not found: Index " + none + " for table orders"));
        }
        assertThat(rejection(table, new IndexChange.Delete("near")).kind()).isEqualTo(ChangeRejection.Kind.NOT_FOUND);
    }

    @Test
    void shouldHaveFiveAtMost() {
        TableIndex[] five = IntStream.range(0, 5)
                .mapToObj(i -> index("near" + i, Status.ACTIVE))
                .toArray(TableIndex[]::new);

        assertThat(rejection(table(five), create(vectors("new", "emb", 3))))
                .isEqualTo(ChangeRejection.limit("Number of vector secondary indexes exceeds per-table limit of 5"));
    }

    @Test
    void shouldValidateAgainstTheTableAndItsOtherIndexes() {
        Table table = table(index("old", Status.ACTIVE));

        assertThat(rejection(table, create(vectors("new", "emb", 4))).message())
                .endsWith("All VectorIndexes on the same vector attribute must use the same dimensions.");
        assertThat(rejection(table, create(vectors("new", "emb", 3, "unknown"))).message())
                .endsWith("One element in SearchSchema is not defined in attribute definitions");
        assertThat(change(BillingMode.PROVISIONED, List.of()).rejection(table))
                .isEqualTo(
                        ChangeRejection.validation("One or more parameter values were invalid: Vector indexes are only"
                                + " supported for PAY_PER_REQUEST tables"));
    }

    private static ChangeRejection rejection(Table table, IndexChange... changes) {
        return change(null, List.of(PLACE), changes).rejection(table);
    }

    private static TableChange change(BillingMode mode, List<AttributeDefinition> attributes, IndexChange... indexes) {
        return TableChange.builder()
                .billingMode(mode)
                .provisionedThroughput(mode == null ? null : new Throughput(5, 5))
                .indexes(List.of(indexes))
                .attributes(attributes)
                .build();
    }

    private static IndexChange create(VectorIndex index) {
        return new IndexChange.Create(index);
    }

    private static VectorIndex vectors(String name, String attribute, int dimensions, String... filters) {
        List<SearchElement> schema = Stream.of(filters)
                .map(filter -> new SearchElement(filter, SearchRole.INLINE_FILTER))
                .toList();
        return new VectorIndex(name, attribute, dimensions, DistanceFunction.COSINE, schema, ALL);
    }

    private static TableIndex index(String name, Status status) {
        return new TableIndex(vectors(name, "emb", 3), 9, status);
    }

    private static Table table(TableIndex... indexes) {
        List<TableIndex> wanted =
                Stream.of(indexes).filter(TableIndex::isWanted).toList();
        List<GlobalIndex> global = wanted.stream()
                .filter(index -> index.definition() instanceof GlobalIndex)
                .map(index -> (GlobalIndex) index.definition())
                .toList();
        List<VectorIndex> vectors = wanted.stream()
                .filter(index -> index.definition() instanceof VectorIndex)
                .map(index -> (VectorIndex) index.definition())
                .toList();
        AttributeDefinition id = new AttributeDefinition("id", KeyType.S);
        TableDefinition definition = new TableDefinition(
                "orders",
                global.isEmpty() ? List.of(id) : List.of(id, PLACE),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                global,
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE.withVectorIndexes(vectors.isEmpty() ? null : vectors));
        return new Table(
                1,
                "id",
                definition,
                Table.Status.ACTIVE,
                null,
                0,
                CapacityHistory.ofNewTable(definition, 0),
                new Consumers(1, Streams.NONE, new GlobalIndexes(List.of(indexes)), StreamSinks.NONE),
                TimeToLive.NONE);
    }
}
