package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TableListingsTest {
    private static final Tenancy POOL = Tenancy.ofOwner(new PoolNames("shop", "default"));
    private static final Table TABLE = Serialization.unmarshal(
            "metadata: {name: orders, namespace: shop, uid: one}\nspec: {tableName: orders}", Table.class);
    private static final TableState ORDERS = Serialization.unmarshal("name: orders", TableState.class);

    private Instant now = Instant.EPOCH;
    private final TableListings listings = new TableListings(Duration.ofSeconds(30), () -> now);

    @BeforeEach
    void settle() {
        listings.settle(TABLE, now);
    }

    private void listAt(int second, TableState... tables) {
        now = Instant.ofEpochSecond(second);
        listings.put(POOL, now, List.of(tables));
    }

    private boolean isListedAt(int second) {
        now = Instant.ofEpochSecond(second);
        return listings.take(TABLE).isPresent();
    }

    @Test
    void shouldServeRefreshesUntilTheListIsOutdated() {
        listAt(10, ORDERS);
        for (int second : List.of(30, 60)) {
            now = Instant.ofEpochSecond(second);
            TableListings.Listed listed = listings.take(TABLE).orElseThrow();
            assertThat(listed.state()).isEqualTo(ORDERS);
            listings.settle(TABLE, listed.at());
        }
        assertThat(isListedAt(90)).isFalse();
    }

    @Test
    void shouldAskThePoolAfterAnEventUntilTheTableIsSettledAgain() {
        listAt(10, ORDERS);
        assertThat(isListedAt(20)).isFalse();
        assertThat(isListedAt(30)).isFalse();
    }

    @Test
    void shouldNotServeAListFromBeforeTheLastRead() {
        listAt(10, ORDERS);
        now = Instant.ofEpochSecond(11);
        listings.settle(TABLE, now);
        assertThat(isListedAt(41)).isFalse();
    }

    @Test
    void shouldAskThePoolIfTheLatestListLacksTheTable() {
        listAt(10, ORDERS);
        listAt(20);
        assertThat(isListedAt(30)).isFalse();
    }

    @Test
    void shouldAskThePoolForATableWithReplicas() {
        listAt(10, Serialization.unmarshal("name: orders\nReplicas: [{RegionName: eu-west-1}]", TableState.class));
        assertThat(isListedAt(30)).isFalse();
    }
}
