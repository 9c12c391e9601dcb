package dev.tepui.storage.pool.request.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.SimulatedNodes.Outcome;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.Faults;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a table has a single budget, whichever nodes receive its requests. */
class SharedBudgetTest {
    private static final int MINUTE = 60;

    private static SimulatedNodes nodes(int count, Table table) {
        return new SimulatedNodes(count, table, new Faults(), Seed.random(SharedBudgetTest.class));
    }

    /** Uses up almost all burst capacity. */
    private static void exhaust(SimulatedNodes nodes, Table table, int units) {
        nodes.load(table, units * 20.0, 20, nodes::any);
        nodes.load(table, units * 2.0, 5, nodes::any);
    }

    /** Returns the limit that throttles the next rejected request on the first node. */
    private static Limit rejection(SimulatedNodes nodes, Table table) {
        TableCapacity capacity = nodes.nodes.getFirst().shares.of(table);
        while (capacity.throttled(null, Units.WRITE) == null) {
            capacity.take(null, Units.WRITE, 1);
        }
        return capacity.throttled(null, Units.WRITE).limit();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6})
    void shouldGrantAllBurstCapacityAtOnceAndThenTheRefillRate(int count) {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(count, table);
        for (int again = 0; again < 2; again++) {
            assertThat(nodes.load(table, 3_000, 10, nodes::any).rejected()).isZero();
            nodes.load(table, 1_000, 5, nodes::any);
            assertThat(nodes.load(table, 1_000, 10, nodes::any).begun())
                    .isCloseTo(1_000, Percentage.withPercentage(10));
            nodes.time.pass(301_000);
        }
    }

    @Test
    void shouldSustainABurstUntilBurstCapacityIsUsedUp() {
        Table table = LimitedTables.provisioned(150);
        SimulatedNodes nodes = nodes(3, table);
        assertThat(nodes.load(table, 200, 14 * MINUTE, nodes::any).rejected()).isZero();
        assertThat(nodes.load(table, 200, 4 * MINUTE, nodes::any).rejected()).isPositive();
    }

    @Test
    void shouldLetARequestOverdrawAndThrottleTheNextOnes() {
        Table table = LimitedTables.provisioned(5);
        SimulatedNodes nodes = nodes(3, table);
        exhaust(nodes, table, 5);
        nodes.time.pass(2_000);
        assertThat(nodes.nodes.get(1).write(table, 128)).isTrue();
        long scanned = nodes.time.nowMillis();
        TableCapacity capacity = nodes.nodes.get(1).shares.of(table);
        assertThat(capacity.throttled(null, Units.WRITE).retryAfterMillis()).isBetween(20_000L, 26_000L);
        while (!nodes.nodes.get(1).write(table, 1)) {
            nodes.time.pass(100);
        }
        assertThat(nodes.time.nowMillis() - scanned).isBetween(20_000L, 27_000L);
    }

    /** A node that does not know of the debt admits one request and then learns of it. */
    @Test
    void shouldMakeOtherNodesWaitForADebtToo() {
        Table table = LimitedTables.provisioned(5);
        SimulatedNodes nodes = nodes(3, table);
        exhaust(nodes, table, 5);
        nodes.time.pass(2_000);
        nodes.nodes.get(1).write(table, 128);
        assertThat(nodes.load(table, 10, 20, () -> 2).begun()).isLessThanOrEqualTo(2);
    }

    /** No partition has a lower limit than the table: all load may target one key and reach one node. */
    @Test
    void shouldGrantTheWholeBudgetToTheOnlyNodeWithLoad() {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(12, table);
        exhaust(nodes, table, 100);
        nodes.load(table, 300, 2, () -> 5);
        assertThat(nodes.load(table, 300, 10, () -> 5).begun()).isCloseTo(1_000, Percentage.withPercentage(10));
    }

    /** The node was almost idle, so it had a small share of a large balance. */
    @Test
    void shouldSoonGrantMoreToANodeThatExceededItsShare() {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(3, table);
        nodes.load(table, 90, 5, () -> 0);
        nodes.nodes.get(1).write(table, 1);
        nodes.time.pass(300);
        nodes.nodes.get(1).write(table, 5_000);

        TableCapacity capacity = nodes.nodes.get(1).shares.of(table);
        assertThat(capacity.throttled(null, Units.WRITE).retryAfterMillis()).isLessThanOrEqualTo(1_001);
        nodes.time.pass(300);
        assertThat(capacity.throttled(null, Units.WRITE)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"6, 500", "36, 500", "36, 10"})
    void shouldRarelyThrottleBelowTheLimitWhileLoadMoves(int count, int units) {
        Table table = LimitedTables.provisioned(units);
        SimulatedNodes nodes = nodes(count, table);
        exhaust(nodes, table, units);
        // The debt is paid first.
        nodes.load(table, units * 0.8, 10, nodes::any);
        Outcome all = new Outcome(0, 0);
        for (int move = 0; move < 12; move++) {
            int from = nodes.any();
            Outcome some = nodes.load(
                    table, units * 0.8, 10, () -> (from + nodes.random.nextInt(Math.max(1, count / 3))) % count);
            all = new Outcome(all.begun() + some.begun(), all.rejected() + some.rejected());
        }
        assertThat((double) all.rejected() / (all.begun() + all.rejected())).isLessThan(0.01);
    }

    @ParameterizedTest
    @CsvSource({"6, 500", "36, 100", "36, 10", "3, 1"})
    void shouldNotExceedTheRefillRateInTheLongRun(int count, int units) {
        Table table = LimitedTables.provisioned(units);
        SimulatedNodes nodes = nodes(count, table);
        exhaust(nodes, table, units);
        assertThat(nodes.load(table, units * 3, MINUTE * 2, nodes::any).begun())
                .isCloseTo(units * MINUTE * 2, Percentage.withPercentage(10));
    }

    @Test
    void shouldNotThrottleWhenTheCoordinatorFails() {
        Table table = LimitedTables.provisioned(500);
        SimulatedNodes nodes = nodes(6, table);
        exhaust(nodes, table, 500);
        nodes.load(table, 400, 20, nodes::any);
        for (int next = 1; next < 4; next++) {
            int alive = next;
            nodes.killLeader();
            // The clients of the failed node move to one other node.
            assertThat(nodes.load(table, 400, 3, () -> Math.max(nodes.any(), alive))
                            .rejected())
                    .isZero();
            nodes.lead(next);
            assertThat(nodes.load(table, 400, 10, () -> Math.max(nodes.any(), alive))
                            .rejected())
                    .isZero();
        }
    }

    @Test
    void shouldKeepTheBalanceWhenTheCoordinatorFails() {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(6, table);
        exhaust(nodes, table, 100);
        int begun = 0;
        for (int next = 1; next < 4; next++) {
            int alive = next;
            nodes.killLeader();
            begun += nodes.load(table, 500, 2, () -> Math.max(nodes.any(), alive))
                    .begun();
            nodes.lead(next);
            begun += nodes.load(table, 500, 18, () -> Math.max(nodes.any(), alive))
                    .begun();
        }
        // Without a coordinator, each node grants the full refill rate.
        assertThat(begun).isBetween(5_400, 7_500);
    }

    @Test
    void shouldEnforceOnDemandMaximumsUntilTheyAreRemoved() {
        Table table = LimitedTables.onDemand(50);
        SimulatedNodes nodes = nodes(3, table);
        exhaust(nodes, table, 50);
        assertThat(nodes.load(table, 500, 20, nodes::any).begun()).isCloseTo(1_000, Percentage.withPercentage(10));
        assertThat(rejection(nodes, table)).isEqualTo(Limit.ON_DEMAND_MAXIMUM);
        assertThat(nodes.nodes.get(0).shares.of(LimitedTables.onDemand(-1))).isSameAs(TableCapacity.UNLIMITED);
    }

    @Test
    void shouldEnforceQuotas() {
        Table table = LimitedTables.onDemand(-1);
        SimulatedNodes nodes = nodes(3, table);
        nodes.quotas = new Quotas(0, 0, 0, 100);
        exhaust(nodes, table, 100);
        assertThat(nodes.load(table, 500, 20, nodes::any).begun()).isCloseTo(2_000, Percentage.withPercentage(10));
        assertThat(rejection(nodes, table)).isEqualTo(Limit.POOL_QUOTA);
    }

    @Test
    void shouldGrantMoreAsSoonAsTheLimitIsRaised() {
        SimulatedNodes nodes = nodes(3, LimitedTables.provisioned(10));
        exhaust(nodes, LimitedTables.provisioned(10), 10);
        assertThat(nodes.load(LimitedTables.provisioned(200), 150, 10, nodes::any)
                        .rejected())
                .isLessThan(50);
    }

    /** The burst capacity shrinks, and the other nodes have their share of it. */
    @Test
    void shouldNotThrottleWhenALoweredLimitStillCoversTheLoad() {
        SimulatedNodes nodes = nodes(3, LimitedTables.provisioned(1_000));
        nodes.load(LimitedTables.provisioned(1_000), 100, 10, nodes::any);
        assertThat(nodes.load(LimitedTables.provisioned(200), 100, 5, nodes::any)
                        .rejected())
                .isZero();
    }

    @Test
    void shouldSendNoReportsWhileIdle() {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(3, table);
        nodes.load(table, 50, 60, nodes::any);
        assertThat(nodes.messages).as("of two nodes, about one a second").isBetween(80, 130);
        nodes.time.pass(2_000);
        int before = nodes.messages;
        nodes.time.pass(3_600_000);
        assertThat(nodes.messages).isEqualTo(before);
    }

    /** Throttled requests count as demand too. */
    @Test
    void shouldReportTheDemandOfTheLastMinutes() {
        Table table = LimitedTables.provisioned(100);
        SimulatedNodes nodes = nodes(3, table);
        exhaust(nodes, table, 100);
        nodes.load(table, 1_000, 3 * MINUTE, nodes::any);
        ScalableDimension writes = new ScalableDimension(table.name(), null, Units.WRITE);
        Consumption.Minute last = nodes.nodes.get(0).keeping.lastMinutes(writes).getFirst();
        assertThat(last.consumedUnits()).isCloseTo(6_000, within(600.0));
        assertThat(last.requestedUnits()).isCloseTo(60_000, within(3_000.0));
        assertThat(nodes.nodes.get(1).keeping.lastMinutes(writes)).isEmpty();
        assertThat(nodes.nodes.get(0).keeping.lastMinutes(new ScalableDimension("none", null, Units.READ)))
                .isEmpty();
    }
}
