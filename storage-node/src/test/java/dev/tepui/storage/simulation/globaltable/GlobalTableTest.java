package dev.tepui.storage.simulation.globaltable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.globaltable.RegionTable.Version;
import dev.tepui.storage.simulation.globaltable.RegionTable.Write;
import dev.tepui.testing.IntegrationTest;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests convergence. Regions write the same few items while links are partitioned for hours or days, messages are lost,
 * duplicated and delayed, clocks are hours apart, items expire, and tables are lost and recreated. Afterwards all
 * regions must have the same items, equal to those that a naive evaluation of all writes yields.
 */
@Independent
@Timeout(120)
@IntegrationTest
class GlobalTableTest {
    private static final int RUNS = Integer.getInteger("simulation.runs", RandomCases.of(1_000));
    private static final int STEPS = 120;

    /** Compares field by field, independently of {@code VersionTimestamp}'s own order. */
    private static final Comparator<Write> LATER = Comparator.<Write>comparingLong(
                    write -> write.stamp().millis())
            .thenComparingInt(write -> write.stamp().counter())
            .thenComparing(write -> write.stamp().region());

    /** Returns why a run is incorrect, or null if it is correct. */
    private static String fault(long seed, Fault broken) {
        GlobalTable world = new GlobalTable(new SplittableRandom(seed), broken);
        for (int step = 0; step < STEPS; step++) {
            if (broken == Fault.COME_BACK && step == STEPS / 2) {
                world.part();
            }
            world.step();
        }
        world.settle();
        if (broken == Fault.COME_BACK) {
            world.comeBack();
            world.settle();
        }
        // Writes that only a lost table had are gone; all regions have all other writes.
        Set<Write> known = new HashSet<>();
        world.tables.forEach(table -> known.addAll(table.heard));
        if (!world.isAnyLost) {
            known.addAll(world.writes);
            if (world.repaired > 0) {
                return "comparisons had to send " + world.repaired + " items again";
            }
        }
        for (int key = 0; key < GlobalTable.KEYS; key++) {
            String wrong = fault(world, known, key);
            if (wrong != null) {
                return "item " + key + ": " + wrong + "; " + world;
            }
        }
        return null;
    }

    private static String fault(GlobalTable world, Set<Write> known, int key) {
        Write last =
                known.stream().filter(write -> write.key() == key).max(LATER).orElse(null);
        Write expected = last != null && last.exists() && last.expiresAtMillis() > world.nowMillis() ? last : null;
        for (RegionTable table : world.tables) {
            Version version = table.versions.get(key);
            Write there = version != null && version.exists() ? version.write() : null;
            if (there != expected) {
                return table.id + " has " + there + ", not " + expected;
            }
        }
        boolean isOverwritten = known.stream()
                .flatMap(write -> Stream.iterate(write.before(), Objects::nonNull, Write::before))
                .anyMatch(before -> before == last);
        return isOverwritten ? last + " has won over a write that had seen it" : null;
    }

    @Test
    void shouldHaveTheSameItemsInAllRegions() {
        long seed = Seed.of(GlobalTableTest.class);
        TreeMap<Long, String> faults = new TreeMap<>();
        for (long run = 0; run < RUNS; run++) {
            String wrong = fault(seed + run, Fault.NONE);
            if (wrong != null) {
                faults.put(run, wrong);
            }
        }
        assertThat(faults.size()).as(() -> faults.firstEntry().toString()).isZero();
    }

    /** Checks that the simulation can detect bugs at all. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldDetectEachInjectedBug(Fault broken) {
        long seed = Seed.of(GlobalTableTest.class);
        assertThat(Stream.iterate(seed, next -> next + 1).limit(RUNS).anyMatch(each -> fault(each, broken) != null))
                .isTrue();
    }
}
