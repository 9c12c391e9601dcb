package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.archiving.ShutdownReport.Phase;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides what a member that has closed its API must wait for before it exits. Pure.
 *
 * @param targetMillis the recovery point that must be in the object store, epoch milliseconds. All members that see the
 *     same reports compute the same one, so none exits while another still needs its vote
 */
record ShutdownPlan(Step step, long targetMillis) {
    /** Kubelets do not stop their pods at the same instant: a member that still serves may be about to stop. */
    static final long STRAGGLER_MILLIS = 5_000;

    enum Step {
        /** The members that keep running have quorum and continue archiving, as in a rolling restart. */
        EXIT,
        /** Other members are still acknowledging their last writes, so the target will rise. */
        AWAIT_MEMBERS,
        /** The member may exit when the target is in the object store. */
        AWAIT_TARGET,
        /** A group has lost quorum, so the recovery point cannot advance any more. */
        NO_QUORUM
    }

    /** Decides from the reports of the reachable members, this member's own included. */
    static ShutdownPlan of(Placement placement, Map<Member, ShutdownReport> reports) {
        long required = reports.values().stream()
                .mapToLong(ShutdownReport::requiredMillis)
                .max()
                .orElse(0);
        Predicate<Member> isServing = member -> ShutdownReport.SERVING.equals(reports.get(member));
        if (haveQuorum(placement, isServing)) {
            return new ShutdownPlan(Step.EXIT, required);
        }
        if (!haveQuorum(placement, reports::containsKey)) {
            return new ShutdownPlan(Step.NO_QUORUM, required);
        }
        if (reports.values().stream().anyMatch(report -> report.phase() == Phase.DRAINING)) {
            return new ShutdownPlan(Step.AWAIT_MEMBERS, required);
        }
        boolean hasStragglers = reports.containsValue(ShutdownReport.SERVING);
        return new ShutdownPlan(Step.AWAIT_TARGET, required + (hasStragglers ? STRAGGLER_MILLIS : 0));
    }

    /** Whether these members are a majority of every group. */
    private static boolean haveQuorum(Placement placement, Predicate<Member> counts) {
        return IntStream.concat(
                        IntStream.of(Replica.CATALOGUE),
                        IntStream.range(0, placement.places().size()))
                .mapToObj(placement::voters)
                .allMatch(voters -> 2 * voters.stream().filter(counts).count() > voters.size());
    }
}
