package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.plan.table.PlaceholderPlan;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports on a Table that it lacks the items of a predecessor's table. {@code Ready} stays, because it serves. */
public final class PlaceholderStatusOf {
    private PlaceholderStatusOf() {}

    /** Whether the Table's status records that it has had items of its own. */
    public static boolean wasWritten(Table table) {
        return Conditions.factOf(before(table), ConditionType.TABLES_RECOVERED)
                .filter(fact -> fact.reason() == ConditionReason.WRITTEN_BEFORE_RECOVERY)
                .isPresent();
    }

    /** Adds the result of a plan to a status that is otherwise complete. */
    public static void add(TableStatus status, Table table, PlaceholderPlan result, Instant now) {
        Optional<Fact> missing = switch (result) {
            case PlaceholderPlan.Keep(var reason, var message) ->
                Optional.of(Fact.isFalse(ConditionType.TABLES_RECOVERED, reason, message));
            case PlaceholderPlan.None none -> Optional.empty();
            default -> Conditions.factOf(before(table), ConditionType.TABLES_RECOVERED);
        };
        List<Fact> facts = new ArrayList<>(missing.stream().toList());
        missing.filter(any -> !ResourceStatus.isTrue(status, ConditionType.STALLED))
                .ifPresent(fact -> facts.add(Fact.isTrue(ConditionType.STALLED, fact.reason(), fact.message())));
        status.conditions = Conditions.add(
                status.conditions, before(table), facts, table.getMetadata().getGeneration(), now);
    }

    private static List<Condition> before(Table table) {
        return ResourceStatus.conditionsOf(table.getStatus());
    }
}
