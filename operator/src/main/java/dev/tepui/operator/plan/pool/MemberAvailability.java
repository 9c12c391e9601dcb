package dev.tepui.operator.plan.pool;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides which members of a pool are available, and which can be restarted without losing quorum. Pure.
 *
 * <p>It combines two sources, because each is sometimes wrong: a StatefulSet counts a pod as ready for almost a minute
 * after its node fails, and a serving member may be unreachable for the operator. A member is <em>available</em> if it
 * reports ready and Kubernetes agrees. It is <em>missing</em> if it reports not ready, or does not respond and is not
 * ready in Kubernetes. Any other member is unknown: it does not count as available, but is treated as if it were
 * serving. A member counts as ready here if only {@link GroupOutages} keep it from reporting so, and as not ready while
 * it needs a repair.
 *
 * <p>A replication group is on one cell, with a replica in every zone. A restart therefore preserves quorum in these
 * cases:
 *
 * <ol>
 *   <li>The member is missing, and a majority of its cell is available without it. Even if it were serving, it would
 *       not be needed.
 *   <li>The member is not missing, and all other members of its cell are available.
 *   <li>The member does not respond, its cell serves no clients, and either it cannot run with its template or no
 *       member of the cell runs with that template. This lets a corrected spec repair a pool that a bad spec has
 *       stopped.
 * </ol>
 *
 * <p>A missing member may be healthy and return soon, for example if it is stalled or its node has lost power. So while
 * a member with an unverified template is missing, no other member gets that template, unless it cannot run anyway or
 * is being rolled back. A template is verified if a member with it is available, or is running and only waiting for the
 * rest of its cell. Before bootstrap there is nothing to lose.
 *
 * <p>While groups are moving between cells or the placement is unknown, all other members of the pool must be
 * available, not only those of the cell.
 */
record MemberAvailability(List<ZoneRollout> zones, MemberStates members) {
    /**
     * Whether the zone's next pod may restart. Pods with higher ordinals should already have the template. Any that
     * does not would restart too, so all of them must be dispensable.
     */
    boolean canRestartNextOf(ZoneRollout zone) {
        int next = zone.next();
        boolean dispensable = IntStream.range(next, zone.pods().size())
                .allMatch(cell -> hasNothingToLose(zone, cell) || othersAreAvailable(zone, cell));
        boolean gains = cannotRun(zone, next) || zone.isRolledBack() && isMissing(zone, next);
        return dispensable && (gains || onlyThoseWhoWaitAreMissing(zone, next));
    }

    /** Whether the groups of the zone's next pod already serve no clients. */
    boolean hasNothingToLoseInNextOf(ZoneRollout zone) {
        return hasNothingToLose(zone, zone.next());
    }

    /** How urgently the zone needs a new template; lower is more urgent. */
    int urgency(ZoneRollout zone) {
        if (!all(zone, cell -> !cannotRun(zone, cell))) {
            return 0;
        }
        return all(zone, cell -> !isMissing(zone, cell)) ? 2 : 1;
    }

    private boolean hasNothingToLose(ZoneRollout zone, int cell) {
        return !responds(zone, cell) && servesNoClients(cell) && (cannotRun(zone, cell) || noMemberRunsUnchanged(cell));
    }

    private boolean servesNoClients(int cell) {
        return zones.stream().allMatch(zone -> isMissing(zone, cell));
    }

    /** If a member runs with the old template, that template is not the cause of the cell's outage. */
    private boolean noMemberRunsUnchanged(int cell) {
        return zones.stream().noneMatch(zone -> responds(zone, cell) && zone.isHeldBack(cell));
    }

    private boolean responds(ZoneRollout zone, int cell) {
        return cell < zone.pods().size()
                && members.responding().contains(zone.pods().get(cell));
    }

    /** Whether a member can only benefit from a different template. */
    private boolean cannotRun(ZoneRollout zone, int cell) {
        return isMissing(zone, cell)
                && !responds(zone, cell)
                && (!members.formed() || members.broken().contains(zone.pods().get(cell)));
    }

    private boolean othersAreAvailable(ZoneRollout zone, int cell) {
        if (!members.groupsStay()) {
            // A zone has no known pods while its StatefulSet is recreated.
            return zones.stream()
                    .allMatch(other -> other.found().isPresent()
                            && all(other, i -> other == zone && i == cell || isAvailable(other, i)));
        }
        long there = zones.stream()
                .filter(other -> other != zone && isAvailable(other, cell))
                .count();
        int others = zones.size() - 1;
        return there >= (isMissing(zone, cell) ? Math.min(majority(), others) : others);
    }

    private int majority() {
        return zones.size() / 2 + 1;
    }

    private boolean onlyThoseWhoWaitAreMissing(ZoneRollout zone, int next) {
        return zones.stream()
                .allMatch(other -> all(
                        other,
                        cell -> other == zone && cell == next
                                || isAvailable(other, cell)
                                || isMissing(other, cell) && (other.isHeldBack(cell) || waitsForItsCell(other, cell))));
    }

    /** Whether a member is running, but too few others in its cell are running for it to become ready. */
    private boolean waitsForItsCell(ZoneRollout zone, int cell) {
        long running = zones.stream().filter(other -> responds(other, cell)).count();
        return responds(zone, cell) && servesNoClients(cell) && (!members.formed() || running < majority());
    }

    /**
     * Whether a pod is ready according to both sources and is not about to restart. A StatefulSet reports only the
     * number of ready pods, not their names.
     */
    private boolean isAvailable(ZoneRollout zone, int cell) {
        List<String> pods = zone.pods();
        return cell < pods.size()
                && zone.isObserved()
                && !zone.isReleased(cell)
                && mayBeReady(pods.get(cell))
                && zone.readyPods() >= pods.stream().filter(this::mayBeReady).count();
    }

    /**
     * If no member responds at all, the operator itself is probably partitioned, so the StatefulSets' counts decide.
     */
    private boolean mayBeReady(String pod) {
        return members.responding().isEmpty() || members.serving().contains(pod);
    }

    private boolean isMissing(ZoneRollout zone, int cell) {
        List<String> pods = zone.pods();
        return cell >= pods.size()
                || (responds(zone, cell)
                        ? !members.serving().contains(pods.get(cell))
                        : members.down().contains(pods.get(cell)));
    }

    private static boolean all(ZoneRollout zone, IntPredicate cells) {
        return IntStream.range(0, zone.pods().size()).allMatch(cells);
    }
}
