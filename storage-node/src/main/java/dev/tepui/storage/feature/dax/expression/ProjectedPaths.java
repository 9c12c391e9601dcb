package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Map;

/**
 * The document paths that a DAX client's projection selects.
 *
 * @param expression the paths as a ProjectionExpression
 * @param paths the paths in the client's order
 */
public record ProjectedPaths(String expression, List<Operand.Path> paths) {
    /** {@code nodes} are the paths that {@code expression} was printed from. */
    static ProjectedPaths of(String expression, List<?> nodes) {
        return new ProjectedPaths(
                expression, nodes.stream().map(ProjectedPaths::path).toList());
    }

    private static Operand.Path path(Object array) {
        ExpressionNode node = ExpressionNode.of(array);
        if (node.kind() != NodeKind.PATH) {
            throw new CborException("invalid path in a projection: " + node.kind());
        }
        return new Operand.Path(
                node.operands().stream().map(ProjectedPaths::step).toList());
    }

    /** The operation rejects an index beyond the longest possible list. */
    private static Operand.Step step(Object step) {
        return step instanceof Long place
                ? new Operand.Index(Math.clamp(place, 0, Integer.MAX_VALUE))
                : new Operand.Name((String) step);
    }

    /** Writes the projection of a whole item: a map from each path's zero-based position to its value. */
    public void write(Map<String, AttributeValue> item, CborWriter out) {
        out.beginMap();
        for (int i = 0; i < paths.size(); i++) {
            AttributeValue value = paths.get(i).in(item);
            if (value != null) {
                Values.toCbor(value, out.key(i));
            }
        }
        out.endMap();
    }
}
