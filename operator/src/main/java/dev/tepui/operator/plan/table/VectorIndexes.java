package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.definition.UsedAttributes;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedTable;

/** Adjusts the vector indexes in a table's definition to the pool's version. */
final class VectorIndexes {
    private static final String MEMBER = "VectorIndexes";

    private VectorIndexes() {}

    /**
     * Returns the desired definition in a form that the pool accepts. Members of older releases do not support vector
     * indexes.
     */
    static ObjectNode supportedDefinition(ObservedTable observed, ObjectNode wanted) {
        if (!wanted.has(MEMBER)
                || observed.pool().filter(Member::supportVectors).isPresent()) {
            return wanted;
        }
        ObjectNode known = wanted.deepCopy().without(MEMBER);
        UsedAttributes.removeUnused(known);
        return known;
    }
}
