package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Injects faults into a pool while transactions transfer money between accounts, and checks that the history is
 * serializable, the total never changes, and no account stays locked.
 */
class TransactionsTest {
    /** Longer than any lease, so that other members take over the paused member's groups without its knowledge. */
    private static final Duration PAUSE = Duration.ofSeconds(6);

    /** The faults to inject. The pool is repaired afterwards. */
    @FunctionalInterface
    private interface FaultScenario {
        void happens(Faults faults, BankWatch bank);
    }

    private static void watch(TestCluster cluster, String purpose, FaultScenario plot) throws InterruptedException {
        long seed = Long.getLong("tepui.seed", 20_261_128L);
        System.out.println("TransactionsTest: repeat with -Dtepui.seed=" + seed);
        try (BankWatch bank = new BankWatch(cluster, purpose, seed)) {
            try (Faults faults = new Faults(cluster)) {
                bank.awaitMoreTransfers();
                plot.happens(faults, bank);
            }
            bank.assertNoAnomalies();
        }
    }

    private static String anotherThan(String zone) {
        List<String> zones = LocalCluster.ZONES;
        return zones.get((zones.indexOf(zone) + 1) % zones.size());
    }

    @ClusterTest
    void shouldStaySerializableWhenLeadersAreKilled(TestCluster cluster) throws InterruptedException {
        watch(cluster, "bank-leaders-killed", (faults, bank) -> {
            for (int i = 0; i < (TestRepetition.isLong() ? 2 : 1); i++) {
                String zone = faults.leadingZone();
                faults.killMember(zone);
                bank.assertEveryAccountTakesWrites(anotherThan(zone), "the leader in zone " + zone + " was killed");
                bank.awaitMoreTransfers();
                cluster.awaitAllMembersReady();
            }
        });
    }

    @Slow
    @ClusterTest
    void shouldStaySerializableWhenZonesFail(TestCluster cluster) throws InterruptedException {
        // The combined-faults test covers this in CI.
        watch(cluster, "bank-zones-killed", (faults, bank) -> {
            for (String zone : TestRepetition.isLong() ? List.of("a", "b") : List.of("a")) {
                cluster.killZone(zone);
                bank.assertEveryAccountTakesWrites(anotherThan(zone), "zone " + zone + " died");
                bank.awaitMoreTransfers();
                cluster.restoreZone(zone);
                cluster.awaitAllMembersReady();
                bank.awaitMoreTransfers();
            }
        });
    }

    @SystemTest
    @Slow
    @ClusterTest
    void shouldStaySerializableWhenTheLeadingZoneIsPartitioned(TestCluster cluster) throws InterruptedException {
        // The transaction simulation, which always runs, covers this too.
        watch(cluster, "bank-partitioned", (faults, bank) -> {
            String zone = faults.leadingZone();
            OptionalLong process = faults.process(zone);

            faults.partition(zone);
            bank.assertEveryAccountTakesWrites(anotherThan(zone), "zone " + zone + " was partitioned");
            bank.awaitThat("zone " + zone + " is not ready", () -> !cluster.isMemberReady(zone));
            bank.awaitMoreTransfers();

            faults.heal(zone);
            bank.assertEveryAccountTakesWrites(anotherThan(zone), "zone " + zone + " was back");
            cluster.awaitAllMembersReady();
            bank.awaitMoreTransfers();
            assertThat(faults.process(zone)).as("process in the zone").isEqualTo(process);
        });
    }

    @Slow
    @ClusterTest
    void shouldStaySerializableWhenALeaderIsPaused(TestCluster cluster) throws InterruptedException {
        // The combined-faults test covers this in CI.
        watch(cluster, "bank-paused", (faults, bank) -> {
            String zone = faults.leadingZone();
            OptionalLong process = faults.process(zone);
            long begin = System.nanoTime();

            faults.pause(zone);
            bank.assertEveryAccountTakesWrites(anotherThan(zone), "the leader in zone " + zone + " was paused");
            bank.awaitMoreTransfers();
            bank.awaitThat("the pause has lasted long enough", () -> System.nanoTime() - begin > PAUSE.toNanos());

            // The member now sends the messages that were pending when it was paused, although it is no longer the
            // leader.
            faults.resume(zone);
            bank.assertEveryAccountTakesWrites(anotherThan(zone), "the member in zone " + zone + " resumed");
            cluster.awaitAllMembersReady();
            bank.awaitMoreTransfers();
            assertThat(faults.process(zone)).as("paused process").isEqualTo(process);
        });
    }

    @Slow
    @ClusterTest
    void shouldStaySerializableWhenGroupsAreSplit(TestCluster cluster) throws InterruptedException {
        // The combined-faults test covers this in CI.
        watch(cluster, "bank-divided", (faults, bank) -> {
            for (int group = 0; group < 3; group++) {
                GroupSplit split = GroupSplit.begin(cluster, "a", group);
                bank.awaitMoreTransfers();
                split.awaitDone();
                bank.assertEveryAccountTakesWrites("b", "group " + group + " was split");
                bank.awaitMoreTransfers();
            }
        });
    }

    @SystemTest
    @ClusterTest
    void shouldStaySerializableUnderCombinedFaults(TestCluster cluster) throws InterruptedException {
        watch(cluster, "bank-mix", (faults, bank) -> {
            // A group is being split, a leader is paused, and its successor is killed.
            String pausedZone = faults.leadingZone();
            GroupSplit split = GroupSplit.begin(cluster, anotherThan(pausedZone), 2);
            faults.pause(pausedZone);
            bank.assertEveryAccountTakesWrites(
                    anotherThan(pausedZone), "the leader in zone " + pausedZone + " was paused");
            String killed = anotherThan(pausedZone);
            faults.killMember(killed);
            faults.resume(pausedZone);
            bank.assertEveryAccountTakesWrites(
                    pausedZone, "zone " + pausedZone + " resumed and " + killed + " was killed");
            bank.awaitMoreTransfers();
            cluster.awaitAllMembersReady();
            split.awaitDone();

            // The transactions in flight exist only in the Raft logs.
            cluster.killAllMembers();
            cluster.awaitAllMembersReady();
            bank.assertEveryAccountTakesWrites("a", "all members were killed and restarted");
            bank.awaitMoreTransfers();
        });
    }
}
