package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.table.Table;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the handling of requests from another region, including retries. */
@Timeout(60)
@IntegrationTest
class RegionRequestHandlerTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String EUROPE = "eu-west-1";
    private static final String DEFINITION = "{\"TableName\":\"orders\",\"AttributeDefinitions\":[{\"AttributeName\":"
            + "\"id\",\"AttributeType\":\"S\"}],\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}],"
            + "\"BillingMode\":\"PAY_PER_REQUEST\"}";
    private static final RegionRequest CREATE =
            new RegionRequest.Create("orders", DEFINITION, List.of(EAST, WEST), "an-id");
    private static final RegionRequest.Outcome DONE = new RegionRequest.Outcome(null, null);

    private final SharedPools pools = new SharedPools(EAST, WEST, EUROPE);

    /** Sends a request to the western region and returns its response. */
    private RegionRequest.Outcome ask(String from, RegionRequest demand) {
        return pools.region(from).ask(WEST, demand).toCompletableFuture().join();
    }

    private Table table() {
        return pools.region(WEST).pool().current().get("orders");
    }

    @Test
    void shouldCreateATableOnce() {
        assertThat(ask(EAST, CREATE)).isEqualTo(DONE);
        String id = table().id();

        assertThat(ask(EAST, CREATE)).isEqualTo(DONE);

        assertThat(table().id()).isEqualTo(id);
        assertThat(table().definition().replicas()).containsExactly(EAST);
        assertThat(table().status()).isEqualTo(Table.Status.CREATING);
    }

    @Test
    void shouldNotMistakeALocalTableForTheRequestedOne() {
        pools.region(WEST).call("CreateTable", DEFINITION);

        assertThat(ask(EAST, CREATE))
                .isEqualTo(new RegionRequest.Outcome(
                        "VALIDATION",
                        "Failed to create a the new replica of table with name: ‘orders’ because one or more replicas"
                                + " already existed as tables."));
    }

    @Test
    void shouldReportAnInvalidDefinition() {
        RegionRequest wrong =
                new RegionRequest.Create("orders", DEFINITION.replace("HASH", "RANGE"), List.of(EAST, WEST), "an-id");

        assertThat(ask(EAST, wrong))
                .isEqualTo(new RegionRequest.Outcome(
                        "VALIDATION", "Invalid KeySchema: The first KeySchemaElement is not a HASH key type"));
    }

    @Test
    void shouldLetOnlyReplicaRegionsAddAndRemoveRegions() {
        ask(EAST, CREATE);
        pools.pass(40_000);
        RegionRequest joins = new RegionRequest.Name("orders", EUROPE, true);
        RegionRequest leaves = new RegionRequest.Name("orders", EUROPE, false);

        assertThat(ask(EUROPE, joins).rejection()).contains("were not part of the global table");
        assertThat(List.of(ask(EAST, joins), ask(EAST, joins))).containsOnly(DONE);
        assertThat(table().definition().replicas()).containsExactly(EAST, EUROPE);
        assertThat(List.of(ask(EAST, leaves), ask(EAST, leaves))).containsOnly(DONE);
        assertThat(table().definition().replicas()).containsExactly(EAST);
        assertThat(ask(EAST, new RegionRequest.Name("others", EUROPE, false))).isEqualTo(DONE);
        assertThat(ask(EAST, new RegionRequest.Name("others", EUROPE, true)).rejection())
                .isNotNull();
    }

    @Test
    void shouldNotDeleteARecreatedReplicaForALateAttempt() {
        ask(EAST, CREATE);
        pools.pass(40_000);
        RegionRequest delete = new RegionRequest.Delete("orders");
        assertThat(ask(EAST, delete.fencedBy(Fence.of("a request", 2)))).isEqualTo(DONE);
        pools.region(WEST).pool().remove("orders");
        ask(EAST, CREATE);

        assertThat(pools.region(EAST)
                        .ask(WEST, delete.fencedBy(Fence.of("a request", 1)))
                        .toCompletableFuture())
                .isCompletedExceptionally();
        assertThat(table().status()).isNotEqualTo(Table.Status.DELETING);
    }

    @Test
    void shouldDeleteOnlyUnprotectedTablesAndOnlyForReplicaRegions() {
        ask(EAST, CREATE);
        pools.pass(40_000);
        RegionRequest delete = new RegionRequest.Delete("orders");
        pools.region(WEST).call("UpdateTable", "{'TableName':'orders','DeletionProtectionEnabled':true}");

        assertThat(ask(EUROPE, delete).rejection()).contains("were not part of the global table");
        assertThat(ask(EAST, delete).rejection())
                .isEqualTo("Cannot delete table orders in region us-west-2 because it has deletion protection enabled."
                        + " Disable deletion protection first.");
        pools.region(WEST).call("UpdateTable", "{'TableName':'orders','DeletionProtectionEnabled':false}");
        assertThat(List.of(ask(EAST, delete), ask(EAST, delete))).containsOnly(DONE);
        assertThat(table()).isNull();
    }
}
