package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * Property tests for rollouts in pools that already have broken members. Each case is determined by its number, which a
 * failure reports. Run more cases with {@code -DargLine=-Drollout.cases=10000}.
 */
class RolloutPropertyTest {
    private static final int CASES = Integer.getInteger("rollout.cases", Boolean.getBoolean("tepui.slow") ? 200 : 20);
    private static final int STEPS = 150;
    private static final String OLD = "old";
    private static final String NEW = "new";

    /**
     * Pools of three or five zones and up to three cells, of whose members up to half do not run. Each runs with and
     * without the feature gate MaxUnavailableStatefulSet.
     */
    private static void forEachCase(BiConsumer<Random, SimulatedMembers> test) {
        for (int number = 0; number < 2 * CASES; number++) {
            Random random = new Random(number / 2);
            SimulatedMembers members = new SimulatedMembers(3 + 2 * random.nextInt(2), 1 + random.nextInt(3), OLD);
            members.breakSome(random, random.nextDouble() / 2, OLD);
            if (number % 2 == 1) {
                members.enableMaxUnavailableGate();
            }
            try {
                test.accept(random, members);
            } catch (AssertionError failure) {
                throw new AssertionError("case " + number + ": " + members, failure);
            }
        }
    }

    @Test
    void shouldRollOutARepairToAllMembersWithoutLosingQuorum() {
        forEachCase((random, members) -> {
            for (int step = 0; step < STEPS; step++) {
                Set<Integer> serving = members.cellsThatServe();
                members.step(random, NEW);
                assertThat(members.cellsThatServe()).containsAll(serving);
            }
            assertThat(members.isDone(NEW)).isTrue();
        });
    }

    /**
     * Some members are also unreachable, and the template breaks others and is rolled back and reapplied at any time.
     * Cells that were not seen serving are exempt, because they may recover just as one of their members is released.
     */
    @Test
    void shouldKeepQuorumWithBrokenOrUnreachableMembers() {
        forEachCase((random, members) -> {
            members.breakSome(random, random.nextDouble(), NEW);
            members.hideSome(random, random.nextDouble() / 2);
            Set<Integer> serving = members.cellsThatServe();
            String template = NEW;
            for (int step = 0; step < STEPS; step++) {
                template = random.nextInt(8) > 0 ? template : template.equals(NEW) ? OLD : NEW;
                members.step(random, template);
                assertThat(members.cellsThatServe()).containsAll(serving);
            }
        });
    }

    @Test
    void shouldRollBackATemplateThatBreaksAll() {
        for (int number = 0; number < CASES; number++) {
            Random random = new Random(number);
            SimulatedMembers members = new SimulatedMembers(3, 1 + number % 3, OLD);
            members.enableMaxUnavailableGate();
            members.breakSome(random, 1, NEW);

            for (int step = 0; step < STEPS; step++) {
                members.step(random, step < STEPS / 2 ? NEW : OLD);
            }

            assertThat(members.isDone(OLD)).as("case %d: %s", number, members).isTrue();
        }
    }

    /** This holds even if any other members stall for any length of time. */
    @Test
    void shouldLoseOneMemberAtMostToATemplateThatBreaksAll() {
        forEachCase((random, members) -> {
            members.breakSome(random, 1, NEW);
            long before = members.running();
            double chance = random.nextDouble() / 2;
            for (int step = 0; step < STEPS; step++) {
                if (random.nextInt(4) == 0) {
                    members.stopSome(random, chance);
                }
                members.step(random, NEW);
            }
            assertThat(members.running()).isGreaterThanOrEqualTo(before - 1);
        });
    }
}
