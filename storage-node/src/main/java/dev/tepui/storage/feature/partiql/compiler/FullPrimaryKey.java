package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The primary key of the single item that a WHERE clause addresses.
 *
 * @param key the values of the key attributes
 * @param rest the remaining condition, or null
 */
public record FullPrimaryKey(Map<String, AttributeValue> key, Condition rest) {
    /**
     * Finds equality conditions for all key attributes of a table.
     *
     * @param where null if there is no WHERE clause
     * @return empty if the clause does not address a single item
     * @throws ExpressionException with DynamoDB's message, if an attribute has several values or an invalid one
     */
    public static Optional<FullPrimaryKey> of(Condition where, Keys keys) {
        Optional<FullPrimaryKey> whole = find(where, keys);
        whole.ifPresent(found ->
                attributes(keys).forEach(attribute -> KeyConjuncts.check(found.key.get(attribute.name()), attribute)));
        return whole;
    }

    /**
     * Like {@link #of}, but does not validate the values.
     *
     * @throws ExpressionException with DynamoDB's message, if an attribute has several values
     */
    public static Optional<FullPrimaryKey> find(Condition where, Keys keys) {
        List<Condition> rest = new ArrayList<>(KeyConjuncts.of(where));
        Map<String, AttributeValue> key = new LinkedHashMap<>();
        for (KeyAttribute attribute : attributes(keys)) {
            List<Condition> equalities = rest.stream()
                    .filter(part ->
                            KeyConjuncts.equality(part, attribute.name()).isPresent())
                    .toList();
            List<AttributeValue> values = equalities.stream()
                    .map(part -> KeyConjuncts.equality(part, attribute.name()).orElseThrow())
                    .distinct()
                    .toList();
            if (values.size() > 1) {
                throw new ExpressionException("Multiple conditions on same key " + attribute.name()
                        + ". Only single item Update/Insert/Delete are supported");
            }
            if (equalities.isEmpty()) {
                return Optional.empty();
            }
            rest.removeAll(equalities);
            key.put(attribute.name(), values.getFirst());
        }
        return Optional.of(new FullPrimaryKey(key, KeyConjuncts.join(rest)));
    }

    /**
     * Rejects an item that lacks a key attribute.
     *
     * @throws ExpressionException with DynamoDB's message
     */
    public static void check(Map<String, AttributeValue> item, Keys keys) {
        attributes(keys).forEach(attribute -> {
            AttributeValue value = item.get(attribute.name());
            if (value == null) {
                throw new ExpressionException("Key attribute should be present in the item: Key " + attribute.name());
            }
            KeyConjuncts.check(value, attribute);
        });
    }

    private static List<KeyAttribute> attributes(Keys keys) {
        return Stream.concat(keys.partition().stream(), keys.sort().stream()).toList();
    }
}
