package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.plan.table.RequestedProtection;
import java.util.List;
import java.util.Set;

/** Computes the conditions of an existing table that lacks protection that its Table asks for. */
final class ProtectionStatusOf {
    private static final Set<ConditionType> WITHHELD = Set.of(ConditionType.READY, ConditionType.RESOURCE_SYNCED);

    private ProtectionStatusOf() {}

    /** Adds the missing protection to the other facts about the table. A fact that already reports a problem stays. */
    static void addFacts(List<Fact> facts, RequestedProtection.Missing missing, TableState state) {
        if (has(facts, ConditionType.STALLED) || !missing.needsAction() && !state.isActive()) {
            return;
        }
        ConditionReason reason =
                missing.needsAction() ? ConditionReason.PROTECTION_UNAVAILABLE : ConditionReason.PROTECTION_PENDING;
        String message = (state.isActive() ? "The table serves requests, but" : "The table")
                + " lacks protection that it asks for. " + missing.message();
        facts.replaceAll(fact -> WITHHELD.contains(fact.type()) && fact.truth() == Fact.Truth.TRUE
                ? Fact.isFalse(fact.type(), reason, message)
                : fact);
        if (missing.needsAction()) {
            facts.removeIf(fact -> fact.type() == ConditionType.RECONCILING);
            facts.add(Fact.isTrue(ConditionType.STALLED, reason, message));
        } else if (!has(facts, ConditionType.RECONCILING)) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, reason, message));
        }
    }

    private static boolean has(List<Fact> facts, ConditionType type) {
        return facts.stream().anyMatch(fact -> fact.type() == type);
    }
}
