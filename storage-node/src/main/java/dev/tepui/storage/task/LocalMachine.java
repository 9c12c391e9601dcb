package dev.tepui.storage.task;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The machine on which this process runs. */
public final class LocalMachine implements Machine {
    /** The only instance. */
    public static final Machine INSTANCE = new LocalMachine();

    private static final int IDLE_THREAD_SECONDS = 15;

    private final Path schedulerStatistics = Path.of("/proc/thread-self/schedstat");

    private final boolean hasSchedulerStatistics = Files.isReadable(schedulerStatistics);
    private final Random random = new SecureRandom();

    private final PauseDetector pauses = new PauseDetector(System.nanoTime());

    private LocalMachine() {
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("pause-detector").factory())
                .scheduleWithFixedDelay(
                        () -> pauses.tick(System.nanoTime()), 0, PauseDetector.TICK_NANOS, TimeUnit.NANOSECONDS);
    }

    @Override
    public long pausedNanos(long periodNanos) {
        return pauses.pausedNanos(System.nanoTime(), periodNanos);
    }

    @Override
    public long cpuWaitNanos() {
        try {
            return hasSchedulerStatistics ? parseCpuWait(Files.readString(schedulerStatistics)) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Linux reports a thread's time on a CPU, its time in the run queue, and its number of time slices. */
    static long parseCpuWait(String statistics) {
        return Long.parseLong(statistics.split(" ")[1]);
    }

    @Override
    public long epochMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public UUID uuid() {
        return UUID.randomUUID();
    }

    @Override
    public int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Override
    public Thread newThread(String name, Runnable task) {
        return Thread.ofPlatform().daemon().name(name).unstarted(task);
    }

    @Override
    public Thread newWaitingThread(String name, Runnable task) {
        return Thread.ofVirtual().name(name).unstarted(task);
    }

    @Override
    public ExecutorService newPool(String name, int threads, int queuedMax) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(queuedMax),
                Thread.ofPlatform().daemon().name(name + "-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public boolean await(CompletableFuture<?> future, long millis) throws InterruptedException {
        CountDownLatch completed = new CountDownLatch(1);
        future.whenComplete((result, failure) -> completed.countDown());
        return completed.await(millis, TimeUnit.MILLISECONDS);
    }
}
