package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.DefaultTimer;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A JRaft service provider that gives the timers of all groups one thread. Their tasks run on {@link RaftThreads},
 * because elections write votes to disk, and groups that lost their leaders together must not wait for each other.
 */
@SPI(name = "shared", priority = 10)
public final class SharedTimers extends DefaultRaftTimerFactory {
    private static final Timer CLOCK = new DefaultTimer(1, "raft-timer-");

    private static final Timer TIMER = new Timer() {
        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            return CLOCK.newTimeout(timeout -> RaftThreads.execute(() -> run(task, timeout)), delay, unit);
        }

        /** A stopping replica cancels its own timeouts. */
        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    };

    private static void run(TimerTask task, Timeout timeout) {
        try {
            task.run(timeout);
        } catch (Exception failure) {
            throw new IllegalStateException("a Raft timer failed", failure);
        }
    }

    @Override
    public Timer getElectionTimer(boolean shared, String name) {
        return TIMER;
    }

    @Override
    public Timer getVoteTimer(boolean shared, String name) {
        return TIMER;
    }

    @Override
    public Timer getStepDownTimer(boolean shared, String name) {
        return TIMER;
    }

    @Override
    public Timer getSnapshotTimer(boolean shared, String name) {
        return TIMER;
    }
}
