package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import com.alipay.sofa.jraft.util.concurrent.SingleThreadExecutor;
import java.util.Collections;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serial executors (lanes) on which JRaft handles a leader's messages to one replica, or the responses of one follower.
 * Each lane runs its tasks in order, independently of other lanes. JRaft's own executor has a thread for each, and
 * misses a message that arrives just as the thread parks (1.4.1, {@code MpscSingleThreadExecutor}). That message then
 * waits for the next one, up to 200 ms if it is a heartbeat.
 */
public final class SerialExecutors implements FixedThreadsExecutorGroup {
    /** A new lane. */
    @Override
    public SingleThreadExecutor next() {
        return new Lane();
    }

    @Override
    public void execute(int index, Runnable task) {
        next().execute(task);
    }

    @Override
    public boolean shutdownGracefully() {
        return true;
    }

    @Override
    public boolean shutdownGracefully(long timeout, TimeUnit unit) {
        return true;
    }

    /** Lanes are not tracked; each is garbage collected with its user. */
    @Override
    public Iterator<SingleThreadExecutor> iterator() {
        return Collections.emptyIterator();
    }

    private static final class Lane implements SingleThreadExecutor {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        /** The number of unfinished tasks. The caller that adds the first one schedules the lane. */
        private final AtomicInteger open = new AtomicInteger();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            if (open.getAndIncrement() == 0) {
                RaftThreads.STEPS.execute(this::work);
            }
        }

        private void work() {
            RaftThreads.runAndReport(tasks.remove());
            if (open.decrementAndGet() > 0) {
                RaftThreads.STEPS.execute(this::work);
            }
        }

        @Override
        public boolean shutdownGracefully() {
            return true;
        }

        @Override
        public boolean shutdownGracefully(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
