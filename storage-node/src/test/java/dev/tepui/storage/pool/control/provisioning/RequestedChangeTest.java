package dev.tepui.storage.pool.control.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestedChangeTest {
    private static final List<KeyElement> KEY = List.of(new KeyElement("id", TableDefinition.Role.HASH));
    private static final List<AttributeDefinition> ATTRIBUTES =
            List.of(new AttributeDefinition("id", TableDefinition.KeyType.S));
    private static final GlobalIndex INDEX = index("first");
    private static final Throughput UNITS = new Throughput(50_000, 60_000);
    private static final Table TABLE = new Table(
            1,
            "id",
            new TableDefinition(
                    "orders",
                    ATTRIBUTES,
                    KEY,
                    List.of(),
                    List.of(INDEX),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    TableDefinition.Options.NONE.withTags(List.of(new Tag("stage", "test")))),
            Table.Status.ACTIVE,
            "uid",
            1_000);

    static Stream<TableChange> changes() {
        return Stream.of(
                TableChange.builder()
                        .billingMode(BillingMode.PROVISIONED)
                        .provisionedThroughput(UNITS)
                        .indexes(List.of(new IndexChange.Update("first", UNITS, null, null)))
                        .build(),
                TableChange.builder().onDemandThroughput(new Throughput(5, 0)).build(),
                TableChange.builder().warmThroughput(UNITS).build(),
                TableChange.builder()
                        .simple(SimpleSettings.NONE.withDeletionProtection(true))
                        .build(),
                TableChange.builder().stream(new StreamSpecification(StreamSpecification.ViewType.KEYS_ONLY))
                        .build(),
                TableChange.builder()
                        .insights(new InsightsSetting("first", true, null))
                        .build(),
                of(new IndexChange.Create(index("second"))),
                of(new IndexChange.Delete("first")),
                of(new IndexChange.Update("first", null, UNITS, null)),
                of(new IndexChange.Update("first", null, null, UNITS)),
                TableChange.ofTags(List.of(new Tag("stage", "live")), List.of()),
                TableChange.ofTags(List.of(), List.of("stage")),
                TableChange.of(new TimeToLiveSpecification("expires", true)),
                TableChange.of(new ContinuousBackupsSpecification(true, 7)),
                TableChange.of(new PolicyChange(false, "{}", null)),
                TableChange.of(new ReplicaChange("eu-west-1", true)));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void shouldRecognizeAChangeOnlyOnceItIsApplied(TableChange change) {
        RequestedChange requested = new RequestedChange(TABLE, change);

        assertThat(requested.isDecidedIn(catalogue(TABLE))).isFalse();
        assertThat(requested.isDecidedIn(catalogue(changed(change)))).isTrue();
    }

    /** A part that is not compared would be acknowledged before it is applied. */
    @Test
    void shouldCoverEveryPartOfAChange() throws ReflectiveOperationException {
        for (RecordComponent part : TableChange.class.getRecordComponents()) {
            Object unchanged = part.getAccessor().invoke(TableChange.builder().build());
            boolean isCovered = false;
            for (TableChange change : changes().toList()) {
                isCovered |= !Objects.equals(part.getAccessor().invoke(change), unchanged);
            }
            assertThat(isCovered).as(part.getName()).isTrue();
        }
    }

    /** The operator declares nothing for these, so the definition never gets their form. */
    @Test
    void shouldRecognizeAChangeThatTheTableHasInAnotherForm() {
        Table protectedTable = changed(TableChange.of(new ContinuousBackupsSpecification(true, null)));

        assertThat(Stream.of(
                        TableChange.of(new ContinuousBackupsSpecification(true, 35)),
                        TableChange.builder()
                                .onDemandThroughput(new Throughput(-1, -1))
                                .build(),
                        TableChange.builder()
                                .warmThroughput(TABLE.definition().warmThroughput())
                                .build(),
                        TableChange.of(new TimeToLiveSpecification("expires", false))))
                .allMatch(change -> new RequestedChange(TABLE, change).isDecidedIn(catalogue(protectedTable)));
    }

    @Test
    void shouldNotMistakeARecreatedTableForTheChangedOne() {
        RequestedChange requested = new RequestedChange(TABLE, of(new IndexChange.Delete("first")));
        Catalogue recreated = catalogue(TABLE.withCreatedAtMillis(2_000));

        assertThat(requested.isDecidedIn(recreated)).isTrue();
        assertThat(requested.tableIn(recreated)).isNull();
    }

    private static GlobalIndex index(String name) {
        var projection = new TableDefinition.Projection(TableDefinition.ProjectionType.ALL, List.of());
        return new GlobalIndex(name, KEY, projection, null, null, null);
    }

    private static TableChange of(IndexChange index) {
        return TableChange.builder()
                .indexes(List.of(index))
                .attributes(ATTRIBUTES)
                .build();
    }

    private static Table changed(TableChange change) {
        return TABLE.with(change.applyTo(TABLE.definition()), 2_000, 10);
    }

    private static Catalogue catalogue(Table table) {
        return new Catalogue(1, new TreeMap<>(Map.of(table.name(), table)));
    }
}
