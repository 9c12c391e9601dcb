package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.MemberChange;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the Raft membership of the groups that this node leads with the placement. A moving group gains its new
 * members and loses the former ones, step by step ({@link MemberChange}). The catalogue gets its configured learners.
 *
 * <ol>
 *   <li><b>Read</b> the latest placement, because a stale one would undo a finished move.
 *   <li><b>Add</b> a new member, which first receives a Raft snapshot.
 *   <li><b>Remove</b> the member that it replaces. A leader transfers its leadership instead, and the next one goes on.
 *   <li><b>Record</b> the arrival in the catalogue when the voters equal the placement.
 * </ol>
 *
 * <p>The mover is stateless. Every step is derived from the placement and the group's voters, so a new leader can
 * resume after a failover. It makes one change per group at a time. Thread-safe.
 */
public final class GroupMover extends PeriodicWorker.Polling {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMover.class);
    private static final long PERIOD_MILLIS = 500;

    private final Groups groups;
    private final Tables tables;
    private final Supplier<List<Replica>> replicas;
    private final String self;
    private final BiFunction<Integer, Member, CompletionStage<Boolean>> verifyLastCopy;

    /**
     * @param replicas this node's replicas
     * @param self this node's address
     * @param verifyLastCopy completes with whether a member has read its whole replica of a group without an error
     */
    public GroupMover(
            Groups groups,
            Tables tables,
            Supplier<List<Replica>> replicas,
            String self,
            Scheduler scheduler,
            BiFunction<Integer, Member, CompletionStage<Boolean>> verifyLastCopy) {
        super("group-moves", PERIOD_MILLIS, scheduler);
        this.groups = groups;
        this.tables = tables;
        this.replicas = replicas;
        this.self = self;
        this.verifyLastCopy = verifyLastCopy;
        task.withLongRuns();
    }

    @Override
    protected void poll() {
        replicas.get().forEach(this::poll);
    }

    private void poll(Replica replica) {
        if (!needsStep(tables.current().placement(), replica)) {
            return;
        }
        // With a stale placement, a leader would undo a finished move.
        task.fork(
                        "group=" + replica.group(),
                        () -> tables.latest().thenCompose(latest -> step(latest.placement(), replica)))
                .thenAccept(goOn -> {
                    if (goOn) {
                        // Take the next step immediately; see MemberChange.
                        poll(replica);
                    }
                });
    }

    private static boolean needsStep(Placement placementOrNull, Replica replica) {
        return placementOrNull != null
                && replica.isLeader()
                && placementOrNull.knows(replica.group())
                && (placementOrNull.isMoving(replica.group())
                        || hasSurplus(placementOrNull, replica)
                        || hasOtherLearners(placementOrNull, replica));
    }

    private static boolean hasOtherLearners(Placement placement, Replica leader) {
        return leader.group() == Replica.CATALOGUE
                && !leader.learners().equals(addresses(placement.learners(Replica.CATALOGUE)));
    }

    /** Detects a group that was left with an extra member after it was moved back and forth. */
    private static boolean hasSurplus(Placement placement, Replica leader) {
        return !MemberChange.surplus(placement, leader.group(), leader.status().peers())
                .isEmpty();
    }

    /** Performs one step, and completes with whether this leader should take another immediately. */
    private CompletionStage<Boolean> step(Placement placement, Replica leader) {
        if (!needsStep(placement, leader)) {
            return CompletableFuture.completedFuture(false);
        }
        if (hasOtherLearners(placement, leader)) {
            List<String> learners = addresses(placement.learners(Replica.CATALOGUE));
            return leader.setLearners(learners).thenApply(done -> {
                LOG.info("updated the catalogue's learners learners={}", learners);
                return false;
            });
        }
        MemberChange change = nextChange(placement, leader);
        CompletionStage<Boolean> done = switch (change) {
            case MemberChange.Add add ->
                leader.addMember(add.member().address()).thenApply(added -> true);
            case MemberChange.Remove remove -> remove(placement, leader, remove.address());
            case MemberChange.TransferLeadership transferLeadership ->
                transferLeadership(leader, transferLeadership.to()).thenApply(transferred -> false);
            case MemberChange.Done nothing -> recordArrival(placement, leader);
            case MemberChange.Wait later -> CompletableFuture.completedFuture(false);
        };
        return change instanceof MemberChange.Wait
                ? done
                : done.thenApply(goOn -> {
                    LOG.info("completed a step of a group move group={} step={}", leader.group(), change);
                    return goOn;
                });
    }

    /** A group that shrinks to one voter can never be repaired afterwards, so that voter's replica is read first. */
    private CompletionStage<Boolean> remove(Placement placement, Replica leader, String address) {
        List<Member> wanted = placement.voters(leader.group());
        if (wanted.size() > 1 || leader.status().peers().size() > 3) {
            return leader.removeMember(address).thenApply(removed -> true);
        }
        Member last = wanted.getFirst();
        return verifyLastCopy
                .apply(leader.group(), last)
                .thenCompose(isIntact -> tables.latest().thenCompose(latest -> {
                    if (!isIntact) {
                        throw new OperationalException("the replica of " + Replica.nameOf(leader.group()) + " on "
                                + last.host() + " must be repaired before the others are removed");
                    }
                    // The verification may have taken long.
                    MemberChange now = nextChange(latest.placement(), leader);
                    return now.equals(new MemberChange.Remove(address))
                            ? leader.removeMember(address).thenApply(removed -> true)
                            : CompletableFuture.completedFuture(false);
                }));
    }

    private MemberChange nextChange(Placement placement, Replica leader) {
        return MemberChange.next(placement, leader.group(), leader.status().peers(), leader.reachableVoters(), self);
    }

    /** Tries each candidate in turn, because the preferred one may be down and the others must not wait for it. */
    private static CompletionStage<Void> transferLeadership(Replica leader, List<Member> candidates) {
        CompletionStage<Void> done = CompletableFuture.failedFuture(
                new OperationalException("cannot transfer leadership to any other member"));
        for (Member candidate : candidates) {
            done = done.exceptionallyCompose(rejected -> leader.transferLeadership(candidate.address()));
        }
        return done;
    }

    /** The former members may be deleted after this report, so the voters must be committed. */
    private CompletionStage<Boolean> recordArrival(Placement placement, Replica leader) {
        int group = leader.group();
        if (!placement.isMoving(group)) {
            return CompletableFuture.completedFuture(false);
        }
        Command arrival = placement.change() == null
                ? new Command.NoteArrival(group, placement.place(group).cell())
                : new Command.NoteNewMembers(group, placement.change().since());
        return leader.voters()
                .thenCompose(voters -> voters.equals(Set.copyOf(addresses(placement.voters(group))))
                        ? groups.write(Replica.CATALOGUE, arrival).thenApply(reply -> false)
                        : CompletableFuture.completedFuture(false));
    }

    private static List<String> addresses(List<Member> members) {
        return members.stream().map(Member::address).sorted().toList();
    }
}
