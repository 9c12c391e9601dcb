package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.jraft.ApplyQueue;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.snapshot.ExportingSnapshotStorage;
import dev.tepui.storage.group.consensus.raft.snapshot.GroupExport;
import dev.tepui.storage.group.consensus.raft.snapshot.SavedPosition;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.OperationalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts JRaft's callbacks to the {@link StateMachine} port. JRaft calls everything except the flush serially per
 * group; fields that other threads read are volatile.
 */
public final class JRaftStateMachine extends StateMachineAdapter implements ExportingSnapshotStorage.Source {
    /** Receives events in order with applying. No method may take the group's lock, see {@link ApplyQueue}. */
    interface Listener {
        /** This replica leads {@code term}, and an entry of that term is committed. */
        void onLead(long term);

        /** This replica is no longer the leader. */
        void onStopLeading();

        /** This replica has stepped down because it lost quorum. Called after {@link #onStopLeading}. */
        void onMajorityLost();

        /** This replica follows a leader of {@code term}. */
        void onFollow(long term);

        /** This configuration is committed. Called after each election and each membership change. */
        void onMembers(Configuration members);

        /** See {@link StateMachine#SKIPPED}. Blocks, and throws if the entry is not erased. */
        void onSkipped(StateMachine.Entry entry);
    }

    private static final Logger LOG = LoggerFactory.getLogger(JRaftStateMachine.class);

    /** Bounds the commands in memory. The state machine bounds their effects. */
    private static final int BATCH_ENTRIES_MAX = 512;

    private static final int BATCH_BYTES_MAX = 2 << 20;

    /** A larger batch is not applied in the Raft loop, however brief the previous ones were. */
    private static final int LOOP_BYTES_MAX = 32 << 10;

    private static final byte[] NOTHING = {};

    private final int group;
    private final StateMachine delegate;
    private final Executor storageThreads;
    private final Listener listener;
    private final QuorumWaits waits = new QuorumWaits();
    /** Exports being written or sent: while there is one, the log must not be purged. */
    private final Set<GroupExport> exports = ConcurrentHashMap.newKeySet();

    private final ApplyWatch watch = new ApplyWatch();
    private volatile long batches;
    private volatile boolean isImporting;

    private volatile long appliedSinceSave;
    private volatile long bytesSinceSave;
    private volatile long leaderChanges;
    private long leaderTerm;
    private volatile long ledTerm;
    /** The term of the leader that this replica currently follows; otherwise 0. */
    private volatile long followedTerm;

    private volatile String failure;
    private volatile LeaderCommit leaderCommit;

    /** The commit index in the leader's latest message, and when that arrived by {@link System#nanoTime}. */
    public record LeaderCommit(long index, long atNanos) {}

    public JRaftStateMachine(int group, StateMachine delegate, Executor storageThreads, Listener listener) {
        this.group = group;
        this.delegate = delegate;
        this.storageThreads = storageThreads;
        this.listener = listener;
    }

    @Override
    public int group() {
        return group;
    }

    @Override
    public StateMachine delegate() {
        return delegate;
    }

    @Override
    public Set<GroupExport> exports() {
        return exports;
    }

    /** Commands applied since the log was last purged. */
    public long appliedSinceSave() {
        return appliedSinceSave;
    }

    /** Bytes of those commands. */
    long bytesSinceSave() {
        return bytesSinceSave;
    }

    /** See {@link dev.tepui.storage.group.consensus.Replica#applyingNanos}. */
    long applyingNanos() {
        return waits.applyingNanos();
    }

    QuorumWaits waits() {
        return waits;
    }

    /** The number of terms with a leader that this replica has seen, not counting the first one after its start. */
    public long leaderChanges() {
        return leaderChanges;
    }

    /** JRaft reports a term again if a leadership transfer fails or a follower regains contact with its leader. */
    private void countLeader(long term) {
        if (leaderTerm != 0 && term > leaderTerm) {
            leaderChanges++;
        }
        leaderTerm = Math.max(leaderTerm, term);
    }

    /** Null until a leader has sent something. */
    public LeaderCommit leaderCommit() {
        return leaderCommit;
    }

    /** Applies committed entries that JRaft does not know to be committed. It skips them when it learns that. */
    synchronized void applyCommitted(List<StateMachine.Entry> entries) {
        if (!apply(entries, Collections.nCopies(entries.size(), null))) {
            throw new OperationalException("cannot apply committed entries: " + failure);
        }
    }

    /** Polls the progress of this machine's replica. One thread at a time, every {@code DiskAssessment#POLL_MILLIS}. */
    Replica.Progress pollProgress(NodeImpl replica) {
        long applied = JRaftFields.applier(replica).getLastAppliedIndex();
        LeaderCommit heard = leaderCommit;
        boolean isBehind = heard != null
                && heard.index() > applied
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heard.atNanos())
                        < replica.getOptions().getElectionTimeoutMs();
        return watch.poll(
                applied + batches, !isImporting && !new ApplyQueue(replica).isEmpty(), isImporting || isBehind);
    }

    /** Why this replica stopped, or null. */
    public String failure() {
        return failure;
    }

    /**
     * Notifies a replica's state machine of entries from its leader.
     *
     * @return false if the replica must not accept them, because it needs a Raft snapshot instead
     */
    public static boolean admitEntries(RaftServerService replica, AppendEntriesRequest request) {
        JRaftStateMachine machine = of(replica);
        if (machine == null) {
            return true;
        }
        boolean isWholeLog = request.getPrevLogIndex() == 0 && request.getEntriesCount() > 0;
        if (isWholeLog && machine.delegate.applied().index() == 0 && !machine.delegate.canBeReplayed()) {
            return false;
        }
        machine.delegate.arrived(arrival(request));
        if (request.getCommittedIndex() > 0) {
            machine.leaderCommit = new LeaderCommit(request.getCommittedIndex(), System.nanoTime());
        }
        return true;
    }

    /**
     * Notifies a replica's state machine of a repeated heartbeat. Returns false unless it follows in that term, and has
     * applied the commit. JRaft may have missed that, and learns it only from an ordinary heartbeat.
     */
    public static boolean admitHeartbeat(NodeImpl replica, long term, long committed) {
        JRaftStateMachine machine = of(replica);
        boolean follows = machine != null
                && machine.followedTerm == term
                && replica.getNodeState() == State.STATE_FOLLOWER
                && GroupServices.of(replica).term() == term
                && JRaftFields.applier(replica).getLastAppliedIndex() >= committed;
        if (follows) {
            machine.leaderCommit = new LeaderCommit(committed, System.nanoTime());
        }
        return follows;
    }

    /** Returns the last term in which a replica has led its group since it started; 0 if it has not. */
    public static long ledTerm(RaftServerService replica) {
        JRaftStateMachine machine = of(replica);
        return machine == null ? 0 : machine.ledTerm;
    }

    /** Returns null while the replica starts. */
    static JRaftStateMachine of(ExportingSnapshotStorage.Sources sources) {
        return (JRaftStateMachine) sources.machine();
    }

    private static JRaftStateMachine of(RaftServerService replica) {
        NodeOptions options = ((NodeImpl) replica).getOptions();
        return options != null && options.getFsm() instanceof JRaftStateMachine machine ? machine : null;
    }

    static StateMachine.Arrival arrival(AppendEntriesRequest request) {
        List<byte[]> commands = new ArrayList<>(request.getEntriesCount());
        int start = 0;
        for (EntryMeta entry : request.getEntriesList()) {
            int end = start + (int) entry.getDataLen();
            boolean isCommand = entry.getType() == EntryType.ENTRY_TYPE_DATA;
            commands.add(isCommand ? request.getData().substring(start, end).toByteArray() : NOTHING);
            start = end;
        }
        return new StateMachine.Arrival(
                request.getTerm(), request.getPrevLogIndex(), commands, request.getCommittedIndex());
    }

    @Override
    public void onApply(Iterator iterator) {
        skipApplied(iterator);
        List<StateMachine.Entry> entries = new ArrayList<>();
        List<Closure> waiting = new ArrayList<>();
        while (iterator.hasNext()) {
            int bytes = 0;
            while (iterator.hasNext() && entries.size() < BATCH_ENTRIES_MAX && bytes < BATCH_BYTES_MAX) {
                byte[] command = bytes(iterator.getData());
                bytes += command.length;
                entries.add(new StateMachine.Entry(iterator.getIndex(), iterator.getTerm(), command));
                waiting.add(iterator.done());
                iterator.next();
            }
            if (bytes > LOOP_BYTES_MAX) {
                RaftThreads.STEPS.leave();
            }
            if (!apply(entries, waiting)) {
                // The count includes the iterator's current entry, if there is one, which has not been applied.
                int rolledBack = entries.size() + (iterator.hasNext() ? 1 : 0);
                iterator.setErrorAndRollback(rolledBack, new Status(RaftError.ESTATEMACHINE, failure));
                return;
            }
            count(entries.size(), bytes);
            entries.clear();
            waiting.clear();
        }
    }

    /** After a start, the store already has most of the log. The first entry's size stands for that of the others. */
    private void skipApplied(Iterator iterator) {
        long first = iterator.getIndex();
        if (iterator.hasNext() && first < delegate.applied().index()) {
            long bytesEach = iterator.getData().remaining();
            JRaftFields.skipPast(iterator, delegate.applied().index());
            long skipped = iterator.getIndex() - first;
            count(skipped, skipped * bytesEach);
        }
    }

    private static byte[] bytes(ByteBuffer data) {
        if (data.hasArray() && data.arrayOffset() == 0 && data.array().length == data.remaining()) {
            return data.array();
        }
        byte[] copy = new byte[data.remaining()];
        data.duplicate().get(copy);
        return copy;
    }

    private synchronized boolean apply(List<StateMachine.Entry> entries, List<Closure> waiting) {

        waits.beginBatch(System.nanoTime());
        try {
            delegate.applyAll(entries, (reply, offset) -> {
                if (reply == StateMachine.SKIPPED) {
                    listener.onSkipped(entries.get(offset));
                }
                if (waiting.get(offset) instanceof Proposal proposal) {
                    long index = entries.get(offset).index();
                    proposal.applied(index, reply, waits.nanosOf(index));
                }
            });
            waits.endBatch(delegate.applied().index(), System.nanoTime());
            batches++;
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "cannot apply Raft log entries; stopping the replica group={} firstIndex={}",
                    group,
                    entries.getFirst().index(),
                    e);
            failure = FailureText.of(e);
            waiting.forEach(done -> fail(done, e));
            return false;
        }
        return true;
    }

    private static void fail(Closure done, Throwable e) {
        if (done != null) {
            done.run(new Status(RaftError.ESTATEMACHINE, "cannot apply the entry: %s", FailureText.of(e)));
        }
    }

    private void count(long applied, long bytes) {
        appliedSinceSave += applied;
        bytesSinceSave += bytes;
    }

    /**
     * Nothing is copied: the state is in the node's store already, it only has to be flushed before JRaft may purge the
     * log. JRaft took the index of this snapshot just before this call on this thread, so every entry up to it has been
     * applied and the flush covers it.
     */
    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        if (!exports.isEmpty()) {
            done.run(new Status(RaftError.EBUSY, "a Raft snapshot of this group is being sent"));
            return;
        }
        StateMachine.Position applied = delegate.applied();
        appliedSinceSave = 0;
        bytesSinceSave = 0;
        storageThreads.execute(() -> done.run(save(writer, applied)));
    }

    private Status save(SnapshotWriter writer, StateMachine.Position applied) {
        try {
            StateMachine.Position flushed = delegate.flush();
            if (flushed.index() < applied.index()) {
                throw new IllegalStateException(
                        "the store was flushed only up to index " + flushed.index() + " of " + applied.index());
            }
            // Not the flushed position: JRaft's snapshot index corresponds to this one, and later entries are still in
            // the log.
            new SavedPosition(false, applied).write(Path.of(writer.getPath()));
            return writer.addFile(SavedPosition.FILE)
                    ? Status.OK()
                    : new Status(RaftError.EIO, "cannot register the position file");
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot flush the store before purging the Raft log; stopping the replica group={}", group, e);
            failure = FailureText.of(e);
            return new Status(RaftError.EIO, "cannot flush the store: %s", FailureText.of(e));
        }
    }

    @Override
    public synchronized boolean onSnapshotLoad(SnapshotReader reader) {
        RaftThreads.STEPS.leave();
        Path directory = Path.of(reader.getPath());
        try {
            new SnapshotDirectory(directory.getParent()).verify(Damage.Finder.SNAPSHOT);
            SavedPosition saved = SavedPosition.read(directory);
            long applied = delegate.applied().index();
            Path state = directory.resolve(SavedPosition.STATE);
            if (applied < saved.position().index()) {
                if (!saved.exported()) {
                    throw new IllegalStateException(
                            "the store has lost data: it ends at index " + applied + ", but was flushed"
                                    + " up to index " + saved.position().index()
                                    + " before the Raft log was purged");
                }
                LOG.info(
                        "importing a Raft snapshot group={} index={} term={}",
                        group,
                        saved.position().index(),
                        saved.position().term());
                importOrDelete(state);
            }
            // What was imported is in the store now; keeping it here would double the disk space.
            DirectoryTrees.delete(state);
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot load a Raft snapshot; stopping the replica group={} directory={}", group, directory, e);
            failure = FailureText.of(e);
            return false;
        }
    }

    /** Without the damaged files, the next start finds that the replica lacks its state, and requests it again. */
    private void importOrDelete(Path state) throws IOException {
        isImporting = true;
        try {
            delegate.importFrom(state);
        } catch (DamageException | IllegalArgumentException e) {
            DirectoryTrees.delete(state);
            throw e;
        } finally {
            isImporting = false;
        }
    }

    @Override
    public synchronized void onLeaderStart(long term) {
        countLeader(term);
        ledTerm = term;
        delegate.lead(term);
        listener.onLead(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        listener.onStopLeading();
        if (status.getRaftError() == RaftError.ERAFTTIMEDOUT) {
            listener.onMajorityLost();
        }
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        countLeader(context.getTerm());
        followedTerm = context.getTerm();
        listener.onFollow(context.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        followedTerm = 0;
        super.onStopFollowing(context);
    }

    @Override
    public void onConfigurationCommitted(Configuration members) {
        listener.onMembers(members);
    }

    @Override
    public void onError(RaftException e) {
        LOG.error("stopping the replica after an error group={}", group, e);
        if (failure == null) {
            failure = FailureText.of(e);
        }
        listener.onStopLeading();
    }
}
