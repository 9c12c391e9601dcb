package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.operation.legacy.LegacyConditions;
import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionEvaluator;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The filter of a Query or Scan, which selects the items to return among those read.
 *
 * @param condition null accepts every item
 * @param paths the paths that the condition uses
 * @param attributes the attributes in which those paths begin
 * @param name the filter's name in error messages
 */
public record Filter(Condition condition, List<Operand.Path> paths, AttributeSelection attributes, String name) {
    /** The request's FilterExpression, or the legacy parameter that it replaces. */
    public static Filter of(Structure request, String older, Substitutions substitutions) {
        String expression = request.string("FilterExpression");
        return expression == null
                ? of(LegacyConditions.filter(request, older), older)
                : of(ConditionParser.parse("FilterExpression", expression, substitutions), "Filter Expression");
    }

    /** A filter with the given condition; null accepts every item. */
    public static Filter of(Condition condition, String name) {
        List<Operand.Path> paths = condition == null ? List.of() : Paths.of(condition);
        return new Filter(condition, paths, AttributeSelection.ofPaths(paths), name);
    }

    /** Whether every item passes. */
    public boolean acceptsAll() {
        return condition == null;
    }

    public boolean passes(Map<String, AttributeValue> item) {
        return condition == null || ConditionEvaluator.holds(condition, item);
    }

    /** Whether an item in the value encoding passes. */
    public boolean passes(Bytes item) {
        return condition == null || passes(attributes.decode(item.array()));
    }

    /** Whether the index projects every attribute that the condition uses. */
    public boolean isWithin(IndexAccess index) {
        return paths.stream().allMatch(path -> index.projects(path.attribute()));
    }

    /** A Query's filter must not use key attributes, and may use only attributes that the index projects. */
    public void checkForQuery(IndexAccess index) {
        index.keys().partition().forEach(key -> checkNotAbout(key.name()));
        index.keys().sort().forEach(key -> checkNotAbout(key.name()));
        checkWithin(index);
    }

    /** Rejects a filter on attributes that the index does not project. */
    public void checkWithin(IndexAccess index) {
        if (!isWithin(index)) {
            TreeSet<String> missing = new TreeSet<>();
            for (Operand.Path path : paths) {
                if (!index.projects(path.attribute())) {
                    missing.add(path.attribute());
                }
            }
            throw ApiError.invalidParameter(
                    "Secondary index " + index.name() + " does not project one or more filter attributes: " + missing);
        }
    }

    private void checkNotAbout(String key) {
        if (paths.stream().anyMatch(path -> path.attribute().equals(key))) {
            throw ApiError.validation(
                    name + " can only contain non-primary key attributes: Primary key attribute: " + key);
        }
    }
}
