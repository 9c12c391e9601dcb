package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Leaves a default pool alone on real Kubernetes, with only the chart and Tables. The test is the cluster's storage
 * driver. It takes 50 to 90 minutes, 30 of which pass before the pool scales in, and 10 GB of disk for the volumes.
 */
class RealSelfManagedPoolTest {
    private static final int FIRST_VOLUME_MIB = 512;
    private static final int ITEM_BYTES = 32 << 10;
    private static final int ITEMS = 5 * FIRST_VOLUME_MIB * ((1 << 20) / ITEM_BYTES);

    /** 1.5 MiB per second fill the first volume as fast as 30 MiB per second fill one of the default size. */
    private static final int FIRST_ITEMS_PER_SECOND = 48;

    /** The rate once the first volume's size has been written. */
    private static final int ITEMS_PER_SECOND = 160;

    private static final String CLASS = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: expandable}
            provisioner: kubernetes.io/no-provisioner
            volumeBindingMode: WaitForFirstConsumer
            allowVolumeExpansion: true
            """;

    private RealPool pool;

    @Slow
    @KubernetesTest
    @Timeout(value = 120, unit = TimeUnit.MINUTES)
    void shouldGainCopiesAndGrowAndShrink(RealCluster cluster) throws InterruptedException {
        cluster.apply("default", CLASS);
        IntStream.range(0, 6)
                .forEach(n -> cluster.run("e2e/kubernetes/node volume expandable-%d %c %dMi"
                        .formatted(n, 'a' + n % 3, FIRST_VOLUME_MIB)));
        cluster.run("kubectl taint nodes node-b node-c not-added-yet=true:NoSchedule");
        try {
            cluster.run("helm upgrade tepui helm/tepui --namespace tepui-system --reuse-values --wait"
                    + " --set defaultPoolGrowth.maxCells=2,defaultPoolGrowth.maxVolumeSize=2304Mi"
                    + ",defaultPoolTemplate.spec.storage.storageClassName=expandable"
                    + ",defaultPoolTemplate.spec.storage.size=" + FIRST_VOLUME_MIB + "Mi");
            pool = new RealPool(cluster, cluster.newTable("self-managed", Manifests.table("documents")));
            pool.writeDuring(() -> {
                        addNodes();
                        store();
                    })
                    .assertNothingFailed();
            pool.serveDuring(this::loseTheFirstNodeAndShrink);
        } finally {
            cluster.run("kubectl taint nodes --all not-added-yet- || true");
            cluster.run("helm rollback tepui --namespace tepui-system --wait");
        }
    }

    private void addNodes() {
        assertThat(pool.status("zoneNames")).isEqualTo("a");
        pool.cluster().run("kubectl taint nodes node-b node-c not-added-yet-");
        pool.kubectl("wait storagepool/default --timeout=6m --for=condition=HighlyAvailable");
        pool.awaitSettled();
        assertThat(pool.all("pods", "spec.nodeName").split(" ")).hasSize(3).doesNotHaveDuplicates();
    }

    private void store() {
        try (DynamoDbClient client = client()) {
            CompletableFuture<Void> writer =
                    CompletableFuture.runAsync(() -> write(client), Thread.ofPlatform()::start);
            await().atMost(Duration.ofMinutes(60))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> {
                        pool.cluster().run("e2e/kubernetes/node expand");
                        return writer.isDone();
                    });
            writer.join();
        }
        pool.awaitSettled();
        assertThat(pool.status("cells") + " " + pool.status("storage.size")).isEqualTo("2 2304Mi");
    }

    private static void write(DynamoDbClient client) {
        write(client, 0, ITEMS / 5, FIRST_ITEMS_PER_SECOND);
        write(client, ITEMS / 5, ITEMS, ITEMS_PER_SECOND);
    }

    private static void write(DynamoDbClient client, int from, int to, int perSecond) {
        long start = System.nanoTime();
        for (int first = from; first < to; first += perSecond) {
            long due = start + TimeUnit.SECONDS.toNanos((first - from) / perSecond);
            await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).until(() -> System.nanoTime() >= due);
            IntStream.range(first, Math.min(to, first + perSecond))
                    .parallel()
                    .forEach(n ->
                            client.putItem(put -> put.tableName("documents").item(item(n))));
        }
    }

    private void loseTheFirstNodeAndShrink() {
        pool.cluster().cutPower("a");
        try (DynamoDbClient client = client()) {
            pool.kubectl("wait node/node-a --timeout=3m --for=condition=Ready=Unknown");
            IntStream.range(0, ITEMS)
                    .parallel()
                    .forEach(n -> assertThat(client.getItem(get -> get.tableName("documents")
                                            .key(Map.of("pk", key(n)))
                                            .consistentRead(true))
                                    .item()
                                    .equals(item(n)))
                            .as("item %d is intact", n)
                            .isTrue());
        } finally {
            pool.cluster().boot("a");
        }
        // A kept table would keep its cell.
        pool.kubectl("annotate table.tepui.dev/documents tepui.dev/deletion-policy=delete");
        pool.kubectl("delete table.tepui.dev/documents");
        await().atMost(Duration.ofMinutes(40))
                .pollInterval(Duration.ofSeconds(20))
                .until(() -> pool.status("cells").equals("1"));
        pool.awaitSettled();
        await().atMost(RealPool.PATIENCE)
                .until(() ->
                        List.of(pool.all("pvc", "metadata.name").split(" ")).size() == 3);
    }

    private DynamoDbClient client() {
        return DynamoDbClients.withSdkDefaults(pool.cluster().endpoint(pool.namespace()));
    }

    private static AttributeValue key(int number) {
        return AttributeValue.fromS("document-" + number);
    }

    private static Map<String, AttributeValue> item(int number) {
        byte[] content = new byte[ITEM_BYTES];
        new SplittableRandom(number).nextBytes(content);
        return Map.of("pk", key(number), "content", AttributeValue.fromB(SdkBytes.fromByteArray(content)));
    }
}
