package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Estimates the heap that expressions and PartiQL statements take once the operation has compiled them. Pure. */
final class ExpressionMemory {
    /** Two characters, such as "a,", become a path or a value of several objects. */
    private static final int BYTES_PER_CHARACTER = 32;

    /** A longer text is rejected before it is compiled. Source: DynamoDB's limit for a statement. */
    private static final int TEXT_MAX_LENGTH = 8192;

    /** An expression that is larger with its substitutions is rejected before it is executed. */
    private static final int SUBSTITUTED_MAX_BYTES = 1 << 20;

    private ExpressionMemory() {}

    /** Whether a string member holds an expression or a statement. */
    static boolean isCompiled(Shape.Member member) {
        return member.name().endsWith("Expression") || member.name().equals("Statement");
    }

    /** The bytes for all expressions and statements among the members of a structure. */
    static long of(Structure structure) {
        long bytes = 0;
        for (Shape.Member member : structure.shape().members()) {
            if (structure.get(member) instanceof String text
                    && text.length() <= TEXT_MAX_LENGTH
                    && isCompiled(member)) {
                bytes += (long) text.length() * BYTES_PER_CHARACTER
                        + ofRepeated(text, '#', substitutions(structure, "ExpressionAttributeNames"))
                        + ofRepeated(text, ':', substitutions(structure, "ExpressionAttributeValues"));
            }
        }
        return bytes;
    }

    private static Map<?, ?> substitutions(Structure structure, String name) {
        Shape.Member member = structure.shape().member(name);
        return member != null && structure.get(member) instanceof Map<?, ?> map ? map : Map.of();
    }

    /** A command holds a copy of a name or value for each use of its placeholder. The first use is counted already. */
    private static long ofRepeated(String text, char mark, Map<?, ?> substitutions) {
        int first = text.indexOf(mark);
        if (substitutions.isEmpty() || first == text.lastIndexOf(mark)) {
            return 0;
        }
        Set<String> used = new HashSet<>();
        long size = 0;
        long heap = 0;
        for (int start = first; start >= 0 && size <= SUBSTITUTED_MAX_BYTES; start = text.indexOf(mark, start + 1)) {
            String placeholder = placeholderAt(text, start);
            Object repeated = used.add(placeholder) ? null : substitutions.get(placeholder);
            if (repeated instanceof AttributeValue value) {
                size += ItemSize.of(value);
                heap += HeapSize.deep(value);
            } else if (repeated instanceof String name) {
                size += name.length();
            }
        }
        return size > SUBSTITUTED_MAX_BYTES ? 0 : size + heap;
    }

    private static String placeholderAt(String text, int start) {
        int end = start + 1;
        while (end < text.length() && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '_')) {
            end++;
        }
        return text.substring(start, end);
    }
}
