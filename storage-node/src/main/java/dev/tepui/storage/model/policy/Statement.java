package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.policy.Principals.Reach;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * One statement of an IAM policy.
 *
 * @param denies whether its effect is Deny rather than Allow
 * @param actions the actions to which it applies or, if {@code exceptActions}, does not apply
 * @param resources the resources to which it applies or, if {@code exceptResources}, does not apply
 */
record Statement(
        boolean denies,
        Principals principals,
        List<Pattern> actions,
        boolean exceptActions,
        List<ArnPattern> resources,
        boolean exceptResources,
        List<Condition> conditions) {
    private static final Set<ConditionKey> KEYS =
            EnumSet.range(ConditionKey.LEADING_KEYS, ConditionKey.FOURTH_PARTITION_KEY_VALUES);

    Statement {
        actions = List.copyOf(actions);
        resources = List.copyOf(resources);
        conditions = List.copyOf(conditions);
    }

    /** How the statement applies to a request. */
    Reach reach(PolicyRequest question) {
        if (!matchesAction(question.action())) {
            return Reach.NONE;
        }
        Reach reach = question.crossesAccounts()
                ? principals.ofOtherAccount(question.principal())
                : principals.of(question.principal());
        return reach != Reach.NONE && matchesResource(question) && isMet(question.keys()) ? reach : Reach.NONE;
    }

    /** Whether it applies to an action, given with its service prefix. */
    boolean matchesAction(String action) {
        for (Pattern pattern : actions) {
            if (pattern.matches(action, true, null)) {
                return !exceptActions;
            }
        }
        return exceptActions;
    }

    private boolean matchesResource(PolicyRequest question) {
        for (ArnPattern pattern : resources) {
            if (pattern.matches(question.resource(), question.keys())) {
                return !exceptResources;
            }
        }
        return exceptResources;
    }

    private boolean isMet(PolicyRequest.Keys keys) {
        for (Condition condition : conditions) {
            boolean holds = keys.isPending(condition.reference().key()) ? !denies : condition.holds(keys);
            if (!holds) {
                return false;
            }
        }
        return true;
    }

    /** Whether the resources can include a table or one of its subresources. */
    boolean canMatchTable(String table) {
        return exceptResources || resources.stream().anyMatch(pattern -> pattern.canBeginWith("table/" + table));
    }

    /** Whether it allows a Scan of all items despite having conditions on keys. */
    boolean allowsScanOfAll() {
        List<Condition> ofKeys = conditions.stream()
                .filter(condition -> KEYS.contains(condition.reference().key()))
                .toList();
        return !denies
                && !ofKeys.isEmpty()
                && matchesAction("dynamodb:Scan")
                && ofKeys.stream().allMatch(Condition::holdsWithoutKey);
    }
}
