package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A log storage that reports its writes as failed while a flag is set. */
public final class FailingLog extends GroupLogStorage {
    private final AtomicBoolean failing;

    public FailingLog(LogStore store, int group, AtomicBoolean failing) {
        super(store, group);
        this.failing = failing;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        return failing.get() ? 0 : super.appendEntries(entries);
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return !failing.get() && super.truncatePrefix(firstIndexKept);
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        return !failing.get() && super.truncateSuffix(lastIndexKept);
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return !failing.get() && super.reset(nextLogIndex);
    }
}
