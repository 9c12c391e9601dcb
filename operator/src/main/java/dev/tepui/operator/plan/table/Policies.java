package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedTable;
import java.util.List;

/**
 * Adjusts the resource policies of a table and its stream in its definition. Removing a policy field deletes the
 * policy, because removing a grant from a manifest must revoke it.
 */
final class Policies {
    private static final List<String> MEMBERS = List.of("ResourcePolicy", "StreamResourcePolicy");

    private Policies() {}

    /**
     * Returns the desired definition in a form that the pool accepts. Members of older releases do not support
     * policies.
     */
    static ObjectNode supportedDefinition(ObservedTable observed, ObjectNode wanted) {
        boolean know = observed.pool().filter(Member::supportPolicies).isPresent();
        return know || MEMBERS.stream().noneMatch(wanted::has)
                ? wanted
                : wanted.deepCopy().without(MEMBERS);
    }

    /**
     * Returns the desired definition with an empty value for each existing policy that it omits, which deletes the
     * policy.
     */
    static ObjectNode withRevocations(ObjectNode wanted, ObjectNode actual) {
        ObjectNode complete = wanted.deepCopy();
        for (String member : MEMBERS) {
            if (actual.has(member) && !wanted.has(member)) {
                complete.put(member, "");
            }
        }
        return complete;
    }
}
