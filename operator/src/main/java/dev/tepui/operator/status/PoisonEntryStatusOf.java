package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolPoisonEntry;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.plan.pool.PoisonEntry;
import dev.tepui.operator.plan.pool.QuorumLoss;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code status.poisonEntries} and the condition {@code PoisonEntry}. */
final class PoisonEntryStatusOf {
    private static final int DESCRIBED_MAX = 3;

    /** The reasons that need an administrator come first. */
    private static final List<ConditionReason> BY_URGENCY = List.of(
            ConditionReason.ENTRY_NEEDS_DECISION,
            ConditionReason.ENTRY_BLOCKED,
            ConditionReason.REJECTING_ENTRY,
            ConditionReason.REBUILDING_REPLICAS);

    private PoisonEntryStatusOf() {}

    /** Null if there are no entries. */
    static List<PoolPoisonEntry> compute(List<PoisonEntry> entries) {
        return entries.isEmpty()
                ? null
                : entries.stream().map(PoisonEntry::status).toList();
    }

    /** Empty if there are no entries. The command in the message confirms only the entries that it describes. */
    static Optional<Fact> fact(StoragePool pool, List<PoisonEntry> entries) {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        List<PoisonEntry> described = entries.stream()
                .sorted(Comparator.comparing(entry -> BY_URGENCY.indexOf(reason(entry))))
                .limit(DESCRIBED_MAX)
                .toList();
        ConditionReason reason = reason(described.getFirst());
        int omitted = entries.size() - described.size();
        String message = described.stream()
                        .map(entry -> describe(entry.status()) + progress(entry))
                        .collect(Collectors.joining(" "))
                + (omitted == 0 ? "" : " See status.poisonEntries for " + omitted + " more.")
                + (reason == ConditionReason.ENTRY_NEEDS_DECISION ? choices(pool, described) : "");
        return Optional.of(Fact.isTrue(ConditionType.POISON_ENTRY, reason, message));
    }

    private static ConditionReason reason(PoisonEntry entry) {
        if (entry.status().canBeRejected()) {
            return entry.confirmed() ? ConditionReason.REJECTING_ENTRY : ConditionReason.ENTRY_NEEDS_DECISION;
        }
        return entry.status().obstacle() == null ? ConditionReason.REBUILDING_REPLICAS : ConditionReason.ENTRY_BLOCKED;
    }

    private static String describe(PoolPoisonEntry entry) {
        String tables = entry.tables().isEmpty() ? "" : " on " + String.join(", ", entry.tables());
        return "Log entry " + entry.index() + " (" + entry.operation() + tables + ") fails to apply, and has stopped "
                + QuorumLoss.describe(List.of(entry.group())) + " on " + String.join(", ", entry.members()) + ".";
    }

    private static String progress(PoisonEntry entry) {
        PoolPoisonEntry status = entry.status();
        String obstacle = status.obstacle() == null ? "" : " " + status.obstacle();
        if (status.rebuildingFrom() != null) {
            return " The stopped replicas are being rebuilt from " + status.rebuildingFrom() + "." + obstacle;
        }
        return (entry.confirmed() ? " Its rejection has been confirmed." : "")
                + (obstacle.isEmpty() ? "" : " It cannot be rejected now." + obstacle);
    }

    private static String choices(StoragePool pool, List<PoisonEntry> described) {
        String tokens = described.stream()
                .filter(entry -> entry.confirmed() || entry.status().canBeRejected())
                .map(entry -> entry.status().token())
                .collect(Collectors.joining(","));
        return " A fixed release or more memory may let the members continue. Otherwise confirm the rejection, which"
                + " loses no acknowledged write: " + AnnotateCommand.of(pool, Annotations.REJECT_ENTRIES, tokens);
    }
}
