package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps the local replica of each group that a split has created from a local parent. The split leaves the new
 * group's state in the store, with a record of the pending bootstrap. For each group, in this order:
 *
 * <ol>
 *   <li><b>Flush</b> the store. The parent's replica can then never fall back to before the split and write items that
 *       belong to the new group.
 *   <li><b>Bootstrap</b> the replica: it gets an initial log, with no votes or acknowledgements yet.
 *   <li><b>Record</b> the group in the data directory. From then on an empty log means data loss.
 *   <li><b>Remove</b> the pending record and start the replica.
 * </ol>
 *
 * <p>After a crash the steps are repeated, but never the first two once the third is done: a replica that may have
 * voted is not bootstrapped again. The pending record is therefore durably removed before the data directory drops a
 * group.
 *
 * <p>This node may not have been a voter of the parent at the split, or may since have lost its data and returned under
 * a new identity. The state left by the split is then removed, and the node joins the group like any other.
 */
final class SplitBootstrapper {
    private static final Logger LOG = LoggerFactory.getLogger(SplitBootstrapper.class);

    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final ReplicaStates replicas;
    private final IntConsumer start;

    /** @param start starts a replica that is recorded in the data directory; blocks */
    SplitBootstrapper(
            Member self, NodeDirectory directory, Consensus consensus, ReplicaStates replicas, IntConsumer start) {
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
        this.replicas = replicas;
        this.start = start;
    }

    /** Durably removes the pending records of completed bootstraps. Call before the data directory drops any group. */
    void removeCompletedRecords() {
        replicas.bootstraps().stream()
                .filter(this::isDone)
                .map(Bootstrap::group)
                .forEach(replicas::bootstrapped);
        replicas.flush();
    }

    private boolean isDone(Bootstrap bootstrap) {
        return directory.node().replicas().contains(bootstrap.group());
    }

    /**
     * Runs all pending bootstraps.
     *
     * @return whether all succeeded; failed ones are retried by the next call
     */
    boolean run() {
        boolean all = true;
        for (Bootstrap bootstrap : replicas.bootstraps()) {
            try {
                bootstrapGroup(bootstrap);
            } catch (RuntimeException failure) {
                LOG.error("cannot bootstrap a group after a split; retrying group={}", bootstrap.group(), failure);
                all = false;
            }
        }
        return all;
    }

    private void bootstrapGroup(Bootstrap bootstrap) {
        int group = bootstrap.group();
        if (isDone(bootstrap)) {
            replicas.bootstrapped(group);
            return;
        }
        replicas.flush();
        if (!consensus.bootstrapReplica(bootstrap)) {
            replicas.remove(group);
            LOG.info(
                    "skipping the bootstrap of a group because this member is not an initial voter group={} parent={}",
                    group,
                    bootstrap.parent());
            return;
        }
        directory.save(directory.node().withJoined(Set.of(group)));
        replicas.bootstrapped(group);
        start.accept(group);
        LOG.info(
                "bootstrapped a group after a split group={} parent={} index={}",
                group,
                bootstrap.parent(),
                bootstrap.index());
    }

    /**
     * Returns whether this node may acquire a group from its other members. It may not while a replica of an ancestor
     * is here, or belongs here, and has not reached the split: that replica still writes the new group's items, and its
     * state at the split is bootstrapped. For the same reason it may not while a descendant is being acquired, because
     * this group's log may start long before the split.
     *
     * @param beingWon whether a group is being acquired
     */
    boolean mayAcquire(Placement placement, int group, IntPredicate beingWon) {
        GroupLayout layout = placement.layout();
        boolean originIsBehind = origins(layout, group).stream()
                .anyMatch(split -> mayWrite(placement, split.parent()) && applied(split.parent()) < split.index());
        boolean childComes = layout.splits().stream()
                .filter(split -> beingWon.test(split.child()))
                .flatMap(split -> origins(layout, split.child()).stream())
                .anyMatch(split -> split.parent() == group);
        if (originIsBehind || childComes) {
            return false;
        }
        // Checked second, because the record is written in the batch in which the parent applies the split.
        List<Bootstrap> left = replicas.bootstraps();
        return left.stream().noneMatch(bootstrap -> bootstrap.group() == group);
    }

    /**
     * Before a group starts here empty, deletes what an interrupted removal has left of its ancestors. That data may
     * predate the split and include the new group's items.
     */
    void clearOrigins(Placement placement, int group) {
        for (Split split : origins(placement.layout(), group)) {
            if (!directory.node().replicas().contains(split.parent())) {
                consensus.forget(split.parent());
                replicas.remove(split.parent());
            }
        }
    }

    /** Returns the split that created a group, then the split that created its parent, and so on. */
    private static List<Split> origins(GroupLayout layout, int group) {
        List<Split> origins = new ArrayList<>();
        int next = group;
        while (next >= layout.initial()) {
            Split split = layout.origin(next).orElseThrow();
            origins.add(split);
            next = split.parent();
        }
        return origins;
    }

    private boolean mayWrite(Placement placement, int group) {
        return directory.node().replicas().contains(group)
                || placement.groupsTouching(self).contains(group);
    }

    private long applied(int group) {
        return consensus
                .replica(group)
                .map(replica -> replica.status().appliedIndex())
                .orElse(0L);
    }
}
