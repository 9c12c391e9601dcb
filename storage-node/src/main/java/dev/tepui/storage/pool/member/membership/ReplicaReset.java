package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.RecoveryPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a recovery plan on this member's replicas, which {@link Membership} starts again afterwards. Runs on the
 * blocking thread, and can be repeated after a crash or a failure at any point.
 *
 * <ol>
 *   <li><b>Stop</b> the replicas of all groups in the plan.
 *   <li><b>Continue alone</b> in the groups that survive here: apply the whole log, and become the only voter.
 *   <li><b>Continue alone</b> in each child that those logs have split off.
 *   <li><b>Discard</b> the replicas whose survivor is another member.
 * </ol>
 */
record ReplicaReset(
        Member self,
        NodeDirectory directory,
        Consensus consensus,
        ReplicaStates replicas,
        RecoveryStates states,
        RecoveryPlan plan) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReset.class);

    void run() {
        plan.survivors().keySet().forEach(this::stop);
        List<Integer> own = plan.groupsOn(self.host());
        // In ascending order: the log of a parent may create the state of its child.
        own.forEach(this::continueAlone);
        for (Optional<Bootstrap> child = newChild(); child.isPresent(); child = newChild()) {
            stop(child.get().group());
            continueAlone(child.get().group());
        }
        plan.survivors().keySet().stream().filter(group -> !own.contains(group)).forEach(this::discard);
    }

    /** A group that the replayed log has split off, and of which no member had a replica. */
    private Optional<Bootstrap> newChild() {
        return replicas.bootstraps().stream()
                .filter(bootstrap -> !plan.survivors().containsKey(bootstrap.group()))
                .filter(bootstrap -> self.host().equals(plan.survivors().get(bootstrap.parent())))
                .findFirst();
    }

    private void stop(int group) {
        consensus.stop(group);
        replicas.close(group);
    }

    private void continueAlone(int group) {
        StateMachine state = replicas.open(group);
        try {
            // The lost members may have acknowledged any entry in this log, so all of them count.
            consensus.recovery().replayLog(group, state);
            long lastIndex = state.applied().index();
            consensus.recovery().bootstrapAlone(group, states.beginEpoch(group, plan));
            LOG.warn("continuing as the only voter group={} epoch={} lastIndex={}", group, plan.epoch(), lastIndex);
        } finally {
            replicas.close(group);
        }
        directory.save(directory.node().withJoined(Set.of(group)));
        replicas.bootstrapped(group);
        replicas.flush();
    }

    /** The replica is then rebuilt from the survivor. */
    private void discard(int group) {
        NodeRecord before = directory.node();
        replicas.bootstrapped(group);
        replicas.flush();
        // A rejoin that waits to be added needs a running replica.
        boolean arriving = before.arriving().contains(group);
        directory.save(arriving ? before : before.without(group));
        consensus.forget(group);
        replicas.remove(group);
    }
}
