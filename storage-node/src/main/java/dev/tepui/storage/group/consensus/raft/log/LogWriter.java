package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.jraft.SharedDisruptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes the new entries of all groups of a member with one batch and one sync. JRaft's append would block a thread for
 * each group, so the writer takes the entries from JRaft's queues, and lets JRaft handle them once they are durable.
 * Other operations on a log keep their place in its queue, and run on a thread of their own. Thread-safe.
 */
public final class LogWriter {
    /** A batch takes no further appends beyond this size. */
    private static final int BATCH_BYTES = 1 << 20;

    private record Log(NodeImpl replica, SharedDisruptor<?> queue, GroupLogStorage storage) {
        List<LogEntry> entriesOf(Object event) {
            return JRaftFields.entriesToAppend(replica, event);
        }
    }

    private final LogStore store;
    private final Queue<Log> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isBusy = new AtomicBoolean();

    public LogWriter(LogStore store) {
        this.store = store;
    }

    /** Takes over the appends of a started replica. */
    public void serve(NodeImpl replica, LogStorage ofReplica) {
        if (JRaftFields.logQueue(replica) instanceof SharedDisruptor<?> queue
                && ofReplica instanceof GroupLogStorage storage) {
            Log log = new Log(replica, queue, storage);
            queue.scheduleWith(() -> schedule(log));
        }
    }

    /** A vote asks for the last entry through the queue, and must not wait for the sync of other groups. */
    private void schedule(Log log) {
        if (log.queue().peek(1, event -> !log.entriesOf(event).isEmpty()) == 0) {
            RaftThreads.execute(log.queue()::drain);
        } else {
            waiting.add(log);
            startIfIdle();
        }
    }

    private void startIfIdle() {
        if (!waiting.isEmpty() && isBusy.compareAndSet(false, true)) {
            RaftThreads.STEPS.executeAfterRound(this::write);
        }
    }

    private void write() {
        Batch batch = new Batch();
        try {
            while (batch.hasRoom() && !waiting.isEmpty()) {
                batch.add(waiting.remove());
            }
            if (!batch.appends.isEmpty()) {
                GroupLogStorage.writeAhead(store, batch.appends);
            }
        } finally {
            batch.completions.add(() -> {
                isBusy.set(false);
                startIfIdle();
            });
            RaftThreads.STEPS.continueWith(batch.completions);
        }
    }

    private static final class Batch {
        private final Map<GroupLogStorage, List<LogEntry>> appends = new LinkedHashMap<>();
        private final List<Runnable> completions = new ArrayList<>();
        private long bytes;

        boolean hasRoom() {
            return bytes < BATCH_BYTES;
        }

        /** Takes the appends at the head of a log's queue. */
        void add(Log log) {
            int taken = log.queue().peek(Integer.MAX_VALUE, event -> tryAdd(log.storage(), log.entriesOf(event)));
            // None was taken if the log has just failed. JRaft then rejects the first without touching the disk.
            completions.add(() -> log.queue().drain(Math.max(1, taken)));
        }

        private boolean tryAdd(GroupLogStorage log, List<LogEntry> entries) {
            if (entries.isEmpty() || !hasRoom()) {
                return false;
            }

            appends.computeIfAbsent(log, first -> new ArrayList<>()).addAll(entries);
            for (LogEntry entry : entries) {
                bytes += entry.getData() == null ? 0 : entry.getData().remaining();
            }
            return true;
        }
    }
}
