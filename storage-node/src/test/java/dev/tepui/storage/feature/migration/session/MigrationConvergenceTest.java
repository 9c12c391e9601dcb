package dev.tepui.storage.feature.migration.session;

import static dev.tepui.storage.feature.migration.session.MigratingPool.NOW_MILLIS;
import static dev.tepui.storage.feature.migration.session.MigratingPool.item;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Migrates a changing source through delayed, duplicated and lost requests, takeovers, splits and crashes. Former
 * runners keep writing. The table must end up with the source's items, and then with what clients wrote.
 */
class MigrationConvergenceTest {

    private static final int KEYS = 12;

    /** Longer than the simulated groups delay a request. */
    private static final long DELAY_MAX_MILLIS = 4_000;

    @Test
    void shouldEqualTheSourceAndKeepWhatClientsWriteAfterTheCutover() {
        RandomGenerator random = Seed.random(MigrationConvergenceTest.class);
        for (int round = 0; round < Integer.getInteger("rounds", 10); round++) {
            new Run(random).check();
        }
    }

    /** A record of the source's stream; a null value is a deletion. */
    private record SourceChange(String key, String value) {

        MigrationWrite as(long sequence) {
            return value == null
                    ? MigrationWrite.delete(item(key, "-"), sequence)
                    : MigrationWrite.put(item(key, value), sequence);
        }
    }

    private static final class Run {

        private final RandomGenerator random;
        private final MigratingPool pool;
        private final Map<String, String> source = new TreeMap<>();
        private final List<SourceChange> stream = new ArrayList<>();
        private final List<Runner> runners = new ArrayList<>();

        Run(RandomGenerator random) {
            this.random = random;
            this.pool = new MigratingPool(random);
            IntStream.range(0, KEYS).forEach(key -> source.put("k" + key, "initial"));
        }

        void check() {
            runners.add(new Runner(pool.start(Primary.TARGET, false)));
            pool.groups.makeStormy();
            for (int step = 0; step < 200; step++) {
                act(step);
                pool.time.pass(random.nextInt(20));
            }
            // A claim with an unknown outcome may still be applied, and then fences the newest runner.
            pool.time.pass(DELAY_MAX_MILLIS);
            while (runners.getLast().session.epoch() != pool.table().migration().epoch()) {
                takeOver();
                pool.time.pass(DELAY_MAX_MILLIS);
            }
            Runner last = runners.getLast();
            last.finish();
            assertThat(pool.items()).isEqualTo(source);
            assertThat(pool.items(pool.table().indexNumber(0))).isEqualTo(source);

            runners.forEach(runner -> IntStream.range(0, KEYS).forEach(key -> runner.read("k" + key)));
            untilDone(() -> last.session.cutOver(NOW_MILLIS));
            runners.stream()
                    .filter(runner -> runner != last)
                    .forEach(former -> former.send(List.of(MigrationWrite.put(item("late", "v"), 1))));
            Map<String, String> expected = new TreeMap<>(source);
            for (int key = 0; key < KEYS; key += 2) {
                assertThat(pool.put("k" + key, "client")).isInstanceOf(Reply.Written.class);
                expected.put("k" + key, "client");
            }
            pool.time.pass(DELAY_MAX_MILLIS);
            assertThat(pool.items()).isEqualTo(expected);
        }

        private void act(int step) {
            Runner runner = random.nextInt(4) == 0 ? runners.get(random.nextInt(runners.size())) : runners.getLast();
            String key = "k" + random.nextInt(KEYS);
            int action = random.nextInt(100);
            if (action < 40) {
                SourceChange change = new SourceChange(key, random.nextInt(3) == 0 ? null : "v" + step);
                source.compute(key, (same, old) -> change.value());
                stream.add(change);
            } else if (action < 70) {
                runner.follow();
            } else if (action < 92) {
                runner.read(key);
            } else if (action < 95) {
                takeOver();
            } else if (action < 97) {
                pool.groups.split(random.nextInt(pool.groups.count()));
            } else {
                pool.groups.group(random.nextInt(-1, pool.groups.count())).crash();
            }
        }

        private void takeOver() {
            runners.add(new Runner(untilDone(() -> pool.migrations.claim(pool.table()))));
        }

        private <T> T untilDone(Supplier<CompletionStage<T>> attempt) {
            for (int attempts = 0; attempts < 1_000; attempts++) {
                try {
                    return pool.await(attempt.get());
                } catch (OperationalException failed) {
                    pool.time.pass(50);
                }
            }
            throw new AssertionError("no attempt succeeded");
        }

        /** Reads the stream from its start, and takes each sequence before it reads the source. */
        private final class Runner {

            private final MigrationSession session;
            private final Set<String> read = new TreeSet<>();
            private long sequence;
            private int position;
            private int pending;

            Runner(MigrationSession session) {
                this.session = session;
            }

            void follow() {
                int end = Math.min(stream.size(), position + 5);
                send(stream.subList(position, end).stream()
                        .map(change -> change.as(++sequence))
                        .toList());
                position = end;
            }

            void read(String key) {
                read.add(key);
                send(List.of(new SourceChange(key, source.get(key)).as(++sequence)));
            }

            private void send(List<MigrationWrite> writes) {
                pending++;
                pool.time.schedule(
                        () -> session.write(writes).whenComplete((won, failure) -> {
                            pending--;
                            if (failure != null && !(failure.getCause() instanceof MigrationFencedException)) {
                                send(writes);
                            }
                        }),
                        random.nextInt(400));
            }

            void finish() {
                IntStream.range(0, KEYS)
                        .mapToObj(key -> "k" + key)
                        .filter(key -> !read.contains(key))
                        .forEach(this::read);
                while (position < stream.size()) {
                    follow();
                }
                pool.time.runUntil(() -> pending == 0, 100_000);
                // A split must be published before the items can be listed.
                pool.time.pass(1_500);
            }
        }
    }
}
