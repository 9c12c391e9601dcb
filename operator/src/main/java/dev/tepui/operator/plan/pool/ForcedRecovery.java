package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.observe.ObservedPool;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What to do about quorum loss. A recovery starts only when the pool's annotation has the token of the current loss.
 * Members report a plan until it has finished, so the operator stores nothing to resume it.
 *
 * @param epoch the latest recovery epoch; it never decreases, except that a successor pool starts at 0
 * @param plan the recovery that has been confirmed or is in progress
 * @param recipients the hosts that have not received the plan, in the order in which they must
 */
public record ForcedRecovery(
        long epoch, Optional<QuorumLoss> loss, Optional<RecoveryPlan> plan, List<String> recipients) {

    static ForcedRecovery decide(ObservedPool observed, BootstrapPlan formation) {
        SortedMap<String, NodeStatus> reports =
                formation instanceof BootstrapPlan.Formed ? reports(observed) : new TreeMap<>();
        long recorded = Optional.ofNullable(observed.pool().getStatus())
                .filter(status -> !isSuccessor(formation, status.poolID))
                .map(status -> status.recoveryEpoch)
                .orElse(0L);
        long epoch = reports.values().stream()
                .mapToLong(node -> node.quorum().epoch())
                .reduce(recorded, Math::max);
        Optional<RecoveryPlan> running = reports.values().stream()
                .flatMap(node -> Optional.ofNullable(node.quorum().plan()).stream())
                .filter(plan -> plan.epoch() == epoch)
                .findFirst();
        List<String> late = running.map(plan -> recipients(plan, reports)).orElse(List.of());
        Optional<QuorumLoss> loss = late.isEmpty() ? QuorumLoss.find(observed, reports, epoch) : Optional.empty();
        if (loss.isEmpty()) {
            return new ForcedRecovery(epoch, loss, running, late);
        }
        Optional<RecoveryPlan> confirmed = loss.filter(found -> found.obstacle().isEmpty())
                .filter(found -> found.token().equals(Annotations.forceRecovery(observed.pool())))
                .map(QuorumLoss::plan);
        return new ForcedRecovery(
                epoch,
                loss,
                confirmed,
                confirmed.map(plan -> recipients(plan, reports)).orElse(List.of()));
    }

    /** Whether members have started a recovery and not finished it. */
    public boolean isInProgress() {
        return loss.isEmpty() && plan.isPresent();
    }

    private static boolean isSuccessor(BootstrapPlan formation, String recordedId) {
        return formation instanceof BootstrapPlan.Form
                || formation instanceof BootstrapPlan.Formed(String id) && recordedId != null && !recordedId.equals(id);
    }

    private static SortedMap<String, NodeStatus> reports(ObservedPool observed) {
        SortedMap<String, NodeStatus> reports = observed.statusesByHost();
        reports.values().removeIf(node -> !node.formed() || node.quorum() == null);
        return reports;
    }

    /** Survivors come first: one that has found a leader meanwhile rejects the plan before another member acts. */
    private static List<String> recipients(RecoveryPlan plan, SortedMap<String, NodeStatus> reports) {
        return plan.members().stream()
                .filter(host ->
                        reports.containsKey(host) && reports.get(host).quorum().epoch() < plan.epoch())
                .sorted(Comparator.comparing(host -> !plan.survivors().containsValue(host)))
                .toList();
    }
}
