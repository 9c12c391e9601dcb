package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The thread pool on which JRaft runs completion callbacks. JRaft's own pool has no queue and rejects tasks when all
 * its threads are busy, for example when a leader steps down and all its proposals end together. A rejected callback
 * never runs, so this pool queues them instead.
 *
 * <p>One pool serves all groups of the process, because JRaft keeps one pool per group name forever.
 */
public final class ClosureExecutor {
    private static final int THREADS = 32;
    private static final ThreadPoolExecutor THREAD_POOL = ThreadPools.pool("raft-closure", THREADS);

    /** JRaft accepts only this class. The closures that a step submits, such as sending new entries, are brief. */
    private static final ThreadPoolExecutor POOL =
            new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable closure) {
                    if (RaftThreads.STEPS.isCurrent()) {
                        RaftThreads.STEPS.execute(closure);
                    } else {
                        THREAD_POOL.execute(closure);
                    }
                }
            };

    private static final Set<String> SERVED = ConcurrentHashMap.newKeySet();

    private ClosureExecutor() {}

    /** Registers the pool for a group name. */
    public static void register(String groupName) {
        if (SERVED.add(groupName)) {
            ThreadPoolsFactory.registerThreadPool(groupName, POOL);
        }
    }
}
