package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.SpecInsights;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;

/** Selects the Contributor Insights settings to declare. The pool keeps those that a declaration omits. */
final class PendingInsights {
    private PendingInsights() {}

    /**
     * Returns the desired definition with only the settings that the pool does not have yet, and with none while a
     * member runs a release that does not support them.
     */
    static ObjectNode definition(ObservedTable observed, ObjectNode wanted) {
        if (!wanted.has(SpecInsights.MEMBER)) {
            return wanted;
        }
        JsonNode present = observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState> ok
                ? ok.value().definition().path(SpecInsights.MEMBER)
                : wanted.arrayNode();
        ArrayNode pending = wanted.arrayNode();
        if (observed.pool().filter(Member::supportInsights).isPresent()) {
            for (JsonNode setting : wanted.get(SpecInsights.MEMBER)) {
                if (!SpecInsights.isSatisfied(setting, present)) {
                    pending.add(setting);
                }
            }
        }
        ObjectNode known = wanted.deepCopy();
        return pending.isEmpty() ? known.without(SpecInsights.MEMBER) : known.set(SpecInsights.MEMBER, pending);
    }
}
