package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Consensus.GroupSpec;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.NodeRecord.Origin;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and deletes this node's replicas, and records each change in the {@link NodeRecord} in a crash-safe
 * order. Changes run on the membership's blocking thread.
 *
 * <p>A replica that may have lost what it promised never votes. A replica gets the initial members only if this node
 * has belonged to the pool since its bootstrap and the group's log has no configuration yet. In every other case it
 * starts without members and learns them from the log or from a leader.
 */
final class ReplicaLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLifecycle.class);

    private final Supplier<Placement> placement;
    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final ReplicaStates replicas;
    private final MembershipClient calls;
    private final StateSources sources;
    private final SplitBootstrapper bootstraps;

    /** The groups whose replicas have their logs and votes, but cannot run because their state is lost. */
    private final Set<Integer> stateless = new ConcurrentSkipListSet<>();

    /** The groups that the record no longer lists, but whose data could not be deleted yet. */
    private final Set<Integer> undeleted = new TreeSet<>();

    ReplicaLifecycle(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            ReplicaStates replicas,
            MembershipClient calls,
            StateSources sources) {
        this.sources = sources;
        this.placement = placement;
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
        this.replicas = replicas;
        this.calls = calls;
        this.bootstraps = new SplitBootstrapper(self, directory, consensus, replicas, this::resume);
    }

    /** Creates the replicas of groups that come from a split. */
    SplitBootstrapper bootstraps() {
        return bootstraps;
    }

    /** Completes the node's record and handles damaged Raft logs. Call it once, before the first replica starts. */
    void recover() {
        if (record().bootstrap() == null) {
            Set<Integer> bootstrapped = record().origin() == Origin.FORMED
                    ? Set.copyOf(this.placement.get().groupsOf(self))
                    : Set.of();
            directory.save(record().withBootstrap(bootstrapped));
        }
        Set<Integer> lost = consensus.lost(record().joined());
        if (!lost.isEmpty()) {
            bootstraps.removeCompletedRecords();
            // Load the placement to find the other holders. The applied state is valid even if its log is damaged.
            replicas.open(Replica.CATALOGUE);
            replicas.close(Replica.CATALOGUE);
            lost.forEach(this::discardLost);
        }
    }

    /**
     * A replica with a damaged log is recovered as if all its data were lost: from the other members, after they have
     * removed it. Until then none of its data is deleted, in case they have no quorum without it.
     */
    private void discardLost(int group) {
        if (isLearner(group)) {
            // Has promised nothing.
            consensus.forget(group);
            replicas.remove(group);
        } else if (calls.otherHolders(group).isEmpty()) {
            throw new DataDirectoryException(
                    DataDirectoryException.Kind.DAMAGED,
                    "the Raft log of " + Replica.nameOf(group) + " has lost durable entries, and no other"
                            + " member has a replica. Restore the data directory from a copy; the damaged log is in"
                            + " raft/log-damaged");
        } else if (record().replicas().contains(group)) {
            LOG.warn("the Raft log is damaged; restoring the replica from the other members group={}", group);
            directory.save(record().without(group));
        }
    }

    boolean isHere(int group) {
        return record().holds(group) && !stateless.contains(group) || isLearner(group);
    }

    /** Returns a live, thread-safe view. */
    Set<Integer> stateless() {
        return Collections.unmodifiableSet(stateless);
    }

    /** Gives a replica a new state, unless it no longer lacks one. The next reconciliation starts it. */
    void importState(int group, Path export) {
        if (stateless.contains(group) && record().replicas().contains(group)) {
            try {
                long index = replicas.open(group).importFrom(export).index();
                LOG.info("copied the state of a replica group={} index={}", group, index);
            } finally {
                replicas.close(group);
            }
            stateless.remove(group);
        }
    }

    /** Starts a replica that is, or may by now be, in its group's configuration from its existing data. */
    void resume(int group) {
        if (stateless.contains(group)) {
            return;
        }
        startReplica(group, record().bootstrap().contains(group));
        if (isHere(group)) {
            replicas.joined(group);
        }
    }

    /**
     * Starts an empty replica that is not in its group's configuration. This is persisted first: once the replica runs,
     * a leader may add it at any time, and the group may then need it even after a crash.
     */
    void restart(int group) {
        bootstraps.clearOrigins(this.placement.get(), group);
        forget(group);
        directory.save(record().withArriving(group));
        startReplica(group, false);
    }

    /** Returns whether a replica that started empty is running and waiting to be added. */
    boolean isArriving(int group) {
        return record().arriving().contains(group) && consensus.replica(group).isPresent();
    }

    private void startReplica(int group, boolean bootstrap) {
        Placement placement = this.placement.get();
        boolean initial = bootstrap || isLearner(group);
        List<String> voters = initial ? addresses(bootstrappers(placement, group)) : List.of();
        List<String> learners = initial ? addresses(placement.learners(group)) : List.of();
        Optional<StateMachine> opened = replicas.openToRun(group);
        try {
            if (opened.isPresent() && hasLostState(group, opened.get())) {
                awaitState(group, opened.get().hasCompleteState());
                return;
            }
            BooleanSupplier isOnlyCopy = () ->
                    group != Replica.CATALOGUE && calls.otherHolders(group).isEmpty();
            opened.map(state -> new OnlyCopyStateMachine(group, state, isOnlyCopy, sources))
                    .ifPresent(state -> consensus.start(new GroupSpec(group, voters, learners, state)));
        } catch (RuntimeException failure) {
            replicas.close(group);
            throw failure;
        }
    }

    /** Without other holders nothing can restore the state, and starting the replica reports that. */
    private boolean hasLostState(int group, StateMachine state) {
        return !consensus.canResume(group, state) && !calls.otherHolders(group).isEmpty();
    }

    private void awaitState(int group, boolean isComplete) {
        LOG.warn("the store lacks the state of a replica; restoring it from the other members group={}", group);
        replicas.close(group);
        if (isLearner(group)) {
            forget(group);
            startReplica(group, false);
        } else {
            if (!isComplete) {
                // The remains are of no use, and the new state may need their space.
                replicas.remove(group);
            }
            stateless.add(group);
        }
    }

    /** A data group is bootstrapped by this node's cell, wherever it is now; the catalogue by the first cell. */
    private List<Member> bootstrappers(Placement placement, int group) {
        int cell = group == Replica.CATALOGUE ? 0 : self.cell();
        // The engine must know if a learner's log may have a single voter.
        boolean mayFollowOneVoter =
                isLearner(group) && placement.formerMembers().zones().size() == 1;
        return (mayFollowOneVoter ? placement.formerMembers() : placement.members()).cell(cell);
    }

    void stopReplica(int group) {
        consensus.stop(group);
        replicas.close(group);
    }

    void forget(int group) {
        bootstraps.removeCompletedRecords();
        directory.save(record().without(group));
        undeleted.add(group);
        consensus.forget(group);
        replicas.remove(group);
        stateless.remove(group);
        undeleted.remove(group);
    }

    /** Deletes what {@link #forget} could not, for example because of a read error. */
    void retryDeletions() {
        undeleted.removeIf(group ->
                record().replicas().contains(group) || consensus.replica(group).isPresent());
        for (int group : List.copyOf(undeleted)) {
            try {
                forget(group);
                LOG.info("deleted the rest of a replica group={}", group);
            } catch (StoreException failure) {
                LOG.debug("cannot delete the rest of a replica yet group={}", group, failure);
            }
        }
    }

    /**
     * A bootstrapped replica uses its initial members until its log has a configuration, which is the case once an
     * entry is committed. From then on an empty log would mean data loss, so that state is persisted.
     */
    void noteConfigurations() {
        Set<Integer> now = record().bootstrap().stream()
                .filter(group -> consensus
                        .replica(group)
                        .map(replica -> replica.status().committedIndex() > 0)
                        .orElse(false))
                .collect(Collectors.toSet());
        if (!now.isEmpty()) {
            directory.save(record().withJoined(now));
        }
    }

    void markJoined(int group) {
        directory.save(record().withJoined(Set.of(group)));
        replicas.joined(group);
    }

    /** Depends only on the cell, so it also holds before the pool knows this node. */
    boolean isLearner(int group) {
        return group == Replica.CATALOGUE && self.cell() != 0;
    }

    boolean leads(int group) {
        return consensus.replica(group).map(Replica::isLeader).orElse(false);
    }

    private static List<String> addresses(List<Member> members) {
        return members.stream().map(Member::address).toList();
    }

    private NodeRecord record() {
        return directory.node();
    }
}
