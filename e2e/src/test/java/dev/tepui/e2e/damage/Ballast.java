package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.SupervisedPool.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.SimpleTables;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A table of large, incompressible items, which fills volumes and Raft logs. */
final class Ballast implements AutoCloseable {
    private static final String TABLE = "ballast";
    private static final int ITEM_BYTES = 100_000;

    /** The item that {@link #growLog} overwrites, so that the store does not grow. */
    private static final int OVERWRITTEN = -1;

    /** More than the 64 MiB after which a replica purges its log. */
    private static final long PURGE_BYTES = 68L << 20;

    private static final long PURGED_LOG_MAX_BYTES = 8 << 20;

    /** RocksDB allocates 26 MiB in advance for the manifests and the Raft log. The rest is for the load's garbage. */
    private static final long OVERHEAD_BYTES = 32 << 20;

    private final SupervisedPool pool;
    private final DynamoDbClient client;
    private int items;

    /** Creates the table. All requests go through the first member. */
    Ballast(SupervisedPool pool) {
        this.pool = pool;
        client = DynamoDbClients.of(pool.endpoint(0));
        SimpleTables.create(client, TABLE);
    }

    /**
     * Adds items until the finite volumes are this full without the entries of the Raft log, whose space a purge would
     * free. The volumes are expanded meanwhile, because small ones would wait for one purge after another.
     */
    void fill(int percent) {
        long bytes = FiniteVolumes.SIZE_BYTES * percent / 100 - OVERHEAD_BYTES - Application.BYTES;
        items = (int) Math.max(0, bytes / ITEM_BYTES);
        FiniteVolumes volumes = pool.volumes();
        pool.members().forEach(volumes::expand);
        IntStream.range(0, items).parallel().forEach(this::put);
        for (int member : pool.members()) {
            patiently("member " + member + " has finished its compactions")
                    .until(() -> pool.metric(member, "tepui_store_pending_compaction_bytes") == 0);
        }
        patiently("all members have purged their logs").until(() -> {
            pool.members().forEach(volumes::makeLow);
            return pool.members().stream()
                    .allMatch(member -> pool.bytesBelow(member, "raft/log") < PURGED_LOG_MAX_BYTES);
        });
        fitVolumes(percent);
    }

    /** Resizes the volumes, so that the stores and the logs make them this full. */
    void fitVolumes(int percent) {
        for (int member : pool.members()) {
            long used = pool.bytesBelow(member, "store") + pool.bytesBelow(member, "raft/log") + OVERHEAD_BYTES;
            pool.volumes().resize(member, used * 100 / percent);
        }
        RecoveryChecks.assertServes(pool, pool.members());
    }

    /** Writes enough to one group that its replicas are due to purge their logs. */
    void growLog() {
        for (long written = 0; written < PURGE_BYTES; written += ITEM_BYTES) {
            SupervisedPool.retry("a write succeeds", () -> put(OVERWRITTEN));
        }
    }

    /** Makes these members of a pool with one group purge all entries that exist now. */
    void purgeLogs(List<Integer> members) {
        // A purge keeps the entries since the previous one.
        for (int purge = 0; purge < 2; purge++) {
            List<Long> before = members.stream().map(pool::purges).toList();
            growLog();
            patiently("members " + members + " have purged their logs")
                    .until(() -> IntStream.range(0, members.size())
                            .allMatch(i -> pool.purges(members.get(i)) > before.get(i)));
        }
    }

    private void put(int item) {
        byte[] content = new byte[ITEM_BYTES];
        new SplittableRandom(item).nextBytes(content);
        client.putItem(put -> put.tableName(TABLE)
                .item(Map.of(
                        "pk",
                        Application.key(item).get("pk"),
                        "content",
                        AttributeValue.fromB(SdkBytes.fromByteArray(content)))));
    }

    /** Checks that a member's own replica has every item of {@link #fill}. */
    void assertComplete(int member) {
        try (DynamoDbClient own = pool.clientOf(member)) {
            SupervisedPool.retry(
                    "member " + member + " serves a scan",
                    () -> assertThat(
                                    own
                                            .scanPaginator(scan ->
                                                    scan.tableName(TABLE).projectionExpression("pk"))
                                            .items()
                                            .stream()
                                            .filter(key -> !key.equals(Application.key(OVERWRITTEN)))
                                            .count())
                            .as("items of %s on member %d", TABLE, member)
                            .isEqualTo(items));
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
