package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Optional;

/**
 * The values to which a conjunct restricts a key attribute, with {@code =}, IN, or an OR of them.
 *
 * @param areBranches whether the conjunct is an OR
 */
record KeyPoints(List<AttributeValue> values, boolean areBranches) {
    /**
     * Removes the first such conjunct from {@code parts}. Returns null when there is none, or when it lists more than
     * {@code max} values.
     */
    static KeyPoints take(List<Condition> parts, KeyAttribute key, int max) {
        for (Condition part : parts) {
            Optional<List<AttributeValue>> found = KeyConjuncts.points(part, key.name());
            if (found.isPresent()) {
                if (found.get().size() > max) {
                    return null;
                }
                parts.remove(part);
                return new KeyPoints(found.get(), part instanceof Condition.Or);
            }
        }
        return null;
    }
}
