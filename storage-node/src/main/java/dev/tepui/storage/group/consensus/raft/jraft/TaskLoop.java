package dev.tepui.storage.group.consensus.raft.jraft;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs the tasks of many groups on one thread, because waking a thread costs more than most steps of a write. Once a
 * task has waited for 10 to 20 ms, more threads start, so a task that blocks cannot stop other groups. Tasks must
 * therefore be safe to run concurrently and in any order. Thread-safe.
 */
public final class TaskLoop implements Executor {
    private static final long PATIENCE_MILLIS = 10;

    /** The longest that one task can delay the others. */
    static final long DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2 * PATIENCE_MILLIS);

    private static final int RELIEF_THREADS_MAX = 16;

    /** A round ends after this many passes through the queue, even if it never becomes empty. */
    private static final int PASSES_PER_ROUND = 8;

    private static final ScheduledExecutorService WATCHDOG = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("raft-watchdog").factory());

    private final Executor delayed;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    /** The threads that will take another task. Invariant: while tasks wait, there is one, or one is starting. */
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    private int starting;
    private long added;
    private boolean isWatched;

    TaskLoop() {
        this(check -> WATCHDOG.schedule(check, PATIENCE_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** {@code delayed} runs a check after the time for which tasks may wait. */
    TaskLoop(Executor delayed) {
        this.delayed = delayed;
    }

    /** Whether the caller is one of the loop's threads. */
    public boolean isCurrent() {
        return threads.contains(Thread.currentThread());
    }

    @Override
    public void execute(Runnable task) {
        add(List.of(task), RaftThreads::execute);
    }

    /** Adds tasks, and runs them on the calling thread if the loop is idle. See {@link RaftThreads#continueWith}. */
    public void continueWith(List<Runnable> next) {
        add(next, RaftThreads::continueWith);
    }

    private void add(List<Runnable> next, Executor threadSource) {
        boolean needsThread;
        synchronized (this) {
            tasks.addAll(next);
            added += next.size();
            needsThread = tryReserveThread();
            if (!isWatched && tasks.size() > starting) {
                watch();
            }
        }
        if (needsThread) {
            threadSource.execute(this::run);
        }
    }

    private boolean tryReserveThread() {
        boolean isNeeded = !tasks.isEmpty() && threads.isEmpty() && starting == 0;
        starting += isNeeded ? 1 : 0;
        return isNeeded;
    }

    /**
     * Runs a task that may block outside the loop. If the caller is in the loop, the task first waits for the end of
     * the round, so that other groups can add to its work.
     */
    public void executeAfterRound(Runnable task) {
        executeAfter(PASSES_PER_ROUND, task);
    }

    private void executeAfter(int passes, Runnable task) {
        if (passes == 0 || !isCurrent()) {
            RaftThreads.execute(task);
            return;
        }
        execute(() -> {
            if (tryLeaveIdleLoop()) {
                RaftThreads.continueWith(task);
            } else {
                executeAfter(passes - 1, task);
            }
        });
    }

    private synchronized boolean tryLeaveIdleLoop() {
        return tasks.isEmpty() && threads.remove(Thread.currentThread());
    }

    /** Passes the loop to another thread if the caller is in it. Call it before a wait. */
    public void leave() {
        if (threads.remove(Thread.currentThread())) {
            add(List.of(), RaftThreads::execute);
        }
    }

    private void run() {
        for (Runnable task = enter(); task != null; task = take()) {
            RaftThreads.runAndReport(task);
        }
    }

    private synchronized Runnable enter() {
        starting--;
        threads.add(Thread.currentThread());
        return take();
    }

    private synchronized Runnable take() {
        return tryLeaveIdleLoop() || !isCurrent() ? null : tasks.remove();
    }

    private void watch() {
        isWatched = true;
        long due = added;
        delayed.execute(() -> {
            for (int needed = relieve(due); needed > 0; needed--) {
                RaftThreads.execute(this::run);
            }
        });
    }

    /** Dismisses the threads unless they have taken the first {@code due} tasks. Returns how many must replace them. */
    private synchronized int relieve(long due) {
        int needed = 0;
        if (added - tasks.size() < due) {
            threads.clear();
            needed = Math.max(0, Math.min(tasks.size(), RELIEF_THREADS_MAX) - starting);
            starting += needed;
        }
        isWatched = false;
        if (added > due || !tasks.isEmpty()) {
            watch();
        }
        return needed;
    }
}
