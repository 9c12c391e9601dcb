package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StoppedLog;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.pool.integrity.copy.StateCopy;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.ReplicaStates;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this member's replica of a group from running while a poison entry stops it. The state machine stays open, so a
 * stopped catalogue still describes the tables. Only the membership's blocking thread changes anything.
 */
public final class StoppedReplicas implements ReplicaStates, StateCopy.Source {

    private static final Logger LOG = LoggerFactory.getLogger(StoppedReplicas.class);

    private final ReplicaStates states;

    private final Consensus consensus;
    private final Store store;
    private final Path directory;
    private final EntryRecords records;
    private final AcknowledgedIndexes acknowledged;
    private final Map<Integer, StateMachine> open = new ConcurrentHashMap<>();

    /** The entries that have failed in this process, by group. */
    private final Map<Integer, PoisonEntry> failed = new ConcurrentHashMap<>();

    public StoppedReplicas(ReplicaStates states, Consensus consensus, Store store, Path directory) {
        this.states = states;

        this.consensus = consensus;
        this.store = store;
        this.directory = directory;
        this.records = new EntryRecords(directory.resolve("entries"));
        this.acknowledged = new AcknowledgedIndexes(directory.resolve("acknowledged"));
    }

    /** The entries that stop groups on this member, by group. Does not block. */
    public SortedMap<Integer, PoisonEntry> entries() {
        SortedMap<Integer, PoisonEntry> entries = new TreeMap<>();
        records.unresolved().forEach(recorded -> entries.put(recorded.entry().group(), recorded.entry()));
        entries.putAll(failed);
        return entries;
    }

    @Override
    public Optional<StateMachine> openToRun(int group) {
        if (!open.containsKey(group)) {
            try {
                examine(group);
            } catch (RuntimeException failure) {
                close(group);
                throw failure;
            }
        }
        return entries().containsKey(group)
                ? Optional.empty()
                : Optional.of(new MarkingStateMachine(
                        open.get(group),
                        marker(group),
                        log(group).lastIndex(),
                        index -> acknowledged.record(group, index)));
    }

    private void examine(int group) {
        SuspectReplay replay = replay(group, open(group));
        PoisonEntry recorded = entries().get(group);
        if (recorded == null) {
            marker(group).read().flatMap(replay::run).ifPresent(entry -> stopAt(PoisonEntry.of(group, entry)));
        } else if (stateOf(recorded) == EntryState.HELD) {
            replay.tryApplyBefore(recorded.index(), recorded.position());
        }
    }

    /**
     * Tries an entry that has stopped another member. Without a leader, the replica would never learn of its commit.
     */
    void tryToApply(PoisonEntry entry) {
        int group = entry.group();
        boolean isLeaderless = consensus
                .replica(group)
                .filter(replica -> replica.leader().isEmpty() && !Readiness.isFailed(replica.status()))
                .isPresent();
        if (isLeaderless
                && stateOf(entry) == EntryState.UNAPPLIED
                && log(group).reaches(open.get(group).applied().index(), entry.position())) {
            consensus.stop(group);
            replay(group, open.get(group))
                    .run(new CrashMarker.Suspects(entry.index(), entry.position(), false))
                    .ifPresent(again -> stopAt(entry));
        }
    }

    private SuspectReplay replay(int group, StateMachine state) {
        return new SuspectReplay(group, state, log(group), marker(group));
    }

    private void stopAt(PoisonEntry entry) {
        if (reopen(entry.group()).applied().index() < entry.index()) {
            failed.put(entry.group(), entry);
        }
    }

    /** A failure may have left the state machine's memory different from the store. */
    private StateMachine reopen(int group) {
        close(group);
        return open(group);
    }

    /** May block on the disk. */
    EntryState stateOf(PoisonEntry entry) {
        return records.stateOf(entry).orElseGet(() -> {
            PoisonEntry own = entries().get(entry.group());
            if (own != null && own.index() < entry.index()) {
                return EntryState.STOPPED_EARLIER;
            }
            if (AppliedPosition.of(store, entry.group()).index() >= entry.index()) {
                return EntryState.APPLIED;
            }
            // A replica reaches a later entry only through this one.
            boolean hasPassed = own != null && own.index() > entry.index();
            long everApplied =
                    Math.max(consensus.recovery().everApplied(entry.group()), acknowledged.of(entry.group()));
            return hasPassed || everApplied >= entry.index() ? EntryState.APPLIED_EARLIER : EntryState.UNAPPLIED;
        });
    }

    /** Promises not to apply the entry, if that is still possible. */
    void hold(PoisonEntry entry) {
        if (stateOf(entry) == EntryState.UNAPPLIED) {
            boolean hasFailed = consensus
                    .replica(entry.group())
                    .map(Replica::status)
                    .filter(Readiness::isFailed)
                    .isPresent();
            consensus.stop(entry.group());
            if (hasFailed) {
                reopen(entry.group());
            }
        }
        // The replica may have applied the entry before it stopped. It is then started again.
        if (stateOf(entry) == EntryState.UNAPPLIED) {
            records.save(entry, EntryState.HELD);
        }
    }

    /** Erases the entry and its retries from the log, if the replica is still held. */
    void reject(PoisonEntry entry) {
        if (stateOf(entry) == EntryState.HELD) {
            int erased = log(entry.group()).erase(entry.index(), entry::matches);
            marker(entry.group()).clear();
            records.save(entry, EntryState.REJECTED);
            failed.remove(entry.group());
            LOG.warn("rejected a poison entry group={} index={} entries={}", entry.group(), entry.index(), erased);
        }
    }

    /** Replaces the state with an export that includes the entry. The replica keeps its log, vote and identity. */
    void rebuild(PoisonEntry entry, Path export) {
        if (open.containsKey(entry.group()) && entries().containsKey(entry.group())) {
            records.save(entry, EntryState.REBUILDING);
            long index = open.get(entry.group()).importFrom(export).index();
            marker(entry.group()).clear();
            release(entry);
            LOG.info("rebuilt a stopped replica group={} index={}", entry.group(), index);
        }
    }

    /** Lets the group run again, after another member has applied the entry. */
    void release(PoisonEntry entry) {
        records.remove(entry.group());
        failed.remove(entry.group());
    }

    /** Empty if the member has no replica of the group, or has not opened it yet. */
    @Override
    public Optional<StateMachine> stateMachine(int group) {
        return Optional.ofNullable(open.get(group));
    }

    /** Call when no replica applies entries any more. */
    public void closeFiles() {
        acknowledged.close();
    }

    @Override
    public Path directory() {
        return directory;
    }

    private StoppedLog log(int group) {
        return consensus.recovery().log(group);
    }

    private CrashMarker marker(int group) {
        return new CrashMarker(directory.resolve("applying" + group));
    }

    @Override
    public StateMachine open(int group) {
        StateMachine state = states.open(group);
        open.put(group, state);
        return state;
    }

    @Override
    public void joined(int group) {
        if (!entries().containsKey(group)) {
            states.joined(group);
        }
    }

    @Override
    public void close(int group) {
        failed.remove(group);
        open.remove(group);
        states.close(group);
    }

    @Override
    public void remove(int group) {
        if (consensus.replica(group).isEmpty()) {
            close(group);
        }
        marker(group).clear();
        states.remove(group);
    }

    @Override
    public List<Consensus.Bootstrap> bootstraps() {
        return states.bootstraps();
    }

    @Override
    public void bootstrapped(int group) {
        states.bootstrapped(group);
    }

    @Override
    public void flush() {
        states.flush();
    }
}
