package dev.tepui.storage.model.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.ResourcePolicies;
import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.model.table.TableArchives;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.model.table.VectorIndex.SearchElement;
import dev.tepui.storage.model.table.VectorIndex.SearchRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the fields added by later format versions round-trip in every combination, and add no bytes to tables
 * without them.
 */
class TableCodecTest {
    private static final Projection KEYS = new Projection(ProjectionType.KEYS_ONLY, List.of());

    private static final GlobalIndex BY_SHELF =
            new GlobalIndex("byShelf", List.of(new KeyElement("shelf", Role.HASH)), KEYS, null, null, null);

    private static final VectorIndex NEAREST = new VectorIndex(
            "nearest",
            "embedding",
            VectorIndex.DIMENSIONS_MAX,
            DistanceFunction.EUCLIDEAN,
            List.of(new SearchElement("shelf", SearchRole.HASH)),
            KEYS);

    private static final TableReplicas REPLICAS = new TableReplicas(
            new VersioningSettings(9, "eu-west-1"),
            false,
            true,
            true,
            true,
            true,
            null,
            List.of(),
            TombstoneWatermark.NONE);

    @Test
    void shouldReadBackEveryCombinationOfOptions() {
        for (TableDefinition definition : definitions()) {
            byte[] bytes = bytes(definition);

            assertThat(TableCodec.getDefinition(new BinaryReader(bytes)))
                    .as(definition::toString)
                    .isEqualTo(definition);
            assertThat(bytes[0] == SettingsExtensionCodec.VECTORS)
                    .as("older members read data without vectors")
                    .isEqualTo(definition.options().vectorIndexes() != null);
        }
    }

    @Test
    void shouldReadBackEveryCombinationOfTableState() {
        for (TableDefinition definition : definitions()) {
            for (Table table : tables(definition)) {
                BinaryWriter out = new BinaryWriter(64);

                TableCodec.put(out, table);

                BinaryReader in = new BinaryReader(out.toByteArray());
                assertThat(TableCodec.get(in)).as(table::toString).isEqualTo(table);
                in.expectEnd();
            }
        }
    }

    private static byte[] bytes(TableDefinition definition) {
        BinaryWriter out = new BinaryWriter(64);
        TableCodec.putDefinition(out, definition);
        return out.toByteArray();
    }

    /** Each option is specified or not, and each list is empty or not. */
    private static List<TableDefinition> definitions() {
        List<TableDefinition> all = new ArrayList<>();
        for (var backups :
                choice(new ContinuousBackupsSpecification(true, 7), new ContinuousBackupsSpecification(false, null))) {
            for (var policies : choice(new ResourcePolicies("{}", null), ResourcePolicies.NONE)) {
                all.addAll(definitions(backups, policies));
            }
        }
        return all;
    }

    private static List<TableDefinition> definitions(
            ContinuousBackupsSpecification backups, ResourcePolicies policies) {
        List<TableDefinition> all = new ArrayList<>();
        for (var replicas : choice(List.of("us-east-1", "us-west-2"), List.<String>of())) {
            for (var vectors : choice(List.of(NEAREST), List.<VectorIndex>of())) {
                all.add(definition(Options.NONE
                        .withContinuousBackups(backups)
                        .withPolicies(policies)
                        .withReplicas(replicas)
                        .withVectorIndexes(vectors)));
            }
        }
        return all;
    }

    private static <T> List<T> choice(T something, T nothing) {
        return Arrays.asList(something, nothing, null);
    }

    private static TableDefinition definition(Options options) {
        return new TableDefinition(
                "books",
                List.of(new AttributeDefinition("id", KeyType.S), new AttributeDefinition("shelf", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(BY_SHELF),
                BillingMode.PAY_PER_REQUEST,
                null,
                options);
    }

    /** With and without archives, replicas in other regions, shared settings, and indexes that are being deleted. */
    private static List<Table> tables(TableDefinition definition) {
        Table plain = new Table(3, "an-id", definition, Table.Status.ACTIVE, null, 1);
        TableArchives archives = new TableArchives(List.of(new TableArchive("a", TableArchive.Status.ACTIVE)));
        TableReplicas.Settings settings =
                new TableReplicas.Settings(VersionTimestamp.FIRST, SharedSettings.of(definition.ofExisting()));
        List<Table> all = new ArrayList<>();
        for (Table archived : List.of(plain, plain.with(new ContinuousBackups(5, 35, 4), archives))) {
            for (TableReplicas replicas : List.of(TableReplicas.NONE, REPLICAS, REPLICAS.with(settings))) {
                Table shared = archived.withStored(replicas);
                all.add(shared);
                all.add(shared.withStored(List.of(new TableIndex(NEAREST, 8, TableIndex.Status.DROPPING))));
                all.add(shared.withStored(List.of(new TableIndex(BY_SHELF, 7, TableIndex.Status.DROPPING))));
            }
        }
        return all;
    }
}
