package dev.tepui.storage.pool.integrity.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ScrubberTest {

    private static final long WEEK_MILLIS = Duration.ofDays(7).toMillis();

    @TempDir
    Path directory;

    private final List<String> verified = new CopyOnWriteArrayList<>();
    private volatile boolean failsAtB;

    @Test
    void shouldResumeAfterARestartWithTheFileThatItHasNotChecked() {
        failsAtB = true;
        Scrubber first = start();
        first.requestPass();
        await().until(() -> verified.contains("b"));
        first.close();
        failsAtB = false;

        Scrubber second = start();
        second.requestPass();

        await().until(() -> second.progress().startedAtMillis() == 0);
        second.close();
        assertThat(verified).containsExactly("a", "b", "b", "c");
        assertThat(second.progress().verifiedAtMillis())
                .isEqualTo(first.progress().startedAtMillis());
    }

    @Test
    void shouldFinishATerabyteWellWithinTheIntervalOfThePreviousPass() {
        Scrubber.Progress idle = new Scrubber.Progress(1, 1, 0, false, "", 0, 0);

        Scrubber.Progress atTheEnd =
                idle.begun(idle.dueMillis(WEEK_MILLIS), false).at("z", 1L << 40, 1L << 40);

        assertThat((double) atTheEnd.dueMillis(WEEK_MILLIS) / WEEK_MILLIS).isBetween(0.74, 0.76);
    }

    @Test
    void shouldBeginAgainAfterTheClockHasBeenSetBack() {
        Scrubber.Progress corrected = new Scrubber.Progress(1, WEEK_MILLIS, 0, false, "", 0, 0).validAt(5);

        assertThat(corrected.verifiedAtMillis()).isZero();
        assertThat(corrected.dueMillis(WEEK_MILLIS)).isEqualTo(5);
    }

    private Scrubber start() {
        VerifiableFiles files = new VerifiableFiles() {
            @Override
            public Map<Path, Long> list() {
                return Map.of(Path.of("a"), 1L, Path.of("b"), 1L, Path.of("c"), 1L);
            }

            @Override
            public void verify(Path file, Pacer pacer) {
                boolean fails = failsAtB && file.endsWith("b");
                verified.add(file.toString());
                if (fails) {
                    throw new OperationalException("too many open files");
                }
            }
        };
        Scrubber scrubber = new Scrubber(
                List.of(files),
                DamageReports.NONE,
                directory.resolve("scrub"),
                WEEK_MILLIS,
                new StoppedClock(),
                new BackgroundBudget(new StoppedClock(), 1));
        scrubber.start();
        return scrubber;
    }

    /** Runs only what is due at once. */
    private static final class StoppedClock implements LocalScheduler {
        @Override
        public long nowMillis() {
            return 0;
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            if (delayMillis == 0) {
                task.run();
            }
        }
    }
}
