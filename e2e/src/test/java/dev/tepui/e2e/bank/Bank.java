package dev.tepui.e2e.bank;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.serializability.Transaction.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A transaction workload with a hundred accounts and concurrent clients. Some clients transfer money in transactions,
 * some write on condition that another account is unchanged, some read and write single accounts, and one sums all
 * accounts in one transaction. Every write appends its id to the accounts that it changes, so that the order of all
 * operations can be checked at the end.
 */
public final class Bank implements AutoCloseable {
    private static final int TRANSFERRING = 6;
    private static final int GUARDING = 3;
    private static final int SINGLE = 4;

    /** The pause between two calls of a client. It keeps the lists short and leaves CPU for the system under test. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    /** Reading all accounts produces a large response. */
    private static final Duration PAUSE_AFTER_TOTAL = Duration.ofMillis(100);

    private static final Duration FINAL_READ_WITHIN = Duration.ofSeconds(60);

    private final BankHistory books = new BankHistory();
    private final String table;
    private final Clients clients;
    private final Runnable awaitTurn;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger totals = new AtomicInteger();
    private volatile boolean stopped;

    /**
     * Opens the accounts and starts the clients.
     *
     * @param client a client that sends each request once: a retried write would be two operations, and the bank would
     *     record only one. The bank itself retries transactions with the same token
     * @param table an empty table with the partition key {@code pk} (S)
     * @param seed the seed that determines the clients' operations, but not their timing
     * @param awaitTurn blocks until a client may make its next call
     */
    public Bank(DynamoDbClient client, String table, long seed, Runnable awaitTurn) {
        this.awaitTurn = awaitTurn;
        this.table = table;
        clients = new Clients(new Requests(client, table), books);
        clients.open();
        Random seeds = new Random(seed);
        for (int i = 0; i < TRANSFERRING; i++) {
            start("transfer-" + i, seeds.nextLong(), PAUSE, clients::transfer);
        }
        for (int i = 0; i < GUARDING; i++) {
            start("guard-" + i, seeds.nextLong(), PAUSE, clients::guardedWrite);
        }
        for (int i = 0; i < SINGLE; i++) {
            start("single-" + i, seeds.nextLong(), PAUSE, clients::single);
        }
        start("total", seeds.nextLong(), PAUSE_AFTER_TOTAL, random -> total());
    }

    private void start(String name, long seed, Duration pause, Consumer<Random> call) {
        Random random = new Random(seed);
        threads.add(Thread.ofVirtual().name(name).start(() -> work(name, pause, () -> call.accept(random))));
    }

    private void work(String name, Duration pause, Runnable call) {
        while (!stopped) {
            try {
                call.run();
            } catch (RuntimeException e) {
                books.recordAnomaly(name + " met " + e);
            }
            LockSupport.parkNanos(pause.toNanos());
            awaitTurn.run();
        }
    }

    private void total() {
        if (!clients.total().isEmpty()) {
            totals.incrementAndGet();
        }
    }

    /** Returns the number of completed transfers. */
    public int transfers() {
        return clients.transfers();
    }

    /** Returns how often all accounts have been summed. */
    public int totals() {
        return totals.get();
    }

    /**
     * Checks that no transaction keeps an account locked after its initiator has died. Appends to all accounts
     * concurrently, with one UpdateItem each, and retries each until it succeeds while the clients keep running.
     *
     * @param through the client that sends the writes; it must not retry automatically
     * @param within the time after which the check fails
     * @return the time until the last write succeeded
     */
    public Duration writeToEveryAccount(DynamoDbClient through, Duration within) {
        Clients writers = new Clients(new Requests(through, table), books);
        long begin = System.nanoTime();
        // The result of the last write, by account.
        Map<String, String> left = new ConcurrentHashMap<>();
        Requests.allAccounts().forEach(key -> left.put(key, "no response yet"));
        for (String key : Requests.allAccounts()) {
            threads.add(Thread.ofVirtual().name("write-" + key).start(() -> appendOnce(writers, key, left)));
        }
        await("every account takes a write").atMost(within).until(() -> Map.copyOf(left), Map::isEmpty);
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private void appendOnce(Clients writers, String key, Map<String, String> left) {
        while (!stopped && left.containsKey(key)) {
            try {
                RequestOutcome<?> response = writers.append(key);
                left.computeIfPresent(key, (same, before) -> response.isDone() ? null : response.error());
            } catch (RuntimeException e) {
                books.recordAnomaly("a write to " + key + " met " + e);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Stops the clients, reads all accounts once more, and returns a human-readable description of every anomaly. */
    public List<String> audit() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        List<Account> end = await("all accounts are read in the end")
                .atMost(FINAL_READ_WITHIN)
                .until(clients::total, accounts -> !accounts.isEmpty());
        return books.audit(end);
    }

    /** Returns a human-readable summary of the clients' operations so far. */
    public String summary() {
        return transfers() + " transfers, " + totals() + " totals; " + books.count(Outcome.DONE) + " operations done, "
                + books.count(Outcome.REFUSED) + " rejected, " + books.count(Outcome.UNKNOWN) + " unknown";
    }

    /** Signals the clients to stop after their current call. */
    @Override
    public void close() {
        stopped = true;
    }
}
