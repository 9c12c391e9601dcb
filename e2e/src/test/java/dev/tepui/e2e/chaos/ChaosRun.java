package dev.tepui.e2e.chaos;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.SimpleTables;
import dev.tepui.e2e.scenario.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Plays rounds with consecutive seeds on one pool, and meanwhile watches for exits and outages. */
final class ChaosRun {
    private static final String LEDGER_TABLE = "ledger";
    private static final Duration BURST_LIMIT = Duration.ofSeconds(10);
    private static final int WRITES_PER_DEADLINE = 250;
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(100);

    private final ChaosPool pool;
    private final JsonClient client;
    private final Journal journal;
    private final int percent;
    private volatile long seed;

    /** {@code percent} scales the duration of bursts and the number of small writes. */
    ChaosRun(ChaosPool pool, JsonClient client, Journal journal, int percent) {
        this.pool = pool;
        this.client = client;
        this.journal = journal;
        this.percent = percent;
    }

    /** The seed of the latest round. */
    long seed() {
        return seed;
    }

    /** Returns after the last seed, or throws at the first failure. */
    void play(LongStream seeds) throws InterruptedException, ExecutionException {
        try (DynamoDbClient retrying = DynamoDbClients.of(pool.healthyMembers().getFirst())) {
            SimpleTables.create(retrying, LEDGER_TABLE);
            List<DynamoDbClient> clients =
                    pool.healthyMembers().stream().map(pool::client).toList();
            try (Ledger ledger = Ledger.paced(clients, LEDGER_TABLE);
                    AvailabilityProbe probe = new AvailabilityProbe(pool, LEDGER_TABLE)) {
                watch(probe, () -> {
                    for (PrimitiveIterator.OfLong next = seeds.iterator(); next.hasNext(); ) {
                        seed = next.nextLong();
                        play(Round.of(seed), ledger, probe);
                    }
                    ledger.stop();
                    ledger.assertNothingLost(retrying);
                    return null;
                });
            }
        }
    }

    private void watch(AvailabilityProbe probe, Callable<Void> rounds) throws InterruptedException, ExecutionException {
        FutureTask<Void> task = new FutureTask<>(rounds);
        Thread thread = Thread.ofPlatform().name("rounds").daemon().start(task);
        try {
            boolean ended;
            do {
                ended = thread.join(WATCH_INTERVAL);
                pool.assertNoUnexpectedExit();
                probe.assertAvailable();
            } while (!ended);
            task.get();
        } catch (AssertionError | ExecutionException e) {
            pool.dumpThreads();
            throw e;
        } finally {
            thread.interrupt();
            thread.join(Duration.ofSeconds(20));
        }
    }

    private void play(Round round, Ledger ledger, AvailabilityProbe probe) throws Exception {
        journal.add("seed=" + round.seed() + " " + round.table() + " " + round.items());
        Duration burstLimit = BURST_LIMIT.multipliedBy(percent).dividedBy(100);
        int smallWrites = round.smallWrites() * percent / 100;
        TableWorkload workload = new TableWorkload(round, pool, client, journal);
        workload.createTable();
        workload.load(burstLimit.multipliedBy(2));
        pool.assertWithinMemoryLimit();

        pool.inject(round);
        for (Burst burst : round.duringFault()) {
            workload.send(burst, burstLimit);
            if (round.fault() == Fault.ALL_DISKS_STALL) {
                // The stall lasts until the first burst has timed out.
                pool.healDisks();
            }
        }
        journal.add("awaiting smallWrites=" + smallWrites);
        // One deadline for all of them would demand a rate, which depends on the machine.
        for (int left = smallWrites; left > 0; left -= WRITES_PER_DEADLINE) {
            ledger.awaitMore(Math.min(left, WRITES_PER_DEADLINE));
        }
        // The end of the fault must not be what ends an outage.
        probe.awaitService();

        pool.endFault();
        workload.send(round.duringRecovery(), burstLimit);
        pool.awaitRecovery();
        workload.finish();
        pool.assertWithinMemoryLimit();
        journal.add("passed seed=" + round.seed() + " longestOutageMillis="
                + probe.takeLongestOutage().toMillis());
    }
}
