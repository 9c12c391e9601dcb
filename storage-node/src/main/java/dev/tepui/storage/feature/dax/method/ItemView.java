package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.expression.ExpressionTranslator;
import dev.tepui.storage.feature.dax.expression.ProjectedPaths;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.JsonText;
import java.util.Map;

/**
 * Encodes a table's items as a DAX request asks for them: whole or projected.
 *
 * @param projection null for whole items
 */
record ItemView(NamedTable table, ProjectedPaths projection) {
    /** Decodes a projection, which may be null, and writes it with its placeholders into the current request object. */
    static ItemView of(NamedTable table, Object projectionOrNull, JsonText request) {
        if (projectionOrNull == null) {
            return new ItemView(table, null);
        }
        ExpressionTranslator texts = new ExpressionTranslator(table.memory());
        ProjectedPaths projection = texts.projection(Arguments.bytes(projectionOrNull));
        request.member("ProjectionExpression", projection.expression());
        texts.write(request);
        return new ItemView(table, projection);
    }

    boolean isWhole() {
        return projection == null;
    }

    /** Writes an item: its non-key attributes, or its projection. */
    void write(Map<String, AttributeValue> item, CborWriter out) {
        if (projection == null) {
            table.writeAttributes(item, out);
        } else {
            projection.write(item, out);
        }
    }
}
