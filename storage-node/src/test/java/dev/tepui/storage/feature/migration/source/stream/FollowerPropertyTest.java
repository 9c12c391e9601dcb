package dev.tepui.storage.feature.migration.source.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.property.Seed;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Compares what a follower delivers with a plain array of the source's items, under random faults. */
class FollowerPropertyTest {
    private static final int RUNS = Integer.getInteger("runs", 25);
    private static final int STEPS = 600;
    private static final long HOUR = Duration.ofHours(1).toMillis();

    @Test
    void shouldEqualTheSourceWheneverItHasCaughtUpAndReportNoGapWithoutTrimming() {
        RandomGenerator seeds = Seed.random(FollowerPropertyTest.class);
        for (int i = 0; i < RUNS; i++) {
            assertThat(new Run(seeds.nextLong(), false).gaps()).as("run %d", i).isZero();
        }
    }

    @Test
    void shouldReportAGapInsteadOfLosingTrimmedChanges() {
        RandomGenerator seeds = Seed.random(FollowerPropertyTest.class);
        int gaps = 0;
        for (int i = 0; i < RUNS; i++) {
            gaps += new Run(seeds.nextLong(), true).gaps();
        }
        assertThat(gaps).isGreaterThan(RUNS / 2);
    }

    private static final class Run {
        private final long seed;
        private final boolean trims;
        private final RandomGenerator random;
        private final SimulatedMigration migration;
        private final SimulatedStream source;

        /** The last version of each key that the current follower has delivered. */
        private long[] versions;

        private Bytes checkpoint;
        private int gaps;

        Run(long seed, boolean trims) {
            this.seed = seed;
            this.trims = trims;
            random = new SplittableRandom(seed);
            migration = new SimulatedMigration(random);
            source = migration.source;
        }

        int gaps() {
            source.faultRate = random.nextDouble(0.1);
            advanceHours(random.nextInt(30));
            start();
            for (int step = 0; step < STEPS; step++) {
                changeSource();
                disturb();
                follow(step == STEPS - 1 || random.nextInt(100) == 0);
            }
            return gaps;
        }

        private void start() {
            migration.start();
            checkpoint = migration.follower.checkpoint();
            versions = new long[SimulatedStream.KEYS];
        }

        /** The lower keys are written more often, so that some shards stay idle. */
        private void changeSource() {
            if (random.nextInt(3) == 0) {
                source.write(random.nextInt(1 + random.nextInt(SimulatedStream.KEYS)), random.nextInt(4) == 0);
            }
            if (random.nextInt(40) == 0) {
                source.close(random.nextInt(SimulatedStream.KEYS), random.nextInt(3) == 0, 1_500);
            }
        }

        private void advanceHours(int hours) {
            for (int i = 0; i < hours; i++) {
                source.nowMillis += HOUR;
                source.write(random.nextInt(SimulatedStream.KEYS), false);
                source.close(random.nextInt(SimulatedStream.KEYS), false, 0);
                if (trims) {
                    source.trim(source.nowMillis - 24 * HOUR);
                }
            }
        }

        private void disturb() {
            if (random.nextInt(20) == 0) {
                checkpoint = migration.follower.checkpoint();
            }
            if (trims && random.nextInt(300) == 0) {
                source.trim(source.nowMillis - random.nextInt(3_000));
            }
            if (random.nextInt(100) == 0) {
                advanceHours(random.nextInt(4) == 0 ? random.nextInt(40) : 0);
                migration.resume(checkpoint);
                versions = new long[SimulatedStream.KEYS];
            }
        }

        private void follow(boolean drains) {
            try {
                if (drains) {
                    migration.drain();
                    assertThat(migration.target).as("seed %d", seed).isEqualTo(source.table);
                } else {
                    migration.step();
                }
                checkOrder();
            } catch (SourceException gap) {
                assertThat(gap.kind()).isEqualTo(SourceException.Kind.STREAM_GAP);
                gaps++;
                migration.delivered.clear();
                start();
            }
        }

        private void checkOrder() {
            for (SourceChange change : migration.delivered) {
                int key = (int) SimulatedStream.number(change.key());
                if (change.newImage() != null) {
                    long version = SimulatedStream.number(change.newImage());
                    assertThat(version).as("seed %d", seed).isGreaterThan(versions[key]);
                    versions[key] = version;
                }
            }
            migration.delivered.clear();
        }
    }
}
