package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.List;

/**
 * Translates DAX expression trees to DynamoDB expressions. One instance translates all expressions of a request or of a
 * transaction action, because they share placeholders. {@link #write} adds those to the request at the end.
 *
 * <p>All methods throw {@link CborException} for a malformed expression. Not thread-safe.
 */
public final class ExpressionTranslator {
    private static final Long FORMAT = 1L;

    private final Placeholders placeholders = new Placeholders();
    private final ParsedMemory memory;

    /** The heap of the trees and values that are held until {@link #write}. */
    private long heldBytes;

    /** {@code memory} is charged for the expressions while they are translated. */
    public ExpressionTranslator(ParsedMemory memory) {
        this.memory = memory;
    }

    /** Translates a condition, filter or key condition. */
    public String condition(byte[] expression) {
        List<?> parts = parts(expression, 3);
        return text(parts).condition(parts.get(1));
    }

    /** Translates an update. */
    public String update(byte[] expression) {
        List<?> parts = parts(expression, 3);
        return text(parts).update(list(parts.get(1)));
    }

    /** Translates a projection. */
    public ProjectedPaths projection(byte[] expression) {
        List<?> paths = list(parts(expression, 2).get(1));
        return ProjectedPaths.of(new ExpressionPrinter(placeholders, List.of()).projection(paths), paths);
    }

    /** Adds the names and values of the placeholders to the request object. */
    public void write(JsonText request) {
        placeholders.write(request);
        memory.release(heldBytes);
        heldBytes = 0;
    }

    private ExpressionPrinter text(List<?> parts) {
        return new ExpressionPrinter(placeholders, list(parts.get(2)));
    }

    /** Decodes the format, the tree and, for expressions that can have them, the values. */
    private List<?> parts(byte[] expression, int size) {
        long before = memory.usedBytes();
        List<Object> all = CborReader.readAll(expression, memory);
        heldBytes += memory.usedBytes() - before;
        List<?> parts = all.size() == 1 ? list(all.getFirst()) : List.of();
        if (parts.size() != size || !FORMAT.equals(parts.getFirst())) {
            throw new CborException("an expression must have format " + FORMAT);
        }
        return parts;
    }

    private static List<?> list(Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw new CborException("a list is missing in an expression");
    }
}
