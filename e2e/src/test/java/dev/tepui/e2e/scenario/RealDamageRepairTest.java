package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Overwrites a block of a leader's store file on a real Kubernetes. CI does not run it. */
class RealDamageRepairTest {
    private static final String TABLE = "orders";
    private static final List<String> MEMBERS = List.of("default-a-0", "default-b-0", "default-c-0");
    private static final int ITEMS = 200;
    private static final int BLOCK_BYTES = 4096;

    private RealCluster cluster;
    private String namespace;

    @Slow
    @KubernetesTest
    void shouldRepairADamagedFileAndReportIt(RealCluster shared, @TempDir Path directory) throws IOException {
        cluster = shared;
        namespace = cluster.newPool("damage");
        List<Map<String, AttributeValue>> items =
                IntStream.range(0, ITEMS).mapToObj(RealDamageRepairTest::item).toList();
        try (DynamoDbClient client = cluster.dynamoDb(namespace)) {
            write(client, items);
            // A restart flushes the store and empties the block cache.
            MEMBERS.forEach(this::restart);
            String leader = patiently().until(this::leader, Objects::nonNull);
            String file = damageLargestFile(leader);

            assertItems(client, items);
            write(client, items);
            KubectlPlugin plugin = new KubectlPlugin(cluster, namespace, directory);
            plugin.run("verify --timeout 3m").ok();

            assertThatTheStatusReportsTheRepair(leader, file);
            assertItems(client, items);
        } finally {
            cluster.deleteNamespace(namespace);
        }
    }

    private void assertThatTheStatusReportsTheRepair(String member, String file) {
        patiently().untilAsserted(() -> {
            assertThat(status("conditions[?(@.status==\"True\")].reason")).contains("Serving", "Verified");
            assertThat(status("conditions[*].type")).doesNotContain("DataDamaged", "StorageFailing");
            assertThat(status("integrity.damage[*].member").split(" ")).containsOnly(member);
            assertThat(status("integrity.damage[*].state").split(" ")).containsOnly("Repaired");
            assertThat(events("DamageFound")).contains(member, file);
            assertThat(events("DamageRepaired")).contains(member, file);
        });
    }

    private void restart(String member) {
        kubectl("delete pod " + member);
        patiently().untilAsserted(() -> kubectl("wait --for=condition=Ready pod/" + member));
        cluster.awaitAllMembersReady(namespace);
    }

    private String leader() {
        return MEMBERS.stream()
                .filter(member -> {
                    String address = kubectl("get pod " + member + " -o jsonpath='{.status.podIP}'");
                    return MemberMetrics.groupsLedBy(URI.create("http://" + address))
                            .contains("0");
                })
                .findFirst()
                .orElse(null);
    }

    /** Returns the name of the file. */
    private String damageLargestFile(String member) throws IOException {
        Path store = Path.of("/proc/" + cluster.process(namespace, member).pid() + "/root/var/lib/tepui/store/db");
        try (Stream<Path> files = Files.list(store)) {
            Path largest = files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            try (FileChannel channel = FileChannel.open(largest, StandardOpenOption.WRITE)) {
                assertThat(channel.size()).as("the file with the items").isGreaterThan(10L * BLOCK_BYTES);
                channel.write(ByteBuffer.allocate(BLOCK_BYTES), channel.size() / 2);
            }
            return largest.getFileName().toString();
        }
    }

    private static Map<String, AttributeValue> item(int number) {
        byte[] value = new byte[BLOCK_BYTES];
        new Random(number).nextBytes(value);
        return Map.of(
                "pk", AttributeValue.fromS("item" + number), "v", AttributeValue.fromB(SdkBytes.fromByteArray(value)));
    }

    private static void write(DynamoDbClient client, List<Map<String, AttributeValue>> items) {
        items.forEach(item -> client.putItem(request -> request.tableName(TABLE).item(item)));
    }

    private static void assertItems(DynamoDbClient client, List<Map<String, AttributeValue>> items) {
        assertThat(client.scanPaginator(request -> request.tableName(TABLE).consistentRead(true)).items().stream())
                .containsExactlyInAnyOrderElementsOf(items);
    }

    private String status(String path) {
        return kubectl("get storagepool default -o jsonpath='{.status." + path + "}'");
    }

    private String events(String reason) {
        return kubectl("get events --field-selector reason=" + reason + " -o jsonpath='{.items[*].message}'");
    }

    private String kubectl(String arguments) {
        return cluster.run("kubectl --namespace " + namespace + " " + arguments);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1));
    }
}
