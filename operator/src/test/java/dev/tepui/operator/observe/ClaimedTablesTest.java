package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which resource's permissions apply to a table. */
class ClaimedTablesTest {
    private static final Tenancy POOL = Tenancy.ofOwner(new PoolNames("shop", "default"));

    private final List<Table> tables = new ArrayList<>();

    /** The informer's cache, with what is in {@link #tables}. */
    private final class TableCache implements IndexerResourceCache<Table> {
        private Map<String, Function<Table, List<String>>> indexers = Map.of();

        @Override
        public void addIndexers(Map<String, Function<Table, List<String>>> added) {
            indexers = added;
        }

        @Override
        public List<Table> byIndex(String indexer, String key) {
            return tables.stream()
                    .filter(table -> indexers.get(indexer).apply(table).contains(key))
                    .toList();
        }

        @Override
        public Optional<Table> get(ResourceID id) {
            return tables.stream()
                    .filter(table -> ResourceID.fromResource(table).equals(id))
                    .findFirst();
        }

        @Override
        public Stream<ResourceID> keys() {
            return tables.stream().map(ResourceID::fromResource);
        }

        @Override
        public Stream<Table> list(Predicate<Table> predicate) {
            return tables.stream().filter(predicate);
        }

        @Override
        public Stream<Table> list(String namespace, Predicate<Table> predicate) {
            return list(predicate);
        }
    }

    private ClaimedTables claimed() {
        ClaimedTables claimed = new ClaimedTables();
        claimed.readFrom(new TableCache());
        return claimed;
    }

    private static Table table(String name, String tableName, String pool, String createdAt, String tableId) {
        return Serialization.unmarshal("""
                metadata: {name: %s, namespace: shop, creationTimestamp: '%s'}
                spec: {tableName: %s, poolRef: {name: %s}}
                status: {tableID: %s}
                """.formatted(name, createdAt, tableName, pool, tableId), Table.class);
    }

    @Test
    void shouldNameTheResourceThatOwnsTheTable() {
        tables.add(table("intruder", "Shop.Orders", "default", "2026-12-01T00:00:00Z", "null"));
        tables.add(table("orders", "Shop.Orders", "default", "2026-12-02T00:00:00Z", "some-id"));
        tables.add(table("elsewhere", "Shop.Orders", "other", "2026-12-01T00:00:00Z", "another-id"));

        assertThat(claimed().resourceOf(POOL, "Shop.Orders")).contains("orders");
        assertThat(claimed().resourceOf(Tenancy.ofOwner(new PoolNames("shop", "other")), "Shop.Orders"))
                .contains("elsewhere");
    }

    @Test
    void shouldNameTheOldestClaimantOfATableBeingCreated() {
        tables.add(table("second", "orders", "default", "2026-12-02T00:00:00Z", "null"));
        tables.add(table("first", "orders", "default", "2026-12-01T00:00:00Z", "null"));

        assertThat(claimed().resourceOf(POOL, "orders")).contains("first");
    }

    @Test
    void shouldNotUseTheResourceNameOfAnotherTable() {
        assertThat(claimed().resourceOf(POOL, "Orders")).contains("orders");

        tables.add(table("orders", "customers", "default", "2026-12-01T00:00:00Z", "some-id"));

        assertThat(claimed().resourceOf(POOL, "Orders"))
                .hasValueSatisfying(name -> assertThat(name).matches("orders-[0-9a-f]{8}"));
    }

    @Test
    void shouldReturnNothingBeforeTheCacheIsSet() {
        assertThat(new ClaimedTables().resourceOf(POOL, "orders")).isEmpty();
    }
}
