package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.ReplicationProgress;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests anti-entropy between three regions with real groups. */
@Timeout(120)
@IntegrationTest
class AntiEntropyTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String EUROPE = "eu-west-1";
    private static final long LONG_ENOUGH_MILLIS = 15_000;

    private final SharedPools pools = new SharedPools(EAST, WEST, EUROPE);

    private String call(String region, String operation, String members) {
        return pools.region(region).call(operation, "{'TableName':'orders'," + members + "}");
    }

    private void put(String region, String id) {
        call(region, "PutItem", "'Item':{'id':{'S':'" + id + "'}}");
    }

    private boolean has(String region, String id) {
        return call(region, "GetItem", "'ConsistentRead':true,'Key':{'id':{'S':'" + id + "'}}")
                .contains(id);
    }

    @BeforeEach
    void join() {
        call(
                EAST,
                "CreateTable",
                "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'");
        put(EAST, "old");
        for (String region : List.of(WEST, EUROPE)) {
            call(EAST, "UpdateTable", "'ReplicaUpdates':[{'Create':{'RegionName':'" + region + "'}}]");
            pools.pass(LONG_ENOUGH_MILLIS);
        }
    }

    /** Changes in flight must not be reported as missing. */
    @Test
    void shouldFindNothingMissingWhileAllRegionsWrite() {
        RandomGenerator random = Seed.random(AntiEntropyTest.class);
        List<String> regions = List.of(EAST, WEST, EUROPE);
        Runnable write = () -> {
            for (int i = 0; i < 5; i++) {
                String region = regions.get(random.nextInt(3));
                String id = "item " + random.nextInt(20);
                if (random.nextInt(3) == 0) {
                    call(region, "DeleteItem", "'Key':{'id':{'S':'" + id + "'}}");
                } else {
                    put(region, id);
                }
            }
            pools.pass(random.nextInt(3) == 0 ? 1_000 : 0);
        };
        for (int round = 0; round < 30; round++) {
            write.run();
            assertThat(pools.region(regions.get(round % 3))
                            .compare("orders", write)
                            .values())
                    .isNotEmpty()
                    .containsOnly(0L);
        }
    }

    /** Earlier releases merged restored tables, whose items all have the same version timestamp. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldConvergeOnTheSameContentWhicheverRegionComparesFirst(int stride) {
        List<String> regions = List.of(EAST, WEST, EUROPE);
        ContentDigest digest = new ContentDigest();
        Map<Long, String> byDigest = new TreeMap<>(Long::compareUnsigned);
        regions.forEach(region -> byDigest.put(digest.of(plant(region, "twin").array()), region));
        String winner = List.copyOf(byDigest.values()).getLast();

        for (int turn = 0; turn < regions.size(); turn++) {
            pools.region(regions.get(turn * stride % 3)).compare("orders", () -> {});
        }
        pools.pass(LONG_ENOUGH_MILLIS);

        for (String region : regions) {
            assertThat(call(region, "GetItem", "'ConsistentRead':true,'Key':{'id':{'S':'twin'}}"))
                    .contains(winner);
            assertThat(pools.region(region).compare("orders", () -> {}).values())
                    .containsOnly(0L);
        }
    }

    /** Stores an item that names its region, without its own version timestamp and without replicating it. */
    private Bytes plant(String region, String id) {
        InMemoryPool pool = pools.region(region).pool();
        Table table = pool.current().get("orders");
        KeyCodec.Key key = KeyCodec.of(table).encode(Map.of("id", new AttributeValue.S(id)));
        Bytes item = IndexedTable.encoded(
                new TreeMap<>(Map.of("id", new AttributeValue.S(id), "origin", new AttributeValue.S(region))));
        Command.ArrivedItem planted =
                new Command.ArrivedItem(key.hash(), new RegionalItem(key.bytes(), item, VersionTimestamp.FIRST));
        pool.write(pool.groupOf(key.hash()), new Command.ReplicateItems(table.number(), List.of(planted), null))
                .toCompletableFuture()
                .join();
        return item;
    }

    /** Anti-entropy waits for the resend, because items that have not arrived yet are not missing. */
    @Test
    void shouldDetectThatAllItemsAreBeingResent() {
        InMemoryPool pool = pools.region(EAST).pool();
        Table table = pool.current().get("orders");
        TableReplica west = table.consumers().replicas().find(WEST);
        ReplicationProgress sent = new ReplicationProgress(pool, table, west);
        assertThat(sent.isCopying()).isCompletedWithValue(false);

        pools.partition(WEST);
        String capture = ConsumerPropagationStep.captureOf(west);
        ReadReply known = pool.read(0, new Read.GetCaptures(table.number()), true)
                .toCompletableFuture()
                .join();
        Position passed = ((ReadReply.CapturesAre) known)
                .captures()
                .find(capture)
                .progress()
                .passed();
        pool.write(0, new Command.Resend(table.number(), capture, passed));
        assertThat(sent.isCopying()).isCompletedWithValue(true);

        pools.mend();
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(sent.isCopying()).isCompletedWithValue(false);
    }

    /** A region is lost permanently after only one of the others has received its last writes. */
    @Test
    void shouldSpreadTheLastWritesOfALostRegionToAllRegions() {
        pools.partition(WEST);
        put(EUROPE, "new");
        call(EUROPE, "DeleteItem", "'Key':{'id':{'S':'old'}}");
        pools.pass(LONG_ENOUGH_MILLIS);
        pools.mend();
        pools.partition(EUROPE);
        pools.pass(LONG_ENOUGH_MILLIS);
        assertThat(has(EAST, "new")).isTrue();
        assertThat(has(WEST, "new")).isFalse();
        assertThat(has(WEST, "old")).isTrue();

        Table west = pools.region(WEST).pool().current().get("orders");
        assertThat(pools.region(EAST).compare("orders", () -> {})).isEqualTo(Map.of(west.id(), 2L));
        pools.pass(LONG_ENOUGH_MILLIS);

        assertThat(has(WEST, "new")).isTrue();
        assertThat(has(WEST, "old")).isFalse();
        assertThat(pools.region(EAST).compare("orders", () -> {})).isEqualTo(Map.of(west.id(), 0L));
    }
}
