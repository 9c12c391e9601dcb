package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.e2e.client.DaxClients;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.history.LinearizabilityChecker;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.pool.StandaloneTenants;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;

/**
 * Tests that DAX clients continue while leaders are killed: no write is lost, and no strongly consistent read is stale.
 */
@SystemTest
@Timeout(240)
class AcceleratorTest {
    private static final int MEMBERS = 3;
    private static final int CLIENTS = 6;
    private static final int ENOUGH = 100;
    private static final int KILLS = TestRepetition.isLong() ? 5 : 1;

    @TempDir
    Path directory;

    private final ProjectFiles project = ProjectFiles.find();
    private final List<String> jvmOptions = project.fastStartOptions();

    @Test
    void shouldStayConsistentWhenLeadersAreKilled() throws InterruptedException {
        long seed = Long.getLong("tepui.seed", 20_261_224L);
        System.out.println("AcceleratorTest: repeat with -Dtepui.seed=" + seed);
        try (StandalonePool pool = StandalonePool.start(
                project, directory, MEMBERS, jvmOptions, addresses -> Map.of("TEPUI_ACCELERATOR", "true"))) {
            watch(pool, seed);
        }
    }

    @Test
    void shouldKeepTheTablesOfTenantsApart() throws IOException {
        Map<String, String> settings = Map.of(
                "TEPUI_ACCELERATOR",
                "true",
                "TEPUI_CACHE_STALENESS_MILLIS",
                "1000",
                "TEPUI_ACCESS_FILE",
                StandaloneTenants.writeAccessFile(directory));
        try (StandalonePool pool = StandalonePool.start(project, directory, 1, jvmOptions, addresses -> settings)) {
            StandaloneTenants.admit(pool);
            InetSocketAddress member = pool.addresses().getFirst();
            String first = StandaloneTenants.ACCOUNTS.getFirst();
            for (String account : StandaloneTenants.ACCOUNTS) {
                try (DynamoDbClient ordinary = DynamoDbClients.of(
                                uri("http", member, 8000),
                                AwsBasicCredentials.create(account, StandaloneTenants.SECRET));
                        DynamoDbClient dax =
                                DaxClients.withKey(uri("dax", member, 8111), account, StandaloneTenants.SECRET)) {
                    for (String foreign : List.of(
                            "orders", first + "~orders", "arn:aws:dynamodb:us-east-1:" + first + ":table/orders")) {
                        assertThatThrownBy(() -> dax.scan(request -> request.tableName(foreign)))
                                .isInstanceOf(DynamoDbException.class);
                    }
                    String table = table(ordinary, "orders");
                    var item = Map.of("pk", AttributeValue.fromS(account), "total", AttributeValue.fromN("1"));

                    dax.putItem(request -> request.tableName(table).item(item));

                    assertThat(List.of(dax, ordinary))
                            .allSatisfy(client -> assertThat(client.scan(request -> request.tableName(table))
                                            .items())
                                    .isEqualTo(List.of(item)));
                }
            }
        }
    }

    private void watch(StandalonePool pool, long seed) throws InterruptedException {
        try (DynamoDbClient ordinary =
                        DynamoDbClients.of(uri("http", pool.addresses().getFirst(), 8000));
                DynamoDbClient persistent =
                        DaxClients.of(uri("dax", pool.addresses().getFirst(), 8111));
                DynamoDbClient once =
                        DaxClients.withoutRetries(uri("dax", pool.addresses().getLast(), 8111));
                Ledger ledger = new Ledger(persistent, table(ordinary, "ledger"));
                History history = new History(once, table(ordinary, "history"), CLIENTS, seed)) {
            for (int i = 0; i < KILLS; i++) {
                awaitMore(ledger, history);
                int leader = leader(pool);
                pool.processes().get(leader).kill();
                awaitMore(ledger, history);
                pool.restart(leader, project, jvmOptions);
                pool.awaitReady(leader);
            }
            awaitMore(ledger, history);

            ledger.stop();
            ledger.assertNothingLost();
            history.stop()
                    .forEach((register, all) -> assertThat(LinearizabilityChecker.isLinearizable(all))
                            .as("history of %s: %s", register, all)
                            .isTrue());
            System.out.println("AcceleratorTest: " + ledger.size() + " writes, " + history.responded() + " calls");
        }
    }

    private static URI uri(String scheme, InetSocketAddress member, int port) {
        return URI.create(scheme + "://" + member.getHostString() + ":" + port);
    }

    private static String table(DynamoDbClient client, String name) {
        TestCluster.createTable(client, name);
        client.waiter().waitUntilTableExists(table -> table.tableName(name), DynamoDbClients::pollQuickly);
        return name;
    }

    private static void awaitMore(Ledger ledger, History history) {
        ledger.awaitMore(ENOUGH);
        history.awaitMore(ENOUGH);
    }

    /** The member that leads more groups than any other. */
    private static int leader(StandalonePool pool) {
        return IntStream.range(0, MEMBERS)
                .boxed()
                .max(Comparator.comparingInt(member -> MemberMetrics.groupsLedBy(
                                uri("http", pool.addresses().get(member), 8000))
                        .size()))
                .orElseThrow();
    }
}
