package dev.tepui.storage.model.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ReplicasCodec;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableReplicas.Settings;
import dev.tepui.storage.property.Seed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class SettingsMergeTest {
    private static final int RUNS = RandomCases.of(400);
    private static final int ROUNDS_MAX = 8;
    private static final Throughput UNITS = new Throughput(3, 5);

    private long nowMillis = 1_000;

    /** The table of one region; it changes only as clients and the catalogue's leader can change it. */
    private final class Region {
        private final String name;
        private Table table;
        private int nextNumber = 10;

        Region(String name) {
            this.name = name;
            Table plain = new Table(1, name, SharedSettingsTest.table(null, null), Table.Status.ACTIVE, null, 1);
            table = plain.with(
                    plain.consumers().replicas().withVersioning(new VersioningSettings(2, name), plain.definition()));
            store(settings().versioned());
        }

        Settings settings() {
            return table.consumers().replicas().settings();
        }

        SharedSettings actual() {
            return SharedSettings.of(table.definition());
        }

        private void store(Settings settings) {
            BinaryWriter out = new BinaryWriter(256);
            ReplicasCodec.put(out, table.consumers().replicas().with(settings));
            table = table.with(ReplicasCodec.get(new BinaryReader(out.toByteArray())));
            assertThat(settings()).isEqualTo(settings);
        }

        /** Returns false if the table rejects the change. */
        boolean apply(TableChange change) {
            if (change.rejection(table) != null) {
                return false;
            }
            nextNumber += 10;
            table = SharedSettingsTest.finished(
                    table.with(change.applyTo(table.definition()), ++nowMillis, nextNumber));
            return true;
        }

        void merge(Region other) {
            store(SettingsMerge.merge(settings(), other.settings(), name));
        }

        /** Takes one step towards the merged settings; returns false if it has them. */
        boolean step() {
            Settings before = settings();
            TableChange change = actual().nextChangeTowards(before.wanted());
            if (change != null) {
                assertThat(apply(change)).as("%s", change).isTrue();
                assertThat(settings()).as("settings after %s", change).isEqualTo(before);
            }
            return change != null;
        }

        void follow() {
            int steps = 0;
            while (step()) {
                assertThat(++steps).isLessThan(30);
            }
        }

        /** The key attribute of each index, and the attribute of the time to live. */
        Map<String, String> summary() {
            Map<String, String> summary = new HashMap<>();
            TableDefinition definition = table.definition();
            definition
                    .globalIndexes()
                    .forEach(index ->
                            summary.put(index.name(), index.definedAttributes().getFirst()));
            summary.put("ttl", definition.timeToLiveAttribute());
            summary.put("billing", definition.billingMode().name());
            summary.values().remove(null);
            return summary;
        }
    }

    private final Region east = new Region("us-east-1");
    private final Region west = new Region("us-west-2");

    @Test
    void shouldKeepAnIndexWhenAnotherRegionChangesTheTimeToLiveConcurrently() {
        east.apply(createIndex(east, "a", "x", KeyType.S));
        west.apply(timeToLive(west, "expires"));

        converge(List.of(east, west));

        assertThat(east.summary())
                .isEqualTo(west.summary())
                .isEqualTo(Map.of("a", "x", "ttl", "expires", "billing", "PAY_PER_REQUEST"));
    }

    @Test
    void shouldGiveACombinationANewerStampThanItsParts() {
        east.apply(createIndex(east, "a", "x", KeyType.S));
        west.apply(timeToLive(west, "expires"));

        east.merge(west);

        assertThat(east.settings().stamp()).isGreaterThan(west.settings().stamp());
    }

    @Test
    void shouldNotRecreateADeletedIndexWhoseCapacityChangedLater() {
        east.apply(createIndex(east, "a", "x", KeyType.S));
        converge(List.of(east, west));
        east.apply(indexes(new IndexChange.Delete("a"), List.of()));
        west.apply(switchBilling(west));

        converge(List.of(east, west));

        assertThat(east.summary()).isEqualTo(west.summary()).isEqualTo(Map.of("billing", "PROVISIONED"));
    }

    @Test
    void shouldKeepIndexesThatNoTableCanHaveTogetherUntilOneIsDeleted() {
        east.apply(createIndex(east, "a", "x", KeyType.S));
        west.apply(createIndex(west, "b", "x", KeyType.N));
        west.apply(timeToLive(west, "expires"));

        converge(List.of(east, west));

        assertThat(east.summary()).containsOnlyKeys("a", "ttl", "billing");
        assertThat(west.summary()).containsOnlyKeys("b", "ttl", "billing");

        east.apply(indexes(new IndexChange.Delete("a"), List.of()));
        converge(List.of(east, west));

        assertThat(east.actual()).isEqualTo(west.actual());
        assertThat(east.summary()).containsOnlyKeys("b", "ttl", "billing");
    }

    @Test
    void shouldEndWithTheLastChangeOfEachSettingInEveryRegion() {
        RandomGenerator random = Seed.random(SettingsMergeTest.class);
        for (int run = 0; run < RUNS; run++) {
            List<Region> regions = List.of(new Region("a"), new Region("b"), new Region("c"));
            Map<String, String> expected = regions.getFirst().summary();
            for (int event = 0; event < 25; event++) {
                Region region = any(regions, random);
                if (random.nextInt(3) == 0) {
                    region.merge(any(regions, random));
                    region.follow();
                    continue;
                }
                Map<String, String> before = region.summary();
                region.apply(anyChange(region, random, false));
                Map<String, String> after = region.summary();
                before.keySet().stream().filter(key -> !after.containsKey(key)).forEach(expected::remove);
                after.entrySet().removeAll(before.entrySet());
                expected.putAll(after);
            }

            converge(regions);

            for (Region region : regions) {
                assertThat(region.summary()).as("run %s", run).isEqualTo(expected);
                assertThat(region.settings())
                        .as("run %s", run)
                        .isEqualTo(regions.getFirst().settings());
            }
        }
    }

    /** Clients also change tables that are half way to other settings, with skewed clocks and incompatible indexes. */
    @Test
    void shouldConvergeOnceIncompatibleIndexesAreDeleted() {
        RandomGenerator random = Seed.random(SettingsMergeTest.class);
        for (int run = 0; run < RUNS; run++) {
            List<Region> regions = List.of(new Region("a"), new Region("b"), new Region("c"));
            for (int event = 0; event < 40; event++) {
                Region region = any(regions, random);
                nowMillis = random.nextInt(1, 20);
                switch (random.nextInt(4)) {
                    case 0 -> region.merge(any(regions, random));
                    case 1 -> region.step();
                    default -> region.apply(anyChange(region, random, true));
                }
            }

            converge(regions);
            nowMillis = 1_000;
            for (Region region : regions) {
                region.apply(indexes(new IndexChange.Delete("numeric"), List.of()));
                region.apply(indexes(new IndexChange.DeleteVectors("v"), List.of()));
            }
            converge(regions);

            for (Region region : regions) {
                assertThat(region.actual().differencesTo(regions.getFirst().actual()))
                        .as("run %s", run)
                        .isEmpty();
            }
        }
    }

    /** Lets all regions merge and follow until nothing changes any more. */
    private static void converge(List<Region> regions) {
        List<Settings> before = List.of();
        for (int round = 0; !before.equals(settings(regions)); round++) {
            assertThat(round).as("rounds until the settings are stable").isLessThan(ROUNDS_MAX);
            before = settings(regions);
            for (Region region : regions) {
                regions.forEach(region::merge);
                region.follow();
            }
        }
    }

    private static List<Settings> settings(List<Region> regions) {
        return regions.stream().map(Region::settings).toList();
    }

    private static <T> T any(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    private static TableChange anyChange(Region region, RandomGenerator random, boolean mayConflict) {
        String index = any(List.of("a", "b", "c"), random);
        return switch (random.nextInt(mayConflict ? 8 : 6)) {
            case 0, 1 -> createIndex(region, index, any(List.of("x", "y"), random), KeyType.S);
            case 2 -> indexes(new IndexChange.Delete(index), List.of());
            case 3 -> timeToLive(region, any(List.of("expires", "until"), random));
            case 4 -> switchBilling(region);
            case 5 -> TableChange.ofUnits(index, new Throughput(random.nextInt(1, 9), 7));
            case 6 -> createIndex(region, "numeric", "x", KeyType.N);
            default ->
                indexes(
                        new IndexChange.Create(SharedSettingsTest.vectors("v", random.nextInt(1, 3))),
                        List.of(new AttributeDefinition("tenant", KeyType.S)));
        };
    }

    private static boolean isProvisioned(Region region) {
        return region.table.definition().billingMode() == BillingMode.PROVISIONED;
    }

    private static TableChange createIndex(Region region, String name, String attribute, KeyType type) {
        GlobalIndex index = new GlobalIndex(
                name,
                List.of(new KeyElement(attribute, Role.HASH)),
                new Projection(ProjectionType.ALL, List.of()),
                isProvisioned(region) ? UNITS : null,
                null,
                null);
        return indexes(new IndexChange.Create(index), List.of(new AttributeDefinition(attribute, type)));
    }

    private static TableChange indexes(IndexChange change, List<AttributeDefinition> attributes) {
        return TableChange.builder()
                .indexes(List.of(change))
                .attributes(attributes)
                .build();
    }

    /** Enables the time to live, or disables it if it is enabled. */
    private static TableChange timeToLive(Region region, String attribute) {
        String present = region.table.definition().timeToLiveAttribute();
        return TableChange.of(new TimeToLiveSpecification(present == null ? attribute : present, present == null));
    }

    private static TableChange switchBilling(Region region) {
        if (isProvisioned(region)) {
            return TableChange.builder()
                    .billingMode(BillingMode.PAY_PER_REQUEST)
                    .build();
        }
        List<IndexChange> units = region.table.definition().globalIndexes().stream()
                .<IndexChange>map(index -> new IndexChange.Update(index.name(), new Throughput(2, 2), null, null))
                .toList();
        return TableChange.builder()
                .billingMode(BillingMode.PROVISIONED)
                .provisionedThroughput(UNITS)
                .indexes(units)
                .build();
    }
}
