package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Keeps a condition about all members from becoming True on the reports of only some of them. */
final class AllMembersCondition {
    private static final Set<ConditionType> ABOUT_ALL_MEMBERS = Set.of(
            ConditionType.ENCRYPTED_AT_REST,
            ConditionType.AUTHENTICATION_REQUIRED,
            ConditionType.AWS_ACCESS_RESTRICTED,
            ConditionType.TLS_READY,
            ConditionType.OBJECT_STORE_REACHABLE);

    private AllMembersCondition() {}

    /**
     * The fact, or Unknown if it needs the report of an unreachable member. What every member has confirmed for the
     * current spec stays True, so that a restart does not make the condition flap.
     */
    static Fact require(Fact fact, ObservedPool observed, List<Condition> before) {
        if (fact.truth() != Fact.Truth.TRUE || !ABOUT_ALL_MEMBERS.contains(fact.type()) || observed.allResponded()) {
            return fact;
        }
        Long generation = observed.pool().getMetadata().getGeneration();
        boolean wasConfirmed = Conditions.isTrue(before, fact.type())
                && Objects.equals(
                        Conditions.find(before, fact.type()).orElseThrow().getObservedGeneration(), generation);
        return wasConfirmed ? fact : unconfirmed(fact.type(), observed);
    }

    /** The fact while a member does not respond. The members of a new or hibernated pool are not polled. */
    static Fact unconfirmed(ConditionType type, ObservedPool observed) {
        List<String> unreachable = observed.unreachableMembers();
        return Fact.isUnknown(
                type,
                ConditionReason.MEMBERS_UNREACHABLE,
                unreachable.isEmpty()
                        ? "Waiting for members to start."
                        : "Waiting for reports from unreachable members: " + NameList.of(unreachable) + ".");
    }
}
