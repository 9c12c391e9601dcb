package dev.tepui.e2e.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** Tests the bank's audit: it reports no anomaly on a healthy pool, and detects transactions that are not atomic. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class BankTest {
    private static final int TRANSFERS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    static Path directory;

    private static StandalonePool pool;
    private static DynamoDbClient client;

    @BeforeAll
    static void start() {
        pool = StandalonePool.start(
                ProjectFiles.find(), directory, 1, ProjectFiles.find().fastStartOptions());
        InetSocketAddress address = pool.addresses().getFirst();
        client = DynamoDbClients.withoutRetries(
                URI.create("http://" + address.getHostString() + ":" + address.getPort()));
    }

    @AfterAll
    static void stop() {
        client.close();
        pool.close();
    }

    @Test
    void shouldReportNoAnomalyOnAHealthyPool() throws InterruptedException {
        String table = createTable("healthy");
        try (Bank bank = new Bank(client, table, seed(), () -> {})) {
            awaitTransfers(bank);
            bank.writeToEveryAccount(client, PATIENCE);

            List<String> findings = bank.audit();

            System.out.println("BankTest: " + bank.summary());
            assertThat(findings).isEmpty();
            assertThat(bank.totals()).isPositive();
        }
    }

    @SystemTest
    @ParameterizedTest
    @EnumSource
    void shouldDetectTornTransactions(TornClient.Flaw flaw) throws InterruptedException {
        String table = createTable(flaw.name());
        DynamoDbClient torn = new TornClient(client, flaw);
        try (Bank bank = new Bank(torn, table, seed(), () -> {})) {
            awaitTransfers(bank);

            List<String> findings = bank.audit();

            System.out.println("BankTest: " + flaw + ": " + bank.summary() + "; for example "
                    + findings.stream().limit(4).toList());
            assertThat(findings).isNotEmpty();
        }
    }

    private static void awaitTransfers(Bank bank) {
        await().atMost(PATIENCE).until(() -> bank.transfers() >= TRANSFERS && bank.totals() > 0);
    }

    private static long seed() {
        long seed = Long.getLong("tepui.seed", 20_261_128L);
        System.out.println("BankTest: repeat with -Dtepui.seed=" + seed);
        return seed;
    }

    private static String createTable(String name) {
        client.createTable(request -> request.tableName(name)
                .attributeDefinitions(AttributeDefinition.builder()
                        .attributeName("pk")
                        .attributeType(ScalarAttributeType.S)
                        .build())
                .keySchema(KeySchemaElement.builder()
                        .attributeName("pk")
                        .keyType(KeyType.HASH)
                        .build())
                .billingMode(BillingMode.PAY_PER_REQUEST));
        client.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
        return name;
    }
}
