package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus.Place;
import dev.tepui.admin.NodeStatus.Placement;
import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumeLabels.State;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The plan for scaling a pool from its current cells to those in its spec. The nodes move the replication groups; the
 * operator starts pods before the moves and stops pods after them:
 *
 * <ol>
 *   <li><b>Scaling out.</b> The pods of the new cells start. When all of them respond, the operator sends the new
 *       member list, and the groups are rebalanced onto them.
 *   <li><b>Scaling in.</b> The operator instructs the pool to use fewer cells. When no group is on the other cells or
 *       moving to them, it removes their members from the member list. When the pool confirms that, their pods stop.
 *       Both steps wait while a member needs a repair, because they remove intact replicas.
 * </ol>
 *
 * <p>Each step is derived from the nodes' reports, so a new operator resumes where another stopped, and a spec change
 * during scaling only changes the target. Nothing happens until the nodes have stored a placement. Until then they use
 * the member list from their startup, which must not change. Scaling also waits for a {@link MemberChangePlan}. Adding
 * cells even yields to one that has yet to start, because it may wait for the members that the change replaces.
 *
 * @param cells the number of cells whose members should run
 * @param memberUpdate the member list to send to the pool; empty if it is up to date
 * @param groupsLeft the number of groups that are moving or still have to move or split
 * @param known the hosts of the members that the pool knows, without those that join or leave it; empty until it
 *     reports them
 */
public record CellScalingPlan(int cells, Optional<PoolMembers> memberUpdate, int groupsLeft, Set<String> known) {

    /** @param mayRestart whether a maintenance window allows restarts now */
    static CellScalingPlan decide(ObservedPool observed, BootstrapPlan formation, boolean mayRestart) {
        StoragePool pool = observed.pool();
        int wanted = pool.getSpec().cells;
        int running = Member.cells(pool);
        if (!(formation instanceof BootstrapPlan.Formed)) {
            return new CellScalingPlan(Member.areBootstrapped(pool) ? running : wanted, Optional.empty(), 0, Set.of());
        }
        Optional<Placement> known = observed.placement();
        if (known.isEmpty()) {
            return new CellScalingPlan(running, Optional.empty(), 0, Set.of());
        }
        Placement placement = known.get();
        Set<String> hosts = new HashSet<>(Member.hostsIn(placement.members()));
        int members = hosts.size() / Member.zonesIn(placement.members()).size();
        if (placement.change() != null) {
            hosts.retainAll(Member.hostsIn(placement.change().former()));
        }
        if (placement.change() != null || PoolShape.of(pool).isChanging()) {
            return new CellScalingPlan(members, Optional.empty(), 0, hosts);
        }
        int goal = isChangeRequested(pool) || yieldsRoom(observed, members, mayRestart)
                ? Math.min(wanted, members)
                : wanted;
        int left = groupsLeft(placement, Math.min(goal, members));
        return new CellScalingPlan(
                Math.max(goal, members), membersUpdate(observed, placement, members, goal), left, hosts);
    }

    /**
     * A self-managed pool stops new members that cannot start while a present one is down or has to restart. They would
     * hold up the rollout, and could take the node or the quota that the member needs to return.
     */
    private static boolean yieldsRoom(ObservedPool observed, int placedCells, boolean mayRestart) {
        ChangeSafety safety = new ChangeSafety(observed);
        return PoolAutoscaling.isSelfManaged(observed.pool())
                && observed.lacksCells()
                && (mayRestart && safety.hasUnfinishedRollout()
                        || Member.of(observed.pool(), placedCells).stream()
                                .anyMatch(member -> !safety.hasStarted(member)));
    }

    private static boolean isChangeRequested(StoragePool pool) {
        return PoolShape.recorded(pool)
                .filter(state -> state.phase() != Phase.Blocked)
                .filter(state -> !PoolShape.namesOf(state.zones()).equals(PoolShape.namesOf(pool.getSpec().zones))
                        || state.requests().stream()
                                .anyMatch(request -> request.claimUID() != null && !request.finished()))
                .isPresent();
    }

    /** Whether the pool matches the spec, according to its reports. */
    public boolean isDone(StoragePool pool) {
        return cells == pool.getSpec().cells && isAtRest(pool);
    }

    /** Whether the pool has exactly the members that should run, and no group moves between them. */
    boolean isAtRest(StoragePool pool) {
        int members = cells * PoolShape.of(pool).zones().size();
        return groupsLeft == 0 && memberUpdate.isEmpty() && (known.isEmpty() || known.size() == members);
    }

    /** Whether the pool reports its placement, and no group is moving or about to move. */
    boolean groupsStay() {
        return !known.isEmpty() && groupsLeft == 0 && memberUpdate.isEmpty();
    }

    private static Optional<PoolMembers> membersUpdate(
            ObservedPool observed, Placement placement, int members, int wanted) {
        StoragePool pool = observed.pool();
        if (wanted > members) {
            return Member.of(pool, wanted).stream().allMatch(member -> staysUp(member, observed))
                    ? Optional.of(members(pool, wanted, wanted))
                    : Optional.empty();
        }
        if (wanted < members
                && wanted <= placement.cells()
                && !observed.damagedMembers().isEmpty()) {
            return Optional.empty();
        }
        boolean empty = placement.groups().stream()
                .allMatch(place -> place.cell() < wanted && (!place.isMoving() || place.from() < wanted));
        PoolMembers goal = members(pool, empty ? wanted : members, wanted);
        boolean known = goal.cells() == placement.cells() && goal.members().equals(placement.members());
        return known ? Optional.empty() : Optional.of(goal);
    }

    /**
     * A member of a cell that has just been removed still responds, but may be about to lose its volume. A new one may
     * respond before the operator has seen its PVC, and so before its volume is protected.
     */
    private static boolean staysUp(Member member, ObservedPool observed) {
        StatefulSet set = observed.statefulSet(member.zone()).orElse(null);
        Long seen =
                set == null || set.getStatus() == null ? null : set.getStatus().getObservedGeneration();
        return new ChangeSafety(observed).hasStarted(member)
                && (set == null || set.getSpec().getReplicas() > member.cell())
                && (seen == null || seen >= set.getMetadata().getGeneration())
                && !VolumeLabels.hasState(observed.claims().get(member.claim()), State.Superseded);
    }

    private static PoolMembers members(StoragePool pool, int cells, int used) {
        return new PoolMembers(Member.list(Member.of(pool, cells)), used, null);
    }

    /**
     * Counts the moving groups and the surplus groups on each cell. The nodes' own count is preferred once they know
     * the target cells, because with uneven load, cells permanently hold different numbers of groups.
     */
    private static int groupsLeft(Placement placement, int cells) {
        if (placement.left() != null && placement.cells() == cells) {
            return placement.left();
        }
        int moving = (int) placement.groups().stream().filter(Place::isMoving).count();
        List<Integer> counts = new ArrayList<>(Collections.nCopies(cells, 0));
        int elsewhere = 0;
        for (Place place : placement.groups()) {
            if (place.cell() < cells) {
                counts.set(place.cell(), counts.get(place.cell()) + 1);
            } else {
                elsewhere++;
            }
        }
        counts.sort(Comparator.reverseOrder());
        int groups = placement.groups().size();
        int surplus = IntStream.range(0, cells)
                .map(cell -> Math.max(0, counts.get(cell) - groups / cells - (cell < groups % cells ? 1 : 0)))
                .sum();
        return moving + elsewhere + surplus;
    }
}
