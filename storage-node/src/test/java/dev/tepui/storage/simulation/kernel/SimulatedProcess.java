package dev.tepui.storage.simulation.kernel;

import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timing;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A process that can be paused and killed. Its threads are virtual threads that the {@link EventLoop} carries, so
 * blocking code runs unchanged, and another thread continues only when it blocks.
 */
public final class SimulatedProcess implements Timing, Machine {
    private static final int WAKE_UP_MAX_MICROS = 300;
    private static final int STALL_MAX_MICROS = 3_000_000;
    private static final Constructor<?> THREAD_BUILDER = threadBuilder();

    private final EventLoop loop;
    private final String name;
    private final LongSupplier clockAheadMillis;
    private final ThreadFactory threads;
    private final List<Runnable> postponed = new ArrayList<>();
    private double stalledShare;
    private int pauses;
    private boolean isAlive = true;

    /** {@code name} is also the host name. */
    public SimulatedProcess(EventLoop loop, String name, LongSupplier clockAheadMillis) {
        this.loop = loop;
        this.name = name;
        this.clockAheadMillis = clockAheadMillis;
        Executor carrier = step ->
                execute(step, loop.random().nextInt(loop.chance(stalledShare) ? STALL_MAX_MICROS : WAKE_UP_MAX_MICROS));
        try {
            threads = ((Thread.Builder.OfVirtual) THREAD_BUILDER.newInstance(carrier))
                    .uncaughtExceptionHandler((thread, failure) -> loop.fail(failure))
                    .factory();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The JDK has no public API that selects the scheduler of a virtual thread. */
    private static Constructor<?> threadBuilder() {
        try {
            Constructor<?> builder = Thread.ofVirtual().getClass().getDeclaredConstructor(Executor.class);
            builder.setAccessible(true);
            return builder;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a task that does not block, unless the process has been killed by then. */
    public void execute(Runnable task, long delayMicros) {
        loop.schedule(this, task, delayMicros);
    }

    /** Runs a task on a new thread. The result completes at its end. If the task fails, so does the simulation. */
    public CompletableFuture<Void> spawn(String thread, Runnable task) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        newThread(thread, () -> {
                    task.run();
                    end.complete(null);
                })
                .start();
        return end;
    }

    void deliver(Runnable task) {
        if (isRunning()) {
            task.run();
        } else if (isAlive) {
            postponed.add(task);
        }
    }

    /** Sets how often a thread continues seconds late, while the rest of the process runs. */
    public void stallThreads(double share) {
        stalledShare = share;
    }

    /** Suspends the process until a matching {@link #resume}. */
    public void suspend() {
        pauses++;
    }

    public void resume() {
        pauses--;
        postponed.forEach(task -> execute(task, 0));
        postponed.clear();
    }

    /** Runs none of its tasks and threads again, not even their {@code finally} blocks. */
    public void kill() {
        isAlive = false;
    }

    public boolean isAlive() {
        return isAlive;
    }

    public boolean isRunning() {
        return isAlive && pauses == 0;
    }

    public String name() {
        return name;
    }

    public EventLoop loop() {
        return loop;
    }

    @Override
    public long nowMillis() {
        return loop.nowMicros() / 1_000;
    }

    @Override
    public long nowNanos() {
        return loop.nowMicros() * 1_000;
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        execute(task, TimeUnit.MILLISECONDS.toMicros(Math.min(delayMillis, Integer.MAX_VALUE)));
    }

    @Override
    public long epochMillis() {
        return EventLoop.START_EPOCH_MILLIS + nowMillis() + clockAheadMillis.getAsLong();
    }

    @Override
    public Random random() {
        return loop.random();
    }

    @Override
    public UUID uuid() {
        return new UUID(random().nextLong(), random().nextLong());
    }

    @Override
    public int processors() {
        return 2;
    }

    @Override
    public Thread newThread(String thread, Runnable task) {
        Thread created = threads.newThread(task);
        created.setName(thread);
        return created;
    }

    @Override
    public Thread newWaitingThread(String thread, Runnable task) {
        return newThread(thread, task);
    }

    @Override
    public ExecutorService newPool(String pool, int size, int queuedMax) {
        return new SimulatedThreadPool(task -> newThread(pool, task), size, queuedMax);
    }

    @Override
    public boolean await(CompletableFuture<?> future, long millis) throws InterruptedException {
        Stages.await(future.handle((result, failure) -> (Void) null).acceptEither(after(millis), ended -> {}));
        return future.isDone();
    }
}
