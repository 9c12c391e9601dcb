package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Injects faults into a pool during writes, and checks that no acknowledged write is lost, strongly consistent reads
 * are never stale, and the stream reports every change once and in per-item order.
 */
class ChangesUnderFaultsTest {
    private static final int READS = 50;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration UNTIL_FULL = Duration.ofMinutes(3);
    private static final Duration CALM = Duration.ofSeconds(TestRepetition.isLong() ? 15 : 2);
    private static final Duration UNTIL_CALM = Duration.ofSeconds(10);

    /** The exit code of a member whose disk is full; see docs/failures.md. */
    private static final int EXIT_DISK_FULL = 73;

    /** The faults to inject. The pool is repaired afterwards. */
    @FunctionalInterface
    private interface FaultScenario {
        void happens(Faults faults, WatchedTable watch);
    }

    private static void watch(TestCluster cluster, String purpose, FaultScenario plot) throws InterruptedException {
        try (WatchedTable watch = new WatchedTable(cluster, purpose)) {
            try (Faults faults = new Faults(cluster)) {
                watch.awaitMoreWrites();
                plot.happens(faults, watch);
            }
            watch.assertNoAnomalies();
        }
    }

    @ClusterTest
    void shouldLoseNothingWhenLeadersAreKilled(TestCluster cluster) throws InterruptedException {
        watch(cluster, "leaders-killed", (faults, watch) -> {
            for (int i = 0; i < (TestRepetition.isLong() ? 3 : 1); i++) {
                faults.killMember(faults.leadingZone());
                watch.awaitMoreWrites();
                cluster.awaitAllMembersReady();
            }
        });
    }

    @SystemTest
    @ClusterTest
    void shouldLoseNothingWhenZonesFail(TestCluster cluster) throws InterruptedException {
        watch(cluster, "zones-killed", (faults, watch) -> {
            for (String zone : TestRepetition.isLong() ? List.of("a", "b") : List.of("a")) {
                cluster.killZone(zone);
                watch.awaitMoreWrites();
                cluster.restoreZone(zone);
                cluster.awaitAllMembersReady();
                watch.awaitMoreWrites();
            }
            watch.awaitThat("the preferred members lead", cluster::areLeadersPreferred);
            Map<String, Set<String>> leaders = cluster.leaders();
            await("no unnecessary leadership transfer occurs")
                    .during(CALM)
                    .atMost(CALM.plus(UNTIL_CALM))
                    .failFast("leaders have moved", () -> !cluster.leaders().equals(leaders))
                    .until(() -> true);
        });
    }

    @SystemTest
    @ClusterTest
    void shouldLoseNothingWhenAZoneFailsWithoutTheOperator(TestCluster cluster) throws InterruptedException {
        watch(cluster, "operator-killed", (faults, watch) -> {
            cluster.cluster().killOperator();
            watch.awaitMoreWrites();
            cluster.killZone("a");
            watch.awaitMoreWrites();
            cluster.restoreZone("a");
            watch.awaitMoreWrites();
        });
    }

    @SystemTest
    @ClusterTest
    void shouldLoseNothingWhenTheLeadingZoneIsPartitioned(TestCluster cluster) throws InterruptedException {
        watch(cluster, "partitioned", (faults, watch) -> {
            String zone = faults.leadingZone();
            OptionalLong process = faults.process(zone);

            try (ReaderInZone reader = watch.readerIn(zone)) {
                watch.awaitThat("reads in zone " + zone, () -> reader.responseCount() > READS);

                faults.partition(zone);

                // The member is isolated and has no leader. It stays in the Service for the reader, which can still
                // reach it.
                watch.awaitThat("the other zones lead all groups", () -> cluster.othersLeadAllGroups(zone));
                watch.awaitMoreWrites();
                faults.heal(zone);
                cluster.awaitAllMembersReady();
                int before = reader.responseCount();
                watch.awaitThat("more reads in zone " + zone, () -> reader.responseCount() > before + READS);
                reader.assertNeverStale();
            }
            assertThat(faults.process(zone)).as("process in the zone").isEqualTo(process);
        });
    }

    @SystemTest
    @ClusterTest
    void shouldLoseNothingWhenAClockJumps(TestCluster cluster) throws InterruptedException {
        watch(cluster, "clock-set", (faults, watch) -> {
            // The preferred leader, which leads again after this restart.
            String zone = "a";
            faults.giveClock(zone);
            watch.writeThrough(zone);
            watch.awaitThat(
                    "zone " + zone + " leads", () -> !cluster.groupsLedIn(zone).isEmpty());
            OptionalLong process = faults.process(zone);

            List<Duration> offsets = TestRepetition.isLong()
                    ? List.of(HOUR, HOUR.negated(), Duration.ZERO)
                    : List.of(HOUR, HOUR.negated());
            for (Duration offset : offsets) {
                faults.setClock(zone, offset);
                watch.awaitThat(
                        "the clock of zone " + zone + " is set by " + offset,
                        () -> MemberMetrics.clockAhead(cluster.memberEndpoint(zone))
                                .filter(ahead -> isNear(ahead, offset))
                                .isPresent());
                watch.awaitMoreWrites();
                watch.awaitThat(
                        "records carry the time of the other clocks",
                        () -> !watch.stream().ahead().isEmpty()
                                && watch.stream().ahead().stream().allMatch(ahead -> isNear(ahead, Duration.ZERO)));
            }
            assertThat(faults.process(zone)).as("process with the clock").isEqualTo(process);
        });
    }

    private static boolean isNear(Duration a, Duration b) {
        return a.minus(b).abs().compareTo(HOUR.dividedBy(2)) < 0;
    }

    @SystemTest
    @Slow
    @ClusterTest
    void shouldLoseNothingWhenADiskIsFull(TestCluster cluster) throws InterruptedException {
        // The storage node's own disk-full test always runs.
        watch(cluster, "disk-full", (faults, watch) -> {
            String zone = faults.leadingZone();
            faults.giveSmallDisk(zone);
            watch.awaitMoreWrites();

            // Filled repeatedly, because the member may free space before it needs more. It also reserves space for its
            // log, which takes large items to exhaust.
            watch.awaitThat("the member in zone " + zone + " has no space", UNTIL_FULL, () -> {
                faults.fillDisk(zone);
                watch.writeMuch();
                return !cluster.isMemberReady(zone);
            });
            // As its liveness probe would half a minute later.
            faults.killMember(zone);
            watch.awaitThat("the member in zone " + zone + " does not start for lack of space", () -> {
                faults.fillDisk(zone);
                return cluster.lastExitCode(zone).equals(OptionalInt.of(EXIT_DISK_FULL));
            });
            watch.awaitMoreWrites();
            faults.freeDisk(zone);
            cluster.awaitAllMembersReady();
            watch.awaitMoreWrites();
        });
    }
}
