package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.NodeRecord.Origin;
import dev.tepui.storage.task.Scheduler;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's replicas with the placement. It restarts replicas that do not run, adds missing ones through
 * {@link ReplicaRejoiner} and removes obsolete ones through {@link ReplicaRemover}. Runs on the membership's blocking
 * thread.
 */
final class ReplicaReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReconciler.class);

    /**
     * The result of one reconciliation.
     *
     * @param succeeded whether no step has failed
     * @param complete whether every replica that must be here is a member of its group
     */
    record Outcome(boolean succeeded, boolean complete) {}

    /** @param blocking the membership's blocking thread */
    record Parts(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            Scheduler scheduler,
            Executor blocking) {}

    private final Parts parts;
    private final ReplicaLifecycle replicas;
    private final ReplicaRejoiner rejoin;
    private final ReplicaRemover departure;
    private final VoterRepair repair;
    private final StateSources sources;
    private boolean hasRecovered;

    ReplicaReconciler(
            Parts parts,
            MembershipClient calls,
            ReplicaLifecycle replicas,
            StateSources sources,
            BooleanSupplier closed) {
        this.sources = sources;
        this.parts = parts;
        this.replicas = replicas;
        this.repair = new VoterRepair(
                parts.placement(), parts.self(), parts.directory(), parts.consensus(), parts.scheduler(), calls);
        this.rejoin = new ReplicaRejoiner(
                new ReplicaRejoiner.Steps(
                        calls,
                        this::isWanted,
                        group -> parts.placement().get().isMoving(group),
                        replicas::leads,
                        replicas::isArriving,
                        replicas::restart,
                        replicas::markJoined,
                        replicas.stateless()::contains,
                        this::copyState,
                        parts.blocking(),
                        parts.scheduler()),
                parts.self().address(),
                closed);
        this.departure = new ReplicaRemover(
                new ReplicaRemover.Steps(calls, replicas::stopReplica, replicas::forget, parts.blocking()));
    }

    /**
     * Reconciles once.
     *
     * @param serving whether the node has been complete before. Such a node logs a failure and continues; any other
     *     node throws it, because it cannot start
     */
    Outcome reconcile(boolean serving) {
        if (!hasRecovered) {
            replicas.recover();
            hasRecovered = true;
        }
        boolean succeeded = resumeReplicas(serving) & replicas.bootstraps().run();
        try {
            replicas.noteConfigurations();
            replicas.retryDeletions();
            repair.poll();
            return new Outcome(succeeded, followPlacement());
        } catch (RuntimeException failure) {
            if (!serving) {
                throw failure;
            }
            LOG.error(
                    "cannot reconcile the replicas with the placement; retrying delayMillis={}",
                    Membership.RETRY_MILLIS,
                    failure);
            return new Outcome(false, false);
        }
    }

    /**
     * Starts every stopped replica that may be in its group's configuration: all replicas after a node start, and later
     * those whose removal was aborted. The catalogue's replica starts first, because it lists the groups that belong
     * here even while others are still rejoining.
     *
     * @return whether all of them are running; one that fails to start does not delay the others
     */
    private boolean resumeReplicas(boolean serving) {
        Set<Integer> held = new TreeSet<>(record().replicas());
        if (replicas.isLearner(Replica.CATALOGUE)) {
            held.add(Replica.CATALOGUE);
        }
        held.removeIf(group -> parts.consensus().replica(group).isPresent() || departure.isInFlight(group));
        boolean all = true;
        RuntimeException preventsStart = null;
        for (int group : held) {
            try {
                replicas.resume(group);
            } catch (RuntimeException failure) {
                if (!serving && replicas.isHere(group)) {
                    preventsStart = preventsStart == null ? failure : preventsStart;
                } else if (!sources.tryHandle(failure)) {
                    LOG.error("cannot start a replica; retrying group={}", group, failure);
                }
                all = false;
            }
        }
        if (preventsStart != null) {
            throw preventsStart;
        }
        return all;
    }

    /** Returns whether every replica that must be here is a member of its group. */
    private boolean followPlacement() {
        Placement placement = parts.placement().get();
        // Until there is a placement, initial members keep their groups, and a rejoining one needs the catalogue.
        if (placement.version() > 0) {
            if (record().groups() != groupsBegun()) {
                parts.directory().save(record().withGroups(groupsBegun()));
            }
            placement.groupsTouching(parts.self()).forEach(this::win);
            Set<Integer> touching = Set.copyOf(placement.groupsTouching(parts.self()));
            Stream.concat(parts.consensus().replicas().stream().map(Replica::group), replicas.stateless().stream())
                    .filter(group -> placement.knows(group) && group != placement.plannedChild())
                    .filter(group -> !touching.contains(group) && !rejoin.isInFlight(group))
                    .forEach(departure::leave);
        } else if (record().origin() == Origin.REJOINED || !replicas.isHere(Replica.CATALOGUE)) {
            win(Replica.CATALOGUE);
        } else {
            parts.placement().get().groupsOf(parts.self()).forEach(this::win);
        }
        boolean reported = placement.version() > 0 || record().origin() == Origin.FORMED;
        return reported
                && parts.placement().get().groupsOf(parts.self()).stream().allMatch(replicas::isHere);
    }

    private int groupsBegun() {
        return parts.placement().get().layout().initial();
    }

    private void win(int group) {
        if (!replicas.isHere(group)
                && !departure.isInFlight(group)
                && sources.mayRejoin(group)
                && replicas.bootstraps().mayAcquire(parts.placement().get(), group, rejoin::isInFlight)) {
            rejoin.rejoin(group);
        }
    }

    private CompletionStage<Void> copyState(int group) {
        return sources.copyState(
                group,
                export -> CompletableFuture.runAsync(() -> replicas.importState(group, export), parts.blocking())
                        .join());
    }

    private boolean isWanted(int group) {
        return parts.placement().get().groupsTouching(parts.self()).contains(group);
    }

    private NodeRecord record() {
        return parts.directory().node();
    }
}
