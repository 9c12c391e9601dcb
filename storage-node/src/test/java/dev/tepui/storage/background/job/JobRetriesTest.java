package dev.tepui.storage.background.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.simulation.RealTime;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks on the real state machines that jobs which cannot succeed eventually fail. */
@IntegrationTest
class JobRetriesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** So many attempts take more than an hour. */
    private static final int SPLIT_NEEDED_AFTER = 150;

    private final InMemoryPool pool = new InMemoryPool();
    private final VirtualTime time = new VirtualTime();
    private final JobScheduler.Parts parts = new JobScheduler.Parts(
            pool,
            pool::current,
            group -> true,
            FakePoolTime.of(pool::nowMillis),
            new BackgroundRunner(time, new BackgroundBudget(time, 1)),
            () -> false);

    @TempDir
    private Path volumes;

    @BeforeEach
    void begin() {
        pool.stopBackups(true);
        pool.write(Replica.CATALOGUE, new Command.RaiseVersion(PoolVersion.NEWEST));
        beginJob("job_1");
    }

    private void beginJob(String id) {
        Job job = new Job(
                id, new Job.Import(0, "{}"), 2, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null);
        pool.write(Replica.CATALOGUE, new Command.BeginJob(job, null));
    }

    @Test
    void shouldFailAfterAnHourOfOutage() {
        AtomicInteger attempts = runUntilFailed(
                new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "no route to the store", null));

        assertThat(job().failure().code()).isEqualTo("RetriesExhausted");
        assertThat(job().failure().message()).contains("no route to the store");
        assertThat(attempts).hasValueGreaterThan(5);
    }

    @Test
    void shouldWaitForAStorageQuotaUntilThePoolNeedsASplit() {
        AtomicInteger attempts = runUntilFailed(new Groups.QuotaExceededException());

        assertThat(attempts).hasValueGreaterThanOrEqualTo(SPLIT_NEEDED_AFTER);
        assertThat(job().failure().code()).isEqualTo("StorageQuotaExceeded");
    }

    @Test
    void shouldFailAfterAFewUnexpectedErrors() {
        runUntilFailed(new IllegalStateException("a bug"));

        assertThat(job().failure().message())
                .contains("5 times", "internal error")
                .doesNotContain("a bug");
    }

    @Test
    void shouldFailWhenTheSamePartHasKilledTwoMembers() {
        crash("a", 0);
        crash("b", 1);
        restart("a");
        restart("b");
        assertThat(job().status()).as("after one crash in each part").isEqualTo(Job.Status.RUNNING);

        crash("c", 0);
        restart("c");

        assertThat(job().status()).isEqualTo(Job.Status.FAILED);
        assertThat(job().failure().code()).isEqualTo("MemberCrashed");
    }

    @Test
    void shouldNotCountAnOrderlyShutdownOrAFinishedPart() throws InterruptedException {
        AttemptJournal journal = journal("a");
        CrashGuard guard = new CrashGuard(parts, journal);
        guard.guard((job, part) -> {
                    assertThat(journal("a").crashed()).as("while the part runs").hasSize(1);
                    return Job.Counts.NONE;
                })
                .run(job(), 0);
        assertThat(journal("a").crashed()).isEmpty();

        journal.add(job().id(), 1, UUID.randomUUID());
        guard.close();

        assertThat(journal("a").crashed()).isEmpty();
    }

    @Test
    void shouldReportThatAJobIsQueuedUntilItStarts() {
        beginJob("job_2");
        Map<String, CountDownLatch> ends = Map.of("job_1", new CountDownLatch(1), "job_2", new CountDownLatch(1));
        try (RealTime clock = new RealTime();
                BackgroundRunner runner = new BackgroundRunner(clock, new BackgroundBudget(clock, 1))) {
            new JobScheduler(
                            new JobScheduler.Parts(
                                    pool,
                                    pool::current,
                                    group -> true,
                                    FakePoolTime.of(pool::nowMillis),
                                    runner,
                                    () -> false),
                            Map.of(Job.Import.class, (job, part) -> {
                                ends.get(job.id()).await();
                                return Job.Counts.NONE;
                            }))
                    .start();
            await().atMost(PATIENCE).until(() -> job("job_2").failure() != null);
            assertThat(job("job_2").failure().code()).isEqualTo("Queued");
            assertThat(job().failure()).isNull();

            ends.get("job_1").countDown();

            await().atMost(PATIENCE).until(() -> job("job_2").failure() == null);
            assertThat(job("job_2").done()).isEmpty();
        }
    }

    private void crash(String member, int part) {
        journal(member).add(job().id(), part, UUID.randomUUID());
    }

    private void restart(String member) {
        CrashGuard guard = new CrashGuard(parts, journal(member));
        JobWork work = guard.guard((job, part) -> Job.Counts.NONE);
        assertThat(work.isReady(job(), 0)).as("before the crash is reported").isFalse();
        guard.start();
        time.pass(1_000);
        assertThat(work.isReady(job(), 0)).isTrue();
        assertThat(journal(member).crashed()).isEmpty();
    }

    private AttemptJournal journal(String member) {
        return new AttemptJournal(volumes.resolve(member));
    }

    private AtomicInteger runUntilFailed(RuntimeException failure) {
        AtomicInteger attempts = new AtomicInteger();
        FastTime fast = new FastTime();
        JobScheduler jobs = new JobScheduler(
                new JobScheduler.Parts(
                        pool,
                        pool::current,
                        group -> true,
                        FakePoolTime.of(pool::nowMillis),
                        new BackgroundRunner(fast, new BackgroundBudget(fast, 1)),
                        () -> attempts.get() >= SPLIT_NEEDED_AFTER),
                Map.of(Job.Import.class, (job, part) -> {
                    attempts.incrementAndGet();
                    throw failure;
                }));
        jobs.start();
        try {
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(() -> {
                // The clock stays within reach of the attempts, however slow the machine is.
                fast.millis.updateAndGet(now -> Math.min(now + 60_000, attempts.get() * 240_000L + 60_000));
                return job().status() == Job.Status.FAILED;
            });
        } finally {
            jobs.close();
            fast.timer.shutdownNow();
        }
        return attempts;
    }

    private Job job() {
        return job("job_1");
    }

    private Job job(String id) {
        return pool.current().jobs().get(id);
    }

    /** Runs tasks on a real thread, by a clock that the test advances. */
    private static final class FastTime implements LocalScheduler {
        private final ScheduledExecutorService timer =
                new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
        private final AtomicLong millis = new AtomicLong();

        @Override
        public long nowMillis() {
            return millis.get();
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            timer.schedule(task, Math.min(delayMillis, 1), TimeUnit.MILLISECONDS);
        }
    }
}
