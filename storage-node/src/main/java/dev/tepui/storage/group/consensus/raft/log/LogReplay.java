package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.store.StoreException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads a group's log without JRaft, which applies nothing while the group has no leader. Blocks. */
public final class LogReplay {
    private static final int BATCH_ENTRIES_MAX = 512;
    private static final int BATCH_BYTES_MAX = 2 << 20;

    private final int group;
    private final GroupLogStorage log;

    public LogReplay(LogStore store, int group) {
        this.group = group;
        this.log = new GroupLogStorage(store, group);
        LogStorageOptions options = new LogStorageOptions();
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        options.setConfigurationManager(new ConfigurationManager());
        if (!log.init(options)) {
            throw new StoreException("cannot read the Raft log of " + Replica.nameOf(group), null);
        }
    }

    /** The position of the last entry; {@code applied} if the log is empty. */
    public Position last(Position applied) {
        long index = log.getLastLogIndex();
        return index == 0 ? applied : new Position(index, entry(index).getId().getTerm());
    }

    /** Whether the log has that entry. By Raft's log matching property it then has all earlier ones, too. */
    public boolean contains(Position position) {
        LogEntry entry = log.getEntry(position.index());
        return entry != null && entry.getId().getTerm() == position.term();
    }

    /** Passes the commands after one index and up to another to {@code apply}, in batches. */
    public void replay(long after, long upTo, Consumer<List<StateMachine.Entry>> apply) {
        List<StateMachine.Entry> batch = new ArrayList<>();
        int bytes = 0;
        for (long index = Math.max(after + 1, log.getFirstLogIndex()); index <= upTo; index++) {
            LogEntry entry = entry(index);
            if (entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                ByteBuffer data = entry.getData().duplicate();
                byte[] command = new byte[data.remaining()];
                data.get(command);
                batch.add(new StateMachine.Entry(index, entry.getId().getTerm(), command));
                bytes += command.length;
            }
            if (!batch.isEmpty() && (index == upTo || batch.size() >= BATCH_ENTRIES_MAX || bytes >= BATCH_BYTES_MAX)) {
                apply.accept(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
        }
    }

    long lastIndex() {
        return log.getLastLogIndex();
    }

    /** See {@link GroupLogStorage#erase}. */
    void erase(List<StateMachine.Entry> entries) {
        log.erase(entries);
    }

    private LogEntry entry(long index) {
        LogEntry entry = log.getEntry(index);
        if (entry == null) {
            throw new StoreException("cannot read Raft log entry " + index + " of " + Replica.nameOf(group), null);
        }
        return entry;
    }
}
