package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.bank.Bank;
import dev.tepui.e2e.client.DynamoDbClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Runs a {@link Bank} workload on a new table through the pool's Service, and checks its progress and correctness. */
final class BankWatch implements AutoCloseable {
    /** The number of transfers that shows that transactions make progress. */
    private static final int MANY = 60;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * The longest time that an item stays locked after the node running its transaction fails, including an election.
     */
    private static final Duration LOCKED_AT_MOST = Duration.ofSeconds(10);

    /** An unresponsive member must not use up the time in which another member could respond. */
    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(3);

    /**
     * The member finds a new leader automatically. Retries sent while it still processes the first attempt would only
     * compete for CPU.
     */
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(5);

    private final TestCluster cluster;
    private final String table;
    private final DynamoDbClient client;
    private final LoadPacer pacer;
    private final Bank bank;

    /** Creates the table and starts the bank; {@code seed} determines what its clients do. */
    BankWatch(TestCluster cluster, String purpose, long seed) {
        this(cluster, purpose, seed, new LoadPacer());
    }

    BankWatch(TestCluster cluster, String purpose, long seed, LoadPacer pacer) {
        this.pacer = pacer;
        this.cluster = cluster;
        table = cluster.uniqueName(purpose);
        cluster.apply(Manifests.table(table));
        cluster.awaitReady(table);
        client = DynamoDbClients.withoutRetries(cluster.endpoint(), RESPONSE_WITHIN);
        bank = new Bank(client, table, seed, pacer::awaitTurn);
    }

    /** Waits until many more transfers have completed and the accounts have been summed again. */
    void awaitMoreTransfers() {
        int transfers = bank.transfers() + MANY;
        int totals = bank.totals();
        pacer.awaitAtFullSpeed("transfers continue", () -> bank.transfers() >= transfers && bank.totals() > totals);
    }

    /** Waits until the condition holds. */
    void awaitThat(String what, Callable<Boolean> condition) {
        await(what).atMost(PATIENCE).until(condition);
    }

    /** Writes to every account through the member in a zone, to assert that the last fault left no account locked. */
    void assertEveryAccountTakesWrites(String zone, String after) {
        try (DynamoDbClient member = DynamoDbClients.withoutRetries(cluster.memberEndpoint(zone), WRITTEN_WITHIN)) {
            Duration took = bank.writeToEveryAccount(member, LOCKED_AT_MOST);
            System.out.println(table + ": every account has taken a write " + took.toMillis() + " ms after " + after);
        }
    }

    /** Asserts that no client saw an incorrect result. Call it after the pool has recovered. */
    void assertNoAnomalies() throws InterruptedException {
        awaitMoreTransfers();

        List<String> findings = bank.audit();

        System.out.println(table + ": " + bank.summary());
        assertThat(findings).as("anomalies in the bank").isEmpty();
        cluster.delete(table);
    }

    @Override
    public void close() {
        bank.close();
        client.close();
    }
}
