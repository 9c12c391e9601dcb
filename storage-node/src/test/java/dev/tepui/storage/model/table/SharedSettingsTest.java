package dev.tepui.storage.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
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
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SharedSettingsTest {
    private static final String HERE = "eu-west-1";

    static TableDefinition table(Throughput unitsOrNull, String expiryOrNull, String... indexes) {
        List<AttributeDefinition> attributes = new ArrayList<>();
        attributes.add(new AttributeDefinition("id", KeyType.S));
        List<GlobalIndex> all = new ArrayList<>();
        for (String index : indexes) {
            attributes.add(new AttributeDefinition(index, KeyType.S));
            all.add(new GlobalIndex(
                    index,
                    List.of(new KeyElement(index, Role.HASH)),
                    new Projection(ProjectionType.ALL, List.of()),
                    unitsOrNull,
                    null,
                    null));
        }
        return new TableDefinition(
                "orders",
                attributes,
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                all,
                unitsOrNull == null ? BillingMode.PAY_PER_REQUEST : BillingMode.PROVISIONED,
                unitsOrNull,
                Options.NONE
                        .withTags(List.of(new Tag("region", HERE)))
                        .withTimeToLive(expiryOrNull == null ? null : new TimeToLiveSpecification(expiryOrNull, true)));
    }

    static VectorIndex vectors(String name, int dimensions) {
        return new VectorIndex(
                name,
                "emb" + dimensions,
                dimensions,
                DistanceFunction.COSINE,
                List.of(
                        new SearchElement("tenant", SearchRole.HASH),
                        new SearchElement("id", SearchRole.INLINE_FILTER)),
                new Projection(ProjectionType.ALL, List.of()));
    }

    static TableDefinition withVectors(TableDefinition table, VectorIndex... indexes) {
        List<AttributeDefinition> attributes = new ArrayList<>(table.attributes());
        if (indexes.length > 0) {
            attributes.add(new AttributeDefinition("tenant", KeyType.S));
        }
        return table.withAttributes(attributes).withVectorIndexes(List.of(indexes));
    }

    /** Each step is a change that a client could request, and the last one reaches the desired settings. */
    @Test
    void shouldFollowOtherSettingsStepByStep() {
        Random random = new Random(1);
        for (int run = 0; run < 500; run++) {
            TableDefinition from = any(random).ofExisting();
            SharedSettings wanted = SharedSettings.of(any(random));
            Table table = finished(new Table(1, "id", from, Table.Status.ACTIVE, null, 1));
            int steps = 0;
            for (TableChange change = step(table, wanted); change != null; change = step(table, wanted)) {
                assertThat(change.rejection(table))
                        .as("run %s: %s", run, change)
                        .isNull();
                table = finished(table.with(change.applyTo(table.definition()), 2, 100 + 10 * steps));
                assertThat(++steps).as("run %s", run).isLessThan(16);
            }
            assertThat(SharedSettings.of(table.definition()).differencesTo(wanted))
                    .isEmpty();
            assertThat(table.definition().options().tags())
                    .isEqualTo(from.options().tags());
        }
    }

    private static TableChange step(Table table, SharedSettings wanted) {
        return SharedSettings.of(table.definition()).nextChangeTowards(wanted);
    }

    static Table finished(Table changed) {
        Table table = changed.withConsumersSettled(changed.consumers().version())
                .withTimeToLiveSettled(changed.timeToLive().version());
        for (TableIndex index : table.consumers().indexes().all()) {
            table = table.withIndexFinished(index.number());
        }
        return table;
    }

    private static TableDefinition any(Random random) {
        List<String> indexes = new ArrayList<>(List.of("a", "b", "c"));
        indexes.removeIf(index -> random.nextBoolean());
        String[] expiries = {null, "expires", "until"};
        Throughput unitsOrNull = random.nextBoolean() ? null : new Throughput(1 + random.nextInt(3), 5);
        TableDefinition table = table(unitsOrNull, expiries[random.nextInt(3)], indexes.toArray(String[]::new));
        return unitsOrNull != null || random.nextBoolean()
                ? table.withVectorIndexes(List.of())
                : withVectors(table, vectors("v", 1 + random.nextInt(2)), vectors("w" + random.nextInt(2), 3));
    }

    @Test
    void shouldTimestampLocalChangesButNotAdoptedOnes() {
        Table table = new Table(1, "id", table(null, null), Table.Status.ACTIVE, null, 1);
        Table shared = table.with(
                table.consumers().replicas().withVersioning(new VersioningSettings(2, HERE), table.definition()));
        TableReplicas.Settings wanted = new TableReplicas.Settings(
                new VersionTimestamp(50, 0, "us-east-1"), SharedSettings.of(table(null, "expires", "a")));
        Table asked = shared.with(shared.consumers().replicas().with(wanted));

        Table half = asked.with(table(null, null, "a"), 100, 10);
        assertThat(half.consumers().replicas().settings()).isEqualTo(wanted);

        Table changed = half.with(table(null, null, "a", "b"), 100, 10);
        assertThat(changed.consumers().replicas().settings())
                .isEqualTo(new TableReplicas.Settings(
                        new VersionTimestamp(100, 0, HERE), SharedSettings.of(table(null, "expires", "a", "b"))));
    }

    @Test
    void shouldKeepVectorIndexesThatAreUnspecified() {
        TableDefinition plain = table(null, null, "a");
        SharedSettings with = SharedSettings.of(withVectors(plain, vectors("v", 1)));
        SharedSettings older = SharedSettings.of(table(null, "expires", "a"));

        assertThat(with.nextChangeTowards(older).indexes()).isEmpty();
        SharedSettings none = SharedSettings.of(withVectors(plain));
        assertThat(with.nextChangeTowards(none).indexes()).containsExactly(new IndexChange.DeleteVectors("v"));
    }

    @Test
    void shouldNameWhatIsDifferent() {
        SharedSettings one = SharedSettings.of(table(null, null, "a"));

        assertThat(one.differencesTo(SharedSettings.of(table(null, null, "a")))).isEmpty();
        assertThat(one.differencesTo(SharedSettings.of(table(new Throughput(1, 2), "expires"))))
                .containsExactly("capacity", "global secondary indexes", "time to live");
        assertThat(one.differencesTo(SharedSettings.of(withVectors(table(null, null, "a"), vectors("v", 1)))))
                .containsExactly("vector indexes");
    }
}
