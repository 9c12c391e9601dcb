package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.admission.SimulatedMember.Client;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulates clients that compete for one member, and checks shares, starvation and recovery. */
class AdmissionTest {
    private static final long ADAPTED_MILLIS = 2_000;
    private static final long MEASURED_MILLIS = 3_000;

    /** The single writes per second that use the whole CPU. */
    private static final double CAPACITY = 1e6 / SimulatedMember.write(1, 0, 1).cost();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, RandomCases.of(4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldGiveOneTableTheWholeMember(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client only = member.writer(1, 1).closedLoop(500);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(only.share()).isGreaterThan(0.98);
        assertThat(only.rejections()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShareByCostWhateverTheConnectionsAndRequestSizes(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        List<Client> clients = List.of(
                member.writer(1, 1).closedLoop(1_000),
                member.writer(2, 1).closedLoop(200),
                member.writer(3, 25).closedLoop(30));

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(clients).allSatisfy(client -> assertThat(client.share()).isCloseTo(1 / 3.0, within(0.04)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldChargeQueriesWhatTheyHaveRead(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.READS, seed);
        Client small = member.client(n -> query(1, n)).reading(20_000).closedLoop(500);
        Client large = member.client(n -> query(2, n)).reading(1_000_000).closedLoop(50);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(small.share()).isCloseTo(large.share(), within(0.05));
    }

    /** Each thousand table numbers belong to one account. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShareBetweenAccountsWhateverTheirTablesAndCapacity(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client one = member.writer(1_001, 1).closedLoop(300);
        Client hundred = member.client(
                        n -> SimulatedMember.write(2_000 + n % 100, n, 1).withProvisioned(true))
                .closedLoop(1_000);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(one.share()).isCloseTo(hundred.share(), within(0.06));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepALightAccountFastBesideAFloodOfManyTables(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client light = member.writer(1_001, 1).openLoop(100);
        member.measure(0, MEASURED_MILLIS);
        long aloneMillis = light.p99Millis();

        member.client(n -> SimulatedMember.write(2_000 + n % 100, n, 1)).closedLoop(2_000);
        member.measure(10_000, MEASURED_MILLIS);

        assertThat(light.p99Millis()).isLessThanOrEqualTo(3 * aloneMillis + 3);
        assertThat(light.rejections()).isEmpty();
    }

    private static Demand query(int table, int number) {
        Bytes position = new Bytes(new byte[] {0, (byte) number});
        return Demand.ofRange(table, position, position);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldServeProvisionedCapacityFirstWithoutStarvingOthers(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client provisioned = member.client(n -> SimulatedMember.write(1, n, 1).withProvisioned(true))
                .openLoop(0.8 * CAPACITY);
        Client flood = member.writer(2, 1).closedLoop(500);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(provisioned.rejections()).isEmpty();
        assertThat(provisioned.share()).isCloseTo(0.8, within(0.03));
        assertThat(flood.share()).isGreaterThan(0.15);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepALightTableFastBesideAFlood(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client light = member.writer(1, 1).openLoop(100);
        member.measure(0, MEASURED_MILLIS);
        long aloneMillis = light.p99Millis();

        Client flood = member.writer(2, 1).closedLoop(2_000);
        // The usual latency must not creep up while the flood lasts.
        member.measure(30_000, MEASURED_MILLIS);

        assertThat(light.p99Millis()).isLessThanOrEqualTo(3 * aloneMillis + 3);
        assertThat(light.rejections()).isEmpty();
        assertThat(flood.share()).isGreaterThan(0.8);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepSomeCpuIdleOnlyWhileALightTableIsLate(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.READS, seed);
        member.slowDown(3);
        Client light = member.reader(1).openLoop(200);
        member.measure(0, MEASURED_MILLIS);

        Client scans = member.client(n -> Demand.of(Demand.Kind.SCAN, 2))
                .reading(1_000_000)
                .closedLoop(8);
        member.measure(30_000, MEASURED_MILLIS);
        assertThat(scans.share()).isBetween(0.5, Pace.CPU_LOAD_MAX);
        assertThat(scans.rejections()).isEmpty();

        light.stop();
        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);
        assertThat(scans.share()).isGreaterThan(0.95);
    }

    /** The writes arrive through other members, whose own gates do not hold them up. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLeaveTheLogIdleBetweenBurstsWhileALightTableIsLate(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        member.slowDown(10);
        Client light = member.writer(1, 1).openLoop(30);
        member.measure(0, MEASURED_MILLIS);
        long aloneMillis = light.percentileMillis(25);

        Client flood = member.writer(2, 1).closedLoop(96);
        member.measure(10_000, 4 * MEASURED_MILLIS);

        assertThat(light.percentileMillis(25)).isLessThanOrEqualTo(2 * aloneMillis);
        assertThat(flood.share()).isCloseTo(Pace.CPU_LOAD_MAX, within(0.15));
        assertThat(flood.rejections()).isEmpty();

        light.stop();
        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(flood.share()).isGreaterThan(0.95);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLetALightTableCatchUpAfterAStall(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, seed);
        member.slowDown(5);
        Client light = member.writer(1, 1).openLoop(200);
        member.reader(3).through(Gate.READS).openLoop(100);
        member.measure(0, MEASURED_MILLIS);
        Client flood = member.writer(2, 1).closedLoop(1_500);
        // Another process takes half of the CPU, so the pace stays at its minimum.
        for (int millis = 0; millis < 20_000; millis += 2) {
            member.time.schedule(() -> member.occupy(1_000), millis);
        }
        member.time.pass(10_000);

        member.occupy(500_000);
        member.measure(5_000, MEASURED_MILLIS);

        assertThat(light.rejections()).isEmpty();
        assertThat(light.p99Millis()).isLessThan(100);
        assertThat(flood.share())
                .as("a heavy table is slowed down, not starved")
                .isGreaterThan(0.1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldPaceOnlyTheHeaviestTable(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, seed);
        member.reader(3).through(Gate.READS).openLoop(100);
        Client medium = member.writer(1, 1).openLoop(150);
        member.measure(0, MEASURED_MILLIS);
        Client heavy = member.writer(2, 1).closedLoop(100);
        // Another process takes most of the CPU, in slices that make reads late.
        for (int millis = 0; millis < 15_000; millis += 20) {
            member.time.schedule(() -> member.occupy(15_000), millis);
        }

        member.measure(10_000, MEASURED_MILLIS);

        assertThat(heavy.p99Millis()).isGreaterThan(100);
        assertThat(medium.p99Millis()).isLessThan(heavy.p99Millis() / 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotThrottleForALightTableThatIsAlwaysSlower(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.READS, seed);
        member.slowDown(5);
        Client heavy = member.reader(1).openLoop(4_000);
        member.measure(0, MEASURED_MILLIS);

        member.reader(2).withLatency(10).openLoop(50);
        member.measure(60_000, MEASURED_MILLIS);

        assertThat(heavy.rejections()).isEmpty();
        assertThat(heavy.p99Millis()).isLessThan(10);
    }

    @Test
    void shouldSpreadTheRejectionsOfABurst() {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, 1);
        List<Long> rejectedMillis = new ArrayList<>();
        long startMillis = member.time.nowMillis();
        for (int i = 0; i < 400; i++) {
            member.admission
                    .enter(Gate.WRITES, SimulatedMember.write(1, i, 10_000))
                    .thenAccept(ticket -> {
                        if (ticket.rejection() != null) {
                            rejectedMillis.add(member.time.nowMillis() - startMillis);
                        }
                    });
        }

        member.time.pass(Admission.WAIT_MAX_MILLIS);

        assertThat(member.state().waiting()).isZero();
        assertThat(rejectedMillis)
                .hasSizeGreaterThan(390)
                .allSatisfy(millis -> assertThat(Collections.frequency(rejectedMillis, millis))
                        .isLessThan(20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldThrottleOnlyTheHotKeyAndNotAskForMoreMembers(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, seed);
        Client others = member.writer(1, 1).openLoop(500);
        member.measure(0, MEASURED_MILLIS);
        long aloneMillis = others.p99Millis();

        Client hot = member.client(n -> SimulatedMember.write(1, 1 << 16, 1)).openLoop(2 * CAPACITY);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(others.rejections()).isEmpty();
        assertThat(others.p99Millis()).isLessThanOrEqualTo(3 * aloneMillis + 3);
        assertThat(hot.rejections()).containsOnlyKeys(Rejection.HOT_KEY);
        assertThat(member.admission.rejected()).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotLetScansStarveTheKeysOfTheirTable(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.READS, seed);
        Client keys = member.reader(1).openLoop(500);
        member.client(n -> Demand.of(Demand.Kind.SCAN, 1)).reading(1_000_000).closedLoop(500);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(keys.rejections()).isEmpty();
        assertThat(keys.p99Millis()).isLessThan(50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepWorkingAtTenTimesTheCapacityAndRecover(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, seed);
        member.slowDown(20);
        Client usual = member.writer(1, 1).openLoop(CAPACITY / 200);
        member.measure(0, MEASURED_MILLIS);
        long usualMillis = usual.p99Millis();

        Client flood = member.writer(1, 1).openLoop(CAPACITY / 2);
        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);
        assertThat(flood.share() + usual.share()).isGreaterThan(0.95);
        assertThat(member.state().waiting()).isLessThanOrEqualTo(2_048);
        assertThat(member.admission.rejected()).isPositive();

        flood.stop();
        member.measure(2_000, MEASURED_MILLIS);
        assertThat(usual.p99Millis()).isLessThanOrEqualTo(2 * usualMillis);
        assertThat(usual.rejections()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldServeClientsThatTimeOutBeforeTheQueueDoes(long seed) {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, seed);
        Client impatient = member.writer(1, 1).withTimeout(100).openLoop(1.2 * CAPACITY);

        member.measure(ADAPTED_MILLIS, MEASURED_MILLIS);

        assertThat(impatient.share()).isGreaterThan(0.8);
    }

    @Test
    void shouldNotLetStalledRequestsBlockTheGate() {
        SimulatedMember member = new SimulatedMember(Gate.WRITES, 1);
        Ticket stalled = member.admission
                .enter(Gate.WRITES, SimulatedMember.write(1, 0, 10_000))
                .join();

        CompletableFuture<Ticket> next = member.admission.enter(Gate.WRITES, SimulatedMember.write(1, 0, 1));
        assertThat(next).isNotDone();
        member.time.pass(Window.INTERVALS * Admission.INTERVAL_MILLIS);
        assertThat(next).isCompletedWithValueMatching(ticket -> ticket.rejection() == null);

        stalled.release();
        member.admission.enter(Gate.WRITES, SimulatedMember.write(1, 0, 10_000));
        assertThat(member.admission.enter(Gate.WRITES, SimulatedMember.write(1, 0, 1)))
                .as("the late release has made no room")
                .isNotDone();
    }

    @Test
    void shouldKeepItsWindowWhileRequestsFailSlowly() {
        SimulatedMember member = new SimulatedMember(Gate.READS, 1);
        long limit = member.state().limit();

        for (int i = 0; i < 200; i++) {
            member.admission
                    .enter(Gate.READS, Demand.ofGet(new ItemKey(1, i, null), 1))
                    .thenAccept(ticket -> member.time.schedule(ticket::release, 10_000));
            member.time.pass(100);
        }

        assertThat(member.state().limit()).isEqualTo(limit);
    }

    @Test
    void shouldNotGrowTheStackWhenCallersReleaseAtOnce() {
        SimulatedMember member = new SimulatedMember(Gate.PROPOSALS, 1);
        Ticket first = member.admission
                .enter(Gate.PROPOSALS, SimulatedMember.write(1, 0, 10_000))
                .join();
        Set<Integer> depths = new HashSet<>();
        for (int i = 0; i < 400; i++) {
            member.admission
                    .enter(Gate.PROPOSALS, SimulatedMember.write(1, i, 10_000))
                    .thenAccept(ticket -> {
                        depths.add(Thread.currentThread().getStackTrace().length);
                        ticket.release();
                    });
        }

        first.release();

        assertThat(member.state().waiting()).isZero();
        assertThat(depths).hasSize(1);
    }
}
