package dev.tepui.operator.status;

import dev.tepui.admin.MigrationState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationProblem;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.MigrationVerification;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reports the live migration of a table, and decides how often the operator polls it. */
public final class MigrationStatusOf {
    /** Applications are down during a cutover or a rollback. The first polls are fast, and their number is bounded. */
    private static final Duration SWITCH_POLL = Duration.ofMillis(250);

    private static final Duration SWITCH_EXPECTED_WITHIN = Duration.ofSeconds(15);
    private static final Duration SLOW_SWITCH_POLL = Duration.ofSeconds(2);
    private static final Duration UNSYNCED_POLL = Duration.ofSeconds(5);
    private static final Set<String> SWITCHING =
            Set.of(ConditionReason.DRAINING.value(), ConditionReason.ROLLING_BACK.value());

    private MigrationStatusOf() {}

    /** The value of {@code status.migration}; null if the table has no migration. */
    static MigrationStatus describe(TableState table) {
        MigrationState state = unlessEnded(table);
        return state == null
                ? null
                : new MigrationStatus(
                        state.phase(),
                        state.message(),
                        state.itemsCopied(),
                        state.itemsTotal(),
                        state.segmentsDone(),
                        state.segments(),
                        state.changesApplied(),
                        state.lagSeconds(),
                        state.reverseLagSeconds(),
                        time(state.lastSourceWriteTime()),
                        state.sourceStillWritten(),
                        time(state.cutoverTime()),
                        describe(state.lastVerification()),
                        describe(state.problem()),
                        state.definition().at("/source/credentialsSecretName").textValue());
    }

    private static MigrationProblem describe(MigrationState.Problem problem) {
        return problem == null ? null : new MigrationProblem(problem.reason(), problem.message());
    }

    private static MigrationVerification describe(MigrationState.Verification last) {
        return last == null
                ? null
                : new MigrationVerification(
                        last.token(),
                        time(last.completionTime()),
                        last.itemsCompared(),
                        last.differences(),
                        last.repaired());
    }

    private static MigrationState unlessEnded(TableState table) {
        return table.migration() == null || table.migration().hasEnded() ? null : table.migration();
    }

    private static String time(Long secondsOrNull) {
        return secondsOrNull == null
                ? null
                : Instant.ofEpochSecond(secondsOrNull).toString();
    }

    /** Adds the migration, if any, to the facts about a table, which start with {@code Ready}. */
    static void addFacts(List<Fact> facts, Table table, Optional<TableState> state) {
        Migration spec = table.getSpec().migration;
        if (state.isEmpty() && spec != null) {
            // The last known value is not kept, because users cut over when the condition is True.
            Fact ready = facts.getFirst();
            facts.add(Fact.isUnknown(ConditionType.MIGRATION_SYNCED, ready.reason(), ready.message()));
        }
        state.filter(known -> spec != null || unlessEnded(known) != null)
                .ifPresent(known -> new MigrationFacts(spec, unlessEnded(known)).addTo(facts));
    }

    /** The warning that an open table has become read-only. A rollback can end before a condition shows it. */
    static Optional<Notice> rollback(Table table, TableStatus after) {
        Migration spec = table.getSpec().migration;
        boolean wasOpen = Optional.ofNullable(table.getStatus())
                .map(status -> status.migration)
                .filter(MigrationStatusOf::isOpen)
                .isPresent();
        return Optional.ofNullable(after.migration)
                .filter(migration -> wasOpen && !isOpen(migration))
                .filter(migration -> spec != null && !Migration.TARGET.equals(spec.primary()))
                .map(migration -> new Notice(
                        true,
                        "RollbackStarted",
                        "The table rejects writes, and the source is the primary again. If that is not intended, set"
                                + " spec.migration.primary to Target in the manifest."));
    }

    private static boolean isOpen(MigrationStatus migration) {
        return MigrationStatus.CUT_OVER.equals(migration.phase());
    }

    /** The longest delay until the next poll; empty unless a migration is out of sync. Every poll may be a write. */
    public static Optional<Duration> pollInterval(TableStatus status, Instant now) {
        if (!Conditions.isFalse(status.conditions, ConditionType.MIGRATION_SYNCED)) {
            return Optional.empty();
        }
        return Optional.of(ResourceStatus.conditionOf(status, ConditionType.READY)
                .filter(ready -> SWITCHING.contains(ready.getReason()))
                .map(ready -> Instant.parse(ready.getLastTransitionTime()))
                .map(since -> now.isBefore(since.plus(SWITCH_EXPECTED_WITHIN)) ? SWITCH_POLL : SLOW_SWITCH_POLL)
                .orElse(UNSYNCED_POLL));
    }
}
