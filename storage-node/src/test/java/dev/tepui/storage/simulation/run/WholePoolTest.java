package dev.tepui.storage.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.simulation.workload.Feature;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the simulation of a whole pool for about a minute, and with {@code SLOW=1} for half an hour. */
@Timeout(value = 90, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@IntegrationTest
class WholePoolTest {
    private static final boolean IS_SLOW = Boolean.getBoolean(Slow.PROPERTY);
    private static final int RUNS = IS_SLOW ? 2_000 : 8;

    /** These two add mostly bytes and time to a run, so only the slow variant repeats them. */
    private static final Set<Feature> REPEATED_FEATURES = IS_SLOW
            ? EnumSet.allOf(Feature.class)
            : EnumSet.complementOf(EnumSet.of(Feature.LARGE_ITEMS, Feature.LEAP));

    @TempDir
    private Path directory;

    @Test
    void shouldKeepAllPromisesUnderFaults() throws IOException {
        long first = Seed.of(WholePoolTest.class);
        Set<Situation> reached = EnumSet.noneOf(Situation.class);
        for (long seed = first; seed < first + RUNS; seed++) {
            reached.addAll(runToSuccess(Plan.of(seed)).situations().keySet());
        }
        if (RUNS >= Simulate.LONG_RUN) {
            assertThat(reached).containsExactly(Situation.values());
        }
    }

    @Test
    void shouldRepeatTheSameHistoryForTheSameSeed() throws IOException {
        Plan random = Plan.of(Seed.of(WholePoolTest.class));
        Plan plan = new Plan(
                random.seed(),
                random.groups(),
                6_000,
                REPEATED_FEATURES,
                random.faults().stream()
                        .filter(fault -> fault.atMillis() < 6_000)
                        .toList(),
                List.of());

        assertThat(runToSuccess(plan).digest()).isEqualTo(runToSuccess(plan).digest());
    }

    private Simulation runToSuccess(Plan plan) throws IOException {
        Simulation simulation = Simulation.run(plan, directory);
        if (simulation.failure() != null) {
            throw new AssertionError("the simulation has failed: " + plan, simulation.failure());
        }
        return simulation;
    }
}
