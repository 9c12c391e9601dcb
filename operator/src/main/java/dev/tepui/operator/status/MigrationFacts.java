package dev.tepui.operator.status;

import dev.tepui.admin.MigrationState;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the conditions of a Table with a live migration.
 *
 * <p>The table is {@code Ready} when it has the role that the spec gives it: a verified read-only copy while the source
 * is the primary, and writable after the cutover. If it stayed unready until the cutover, a GitOps tool would wait for
 * the first manifest and never apply the one that cuts over. The role comes from the spec and not from the pool, so
 * that a new generation is never {@code Ready} before the pool has carried it out.
 *
 * @param spec null if the migration has been removed from the spec
 * @param state null if the pool has not confirmed the migration yet
 */
record MigrationFacts(Migration spec, MigrationState state) {
    private static final ConditionType TYPE = ConditionType.MIGRATION_SYNCED;

    /** The pool keeps reporting this problem after the writes have stopped. It does not stall the migration. */
    private static final String WRITTEN_AFTER_CUTOVER = "SourceWrittenAfterCutover";

    /** This problem does not stall the migration either. */
    private static final String LATE_CHANGES_NOT_APPLIED = "LateChangesNotApplied";

    private static final String MERGE =
            " Do not replay them, because this table's items may be newer. See status.migration.problem.";

    /** The problems that last until a user acts. A Secret is also missing while it is on its way to the members. */
    private static final Set<ConditionReason> STALLING = Set.of(
            ConditionReason.SOURCE_ACCESS_DENIED,
            ConditionReason.SOURCE_UNUSABLE,
            ConditionReason.MIGRATION_REMOVED,
            ConditionReason.RECOVERY_NEEDS_DECISION);

    /** Adds the migration to the other facts about the table. A fact that already reports a problem stays. */
    void addTo(List<Fact> facts) {
        Optional<Fact> rejection = find(facts, ConditionType.STALLED);
        if (rejection.isPresent()) {
            facts.add(unsynced(rejection.get().reason(), rejection.get().message()));
            return;
        }
        Optional<Fact> problem = problem();
        Optional<Fact> transition = transition();
        Fact synced = problem.or(() -> transition).orElseGet(this::steadyState);
        facts.add(problem.or(this::sourceStillWritten)
                .or(this::lateChangesNotApplied)
                .orElse(synced));
        if (STALLING.contains(synced.reason())) {
            facts.removeIf(fact -> fact.type() == ConditionType.RECONCILING);
            facts.add(Fact.isTrue(ConditionType.STALLED, synced.reason(), synced.message()));
        } else if (transition.isPresent()
                && find(facts, ConditionType.RECONCILING).isEmpty()) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, synced.reason(), synced.message()));
        }
        if (transition.isPresent()) {
            for (ConditionType type : List.of(ConditionType.READY, ConditionType.RESOURCE_SYNCED)) {
                replaceIfTrue(facts, Fact.isFalse(type, synced.reason(), synced.message()));
            }
        } else if (spec == null) {
            replaceIfTrue(facts, Fact.isFalse(ConditionType.RESOURCE_SYNCED, synced.reason(), synced.message()));
        } else if (!state.writable()) {
            replaceIfTrue(
                    facts,
                    Fact.isTrue(
                            ConditionType.READY,
                            ConditionReason.READ_ONLY,
                            "The table serves reads. It rejects writes until you set spec.migration.primary to"
                                    + " Target."));
        }
    }

    /** Why the table does not have the role in its spec yet; empty if it has. */
    private Optional<Fact> transition() {
        if (state == null) {
            return Optional.of(unsynced(ConditionReason.STARTING, "The pool has not confirmed the migration yet."));
        }
        boolean wantsWrites = spec == null || Migration.TARGET.equals(spec.primary());
        return Optional.ofNullable(
                switch (state.phase()) {
                    case MigrationStatus.STARTING ->
                        unsynced(ConditionReason.STARTING, "The migration is starting. The table rejects writes.");
                    case MigrationStatus.COPYING ->
                        unsynced(ConditionReason.COPYING, "The pool is copying the items of the source.");
                    case MigrationStatus.CUT_OVER -> wantsWrites ? null : rollingBack();
                    case MigrationStatus.ROLLING_BACK -> wantsWrites ? draining() : rollingBack();
                    case MigrationStatus.DRAINING -> wantsWrites ? draining() : state.writable() ? rollingBack() : null;
                    default -> state.lastVerification() == null ? verifying() : wantsWrites ? draining() : null;
                });
    }

    private Fact steadyState() {
        if (spec == null) {
            return unsynced(
                    ConditionReason.MIGRATION_ENDING,
                    "The migration ends when no more late changes are expected. Keep the source and its credentials"
                            + " until then. See status.migration.message.");
        }
        if (state.writable()) {
            return isBehind(state.reverseLagSeconds())
                    ? unsynced(
                            ConditionReason.MIGRATION_BEHIND,
                            "Reverse replication is more than a minute behind, so a rollback would take longer.")
                    : Fact.isTrue(
                            TYPE,
                            ConditionReason.CUT_OVER,
                            "The table accepts writes. status.migration.message reports when the migration can end.");
        }
        MigrationState.Verification last = state.lastVerification();
        if (last == null
                || !MigrationStatus.FOLLOWING.equals(state.phase())
                || spec.verification() != null && !spec.verification().equals(last.token())) {
            return verifying();
        }
        if (last.repaired() < last.differences()) {
            return unsynced(
                    ConditionReason.VERIFICATION_FAILED,
                    "The last verification did not repair all differences. To verify again, change"
                            + " spec.migration.verification.");
        }
        return state.lagSeconds() == null || isBehind(state.lagSeconds())
                ? unsynced(ConditionReason.MIGRATION_BEHIND, "The table has not caught up with the source's stream.")
                : Fact.isTrue(
                        TYPE,
                        ConditionReason.FOLLOWING_SOURCE,
                        "The table is verified and follows the source. To cut over, stop the writes to the source and"
                                + " set spec.migration.primary to Target.");
    }

    private Optional<Fact> problem() {
        return Optional.ofNullable(state)
                .map(MigrationState::problem)
                .filter(problem -> !WRITTEN_AFTER_CUTOVER.equals(problem.reason()))
                .filter(problem -> !LATE_CHANGES_NOT_APPLIED.equals(problem.reason()))
                .map(problem -> unsynced(reasonOf(problem), problem.message() + adviceToDiscard(problem)));
    }

    private String adviceToDiscard(MigrationState.Problem problem) {
        return state.awaitsLateChanges() && !problem.message().contains(Annotations.DISCARD_LATE_CHANGES)
                ? " The removed migration still needs the source for late changes. To end it and risk losing them,"
                        + " annotate the Table with " + Annotations.DISCARD_LATE_CHANGES + "=true."
                : "";
    }

    private Optional<Fact> lateChangesNotApplied() {
        return Optional.ofNullable(state)
                .map(MigrationState::problem)
                .filter(problem -> LATE_CHANGES_NOT_APPLIED.equals(problem.reason()))
                .map(problem -> unsynced(
                        ConditionReason.LATE_CHANGES_NOT_APPLIED,
                        "Writes from before the cutover arrived late and were not applied." + MERGE));
    }

    /** The pool's reasons are finer, and a newer release may add some. */
    private static ConditionReason reasonOf(MigrationState.Problem problem) {
        return switch (problem.reason()) {
            case "CredentialsMissing" -> ConditionReason.SOURCE_CREDENTIALS_MISSING;
            case "AccessDenied" -> ConditionReason.SOURCE_ACCESS_DENIED;
            case "Throttled" -> ConditionReason.SOURCE_THROTTLED;
            case "SourceUnreachable" -> ConditionReason.SOURCE_UNREACHABLE;
            case "SourceNotFound",
                    "SourceRejected",
                    "SourceIsTarget",
                    "SourceReplaced",
                    "KeySchemaMismatch",
                    "StreamDisabled",
                    "StreamViewTypeUnsupported",
                    "InvalidItem",
                    "LateChangesUnknown",
                    "ExportUnusable" -> ConditionReason.SOURCE_UNUSABLE;
            case "MigrationRemoved" -> ConditionReason.MIGRATION_REMOVED;
            case "RecoveryNeedsDecision" -> ConditionReason.RECOVERY_NEEDS_DECISION;
            default -> ConditionReason.MIGRATION_FAILING;
        };
    }

    private Optional<Fact> sourceStillWritten() {
        return Optional.ofNullable(state)
                .filter(known -> known.sourceStillWritten()
                        || known.problem() != null
                                && WRITTEN_AFTER_CUTOVER.equals(known.problem().reason()))
                .map(known -> unsynced(
                        ConditionReason.SOURCE_STILL_WRITTEN,
                        known.cutoverTime() != null
                                ? "Stop any client that still writes to the source. The source has writes that this"
                                        + " table lacks." + MERGE
                                : "A client still writes to the source. Stop it, so that the cutover can complete."));
    }

    private static Fact verifying() {
        return unsynced(ConditionReason.VERIFYING, "The pool is comparing all items with the source.");
    }

    private static Fact draining() {
        return unsynced(
                ConditionReason.DRAINING,
                "The table accepts writes when the source's writes have stopped and its last changes are applied.");
    }

    private static Fact rollingBack() {
        return unsynced(
                ConditionReason.ROLLING_BACK,
                "The pool is writing the table's last changes to the source. Do not write to the source yet.");
    }

    private static Fact unsynced(ConditionReason reason, String message) {
        return Fact.isFalse(TYPE, reason, message);
    }

    private static boolean isBehind(Long secondsOrNull) {
        return secondsOrNull != null && DeliveryLag.isBehind(secondsOrNull);
    }

    private static Optional<Fact> find(List<Fact> facts, ConditionType type) {
        return facts.stream().filter(fact -> fact.type() == type).findFirst();
    }

    private static void replaceIfTrue(List<Fact> facts, Fact replacement) {
        facts.replaceAll(
                fact -> fact.type() == replacement.type() && fact.truth() == Fact.Truth.TRUE ? replacement : fact);
    }
}
