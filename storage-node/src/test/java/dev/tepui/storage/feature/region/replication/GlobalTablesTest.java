package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests global tables from a client's perspective. Everything except the network and replication is real. */
@Timeout(120)
@IntegrationTest
class GlobalTablesTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String EUROPE = "eu-west-1";
    private static final long LONG_ENOUGH_MILLIS = 15_000;

    private final SharedPools pools = new SharedPools(EAST, WEST, EUROPE);

    private void createTable(String region) {
        call(
                region,
                "CreateTable",
                "{'TableName':'orders','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'}");
    }

    private String call(String region, String operation, String json) {
        return pools.region(region).call(operation, json);
    }

    private String update(String region, String members) {
        String response = call(region, "UpdateTable", "{'TableName':'orders'," + members + "}");
        pools.pass(LONG_ENOUGH_MILLIS);
        return response;
    }

    private String replica(String region, String action, String of) {
        return update(region, "'ReplicaUpdates':[{'" + action + "':{'RegionName':'" + of + "'}}]");
    }

    private void put(String region, String id, int count) {
        assertThat(call(
                        region,
                        "PutItem",
                        "{'TableName':'orders','Item':{'id':{'S':'" + id + "'},'count':{'N':'" + count + "'}}}"))
                .isEqualTo("{}");
    }

    private void delete(String region, String id) {
        call(region, "DeleteItem", "{'TableName':'orders','Key':{'id':{'S':'" + id + "'}}}");
    }

    /** Returns a region's item, or its error. */
    private String get(String region, String id) {
        return call(region, "GetItem", "{'TableName':'orders','ConsistentRead':true,'Key':{'id':{'S':'" + id + "'}}}");
    }

    private String describe(String region) {
        return call(region, "DescribeTable", "{'TableName':'orders'}");
    }

    @Test
    void shouldHaveTheSameItemsInARegionThatIsAdded() {
        createTable(EAST);
        put(EAST, "old", 1);

        assertThat(replica(EAST, "Create", WEST)).contains("'TableStatus':'UPDATING'");

        assertThat(describe(EAST)).contains("'RegionName':'us-west-2','ReplicaStatus':'ACTIVE'");
        assertThat(describe(WEST))
                .contains("'TableStatus':'ACTIVE'")
                .contains("'RegionName':'us-east-1','ReplicaStatus':'ACTIVE'");
        assertThat(get(WEST, "old")).contains("'count':{'N':'1'}");

        put(WEST, "new", 2);
        delete(WEST, "old");
        pools.pass(LONG_ENOUGH_MILLIS);

        assertThat(get(EAST, "new")).contains("'count':{'N':'2'}");
        assertThat(get(EAST, "old")).isEqualTo("{}");
    }

    /** Even if the regions have just reported to each other that they have no such table. */
    @Test
    void shouldNotLetClientsReadATableBeforeItIsFilled() {
        String others = "{'TableName':'others','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'}";
        call(EAST, "CreateTable", others);
        call(EAST, "UpdateTable", "{'TableName':'others','ReplicaUpdates':[{'Create':{'RegionName':'us-west-2'}}]}");
        pools.pass(LONG_ENOUGH_MILLIS);
        createTable(EAST);
        put(EAST, "old", 1);

        call(EAST, "UpdateTable", "{'TableName':'orders','ReplicaUpdates':[{'Create':{'RegionName':'us-west-2'}}]}");

        while (!describe(WEST).contains("'TableStatus':'ACTIVE'")) {
            assertThat(get(WEST, "old")).isEqualTo("Requested resource not found");
            pools.pass(500);
        }
        assertThat(get(WEST, "old")).contains("'count':{'N':'1'}");
    }

    @Test
    void shouldDiscoverAThirdRegionWhereverItIsAdded() {
        createTable(EAST);
        put(EAST, "old", 1);
        replica(EAST, "Create", WEST);

        replica(WEST, "Create", EUROPE);

        assertThat(describe(EAST)).contains("'RegionName':'eu-west-1','ReplicaStatus':'ACTIVE'");
        assertThat(get(EUROPE, "old")).contains("'count':{'N':'1'}");
        put(EUROPE, "new", 2);
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(get(EAST, "new")).contains("'count':{'N':'2'}").isEqualTo(get(WEST, "new"));
    }

    @Test
    void shouldBecomeStandaloneWithoutOtherRegionsAndBeSharedAgain() {
        createTable(EAST);
        put(EAST, "old", 1);
        replica(EAST, "Create", WEST);

        replica(EAST, "Delete", WEST);

        assertThat(describe(EAST)).doesNotContain("Replica");
        assertThat(pools.region(EAST)
                        .pool()
                        .current()
                        .get("orders")
                        .consumers()
                        .replicas()
                        .versioning())
                .isNull();
        assertThat(describe(WEST)).contains("Table: orders not found");

        put(EAST, "old", 3);
        replica(EAST, "Create", WEST);

        assertThat(get(WEST, "old")).contains("'count':{'N':'3'}");
    }

    /** The writes acknowledged in that region exist nowhere else yet. */
    @Test
    void shouldNotDeleteARegionBeforeTheOthersHaveItsChanges() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        pools.partition(WEST);
        put(WEST, "late", 1);
        pools.pass(LONG_ENOUGH_MILLIS);
        pools.mend();

        String delete = "{'TableName':'orders','ReplicaUpdates':[{'Delete':{'RegionName':'us-west-2'}}]}";
        assertThat(call(EAST, "UpdateTable", delete))
                .startsWith("Table orders in region us-west-2 has changes that us-east-1 does not have yet.");

        pools.pass(LONG_ENOUGH_MILLIS);
        replica(EAST, "Delete", WEST);

        assertThat(get(EAST, "late")).contains("'count':{'N':'1'}");
        assertThat(describe(EAST)).doesNotContain("Replica");
    }

    @Test
    void shouldExchangeAllWritesBeforeTwoRegionsLeaveEachOther() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        pools.partition(WEST);
        for (String region : List.of(EAST, WEST)) {
            put(region, region, 1);
            update(region, "'DisassociationProtectionEnabled':false");
            replica(region, "Disassociate", region);
        }
        pools.mend();

        RegionRequest leave = new RegionRequest.Name("orders", EAST, false, true);
        assertThat(pools.region(EAST)
                        .ask(WEST, leave)
                        .toCompletableFuture()
                        .join()
                        .kind())
                .isEqualTo("RESOURCE_IN_USE");
        pools.pass(4 * LONG_ENOUGH_MILLIS);

        assertThat(List.of(get(EAST, WEST), get(WEST, EAST))).allMatch(item -> item.contains("'count':{'N':'1'}"));
        assertThat(describe(EAST) + describe(WEST)).doesNotContain("Replica");
    }

    @Test
    void shouldRejectDeleteTableWhileAnUnreachableRegionLacksWrites() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        pools.partition(WEST);
        put(WEST, "unsent", 1);

        assertThat(call(WEST, "DeleteTable", "{'TableName':'orders'}"))
                .startsWith("Table orders in region us-west-2 has changes that us-east-1 does not have yet.");
        assertThat(call(EAST, "DeleteTable", "{'TableName':'orders'}")).contains("'TableStatus':'DELETING'");
    }

    /** The other region did not hear of the deletion, so it still names the region. */
    @Test
    void shouldRecreateAReplicaThatWasDeletedInItsOwnRegion() {
        createTable(EAST);
        put(EAST, "old", 1);
        replica(EAST, "Create", WEST);
        pools.partition(WEST);
        call(WEST, "DeleteTable", "{'TableName':'orders'}");
        pools.mend();
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(describe(EAST)).contains("us-west-2 has no table of that name");

        assertThat(replica(EAST, "Create", WEST)).contains("'TableStatus':");

        assertThat(get(WEST, "old")).contains("'count':{'N':'1'}");
        assertThat(describe(EAST)).contains("'RegionName':'us-west-2','ReplicaStatus':'ACTIVE'");
    }

    @Test
    void shouldContinueDuringARegionOutageAndConvergeAfterwards() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        put(EAST, "both", 1);
        pools.pass(LONG_ENOUGH_MILLIS);
        pools.partition(WEST);

        put(WEST, "both", 2);
        put(EAST, "east", 1);
        delete(EAST, "both");
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(describe(EAST)).contains("'RegionName':'us-west-2','ReplicaStatus':'ACTIVE'");
        pools.mend();
        pools.pass(LONG_ENOUGH_MILLIS);

        assertThat(get(WEST, "east")).contains("'count':{'N':'1'}");
        assertThat(get(WEST, "both")).isEqualTo(get(EAST, "both"));
    }

    /** The region's backlog could otherwise fill the disks. */
    @Test
    void shouldResendEverythingAfterALongRegionOutage() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        put(EAST, "deleted", 1);
        put(EAST, "changed", 1);
        pools.pass(LONG_ENOUGH_MILLIS);
        pools.partition(WEST);

        delete(EAST, "deleted");
        put(EAST, "changed", 2);
        put(WEST, "west", 1);
        InMemoryPool pool = pools.region(EAST).pool();
        long cutMillis = pool.nowMillis();
        call(
                EAST,
                "CreateTable",
                "{'TableName':'other','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'}");
        for (int i = 0; i <= SharedPools.AWAY_MILLIS / 60_000; i++) {
            // Each table change advances the time by a minute.
            call(EAST, "UpdateTable", "{'TableName':'other','DeletionProtectionEnabled':" + (i % 2 == 0) + "}");
        }
        pools.pass(2 * SharedPools.AWAY_MILLIS / 10);
        String capture = "region " + WEST + " "
                + pools.region(WEST).pool().current().get("orders").id();
        Backlog backlog = Backlog.of(pool, pool.current().get("orders").number(), capture)
                .toCompletableFuture()
                .join();
        assertThat(backlog.ageSeconds(pool.nowMillis())).isLessThan(SharedPools.AWAY_MILLIS / 1_000);

        pools.mend();
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(get(WEST, "changed")).contains("'count':{'N':'2'}");
        assertThat(get(WEST, "deleted")).isEqualTo("{}").isEqualTo(get(EAST, "deleted"));
        assertThat(get(EAST, "west")).contains("'count':{'N':'1'}");
        assertThat(describe(EAST)).contains("'RegionName':'us-west-2','ReplicaStatus':'ACTIVE'");
    }

    @Test
    void shouldReplicateSettingsChangedInAnyRegion() {
        createTable(EAST);
        replica(EAST, "Create", WEST);

        call(
                WEST,
                "UpdateTimeToLive",
                "{'TableName':'orders','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'expires'}}");
        pools.pass(LONG_ENOUGH_MILLIS);
        update(
                EAST,
                "'BillingMode':'PROVISIONED','ProvisionedThroughput':"
                        + "{'ReadCapacityUnits':5,'WriteCapacityUnits':6}");

        assertThat(call(EAST, "DescribeTimeToLive", "{'TableName':'orders'}"))
                .contains("'AttributeName':'expires'")
                .isEqualTo(call(WEST, "DescribeTimeToLive", "{'TableName':'orders'}"));
        assertThat(describe(WEST)).contains("'ReadCapacityUnits':5,'WriteCapacityUnits':6");
    }

    /** Each region builds its own index from its own items. */
    @Test
    void shouldHaveTheSameVectorIndexesInAllRegions() {
        createTable(EAST);
        update(EAST, "'VectorIndexUpdates':[{'Create':" + vectorIndex("first") + "}]");
        putVector(EAST, "old", 1);
        replica(EAST, "Create", WEST);
        putVector(EAST, "new", 2);
        pools.pass(LONG_ENOUGH_MILLIS);

        assertThat(search(WEST, "first")).contains("'old'", "'new'").isEqualTo(search(EAST, "first"));

        update(WEST, "'VectorIndexUpdates':[{'Create':" + vectorIndex("second") + "}]");
        update(EAST, "'VectorIndexUpdates':[{'Delete':{'IndexName':'first'}}]");

        assertThat(search(EAST, "second")).contains("'old'", "'new'").isEqualTo(search(WEST, "second"));
        assertThat(search(WEST, "first"))
                .isEqualTo("The table does not have the specified index: first")
                .isEqualTo(search(EAST, "first"));
    }

    private static String vectorIndex(String name) {
        return "{'IndexName':'" + name + "','VectorAttribute':{'AttributeName':'emb'},'Dimensions':2,"
                + "'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'KEYS_ONLY'}}";
    }

    private void putVector(String region, String id, int x) {
        String vector = "{'L':[{'N':'" + x + "'},{'N':'0'}]}";
        assertThat(call(
                        region,
                        "PutItem",
                        "{'TableName':'orders','Item':{'id':{'S':'" + id + "'},'emb':" + vector + "}}"))
                .isEqualTo("{}");
    }

    private String search(String region, String index) {
        return call(
                region,
                "SearchVectors",
                "{'TableName':'orders','IndexName':'" + index + "','SearchVector':[{'N':'1'},{'N':'1'}],'TopK':5}");
    }

    @Test
    void shouldGiveALeavingRegionAllItemsToKeep() {
        createTable(EAST);
        replica(EAST, "Create", WEST);
        put(EAST, "last", 1);
        update(EAST, "'DisassociationProtectionEnabled':false");

        replica(EAST, "Disassociate", EAST);

        assertThat(get(WEST, "last")).isEqualTo(get(EAST, "last")).contains("'count':{'N':'1'}");
        assertThat(describe(EAST)).doesNotContain("Replica");
        assertThat(describe(WEST)).doesNotContain("Replica");
        put(EAST, "last", 2);
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(get(WEST, "last")).contains("'count':{'N':'1'}");
    }
}
