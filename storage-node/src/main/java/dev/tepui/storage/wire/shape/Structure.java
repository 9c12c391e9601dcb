package dev.tepui.storage.wire.shape;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A parsed value of a structure shape, with one slot per member. Absent members and JSON nulls are null. A slot's type
 * depends on the member's shape: String, Boolean, Long (also for integers), Double, {@code byte[]}, List, Map or
 * Structure, or the reader's representation of attribute values.
 */
public final class Structure {
    private final Shape shape;
    private final Object[] values;
    /** The deferred errors by member index; null until there is one. */
    private String[] problems;

    private boolean isLeftToOlderReader;
    private Consumer<Shape.Member> readObserver;

    /** Creates a structure with all members absent. */
    public Structure(Shape shape) {
        this.shape = shape;
        this.values = new Object[shape.members().size()];
    }

    /** Records the error message for a member's invalid value. For parsers only. */
    public void setProblem(Shape.Member member, String text) {
        if (problems == null) {
            problems = new String[values.length];
        }
        problems[member.index()] = text;
    }

    /** Returns the error message to report when an operation accesses the member, or null. */
    public String problem(Shape.Member member) {
        return problems == null ? null : problems[member.index()];
    }

    /** Records that this request contains something that DynamoDB's newer parser cannot represent. For parsers only. */
    public void leaveToOlderReader() {
        isLeftToOlderReader = true;
    }

    /**
     * Returns whether DynamoDB would use its older parser for this request, which has fewer rules and different
     * messages.
     */
    public boolean isLeftToOlderReader() {
        return isLeftToOlderReader;
    }

    /** The shape that this is a value of. */
    public Shape shape() {
        return shape;
    }

    /** Reports every later read of a member, so that tests can find the members that an operation ignores. */
    public void observeReads(Consumer<Shape.Member> observer) {
        readObserver = observer;
    }

    /** Sets a member. For parsers only. */
    public void set(Shape.Member member, Object value) {
        values[member.index()] = value;
    }

    /** A member's value, or null when absent. */
    public Object get(Shape.Member member) {
        if (readObserver != null) {
            readObserver.accept(member);
        }
        return values[member.index()];
    }

    /** A member's value by name, or null when absent. The member must exist in the model. */
    public Object get(String member) {
        return get(shape.require(member));
    }

    /** Whether a member is present. */
    public boolean has(String member) {
        return get(member) != null;
    }

    /** A string member, or null. */
    public String string(String member) {
        return (String) get(member);
    }

    /** A boolean member; absent is false. */
    public boolean isTrue(String member) {
        return Boolean.TRUE.equals(get(member));
    }

    /** An integer or long member, or null. */
    public Long number(String member) {
        return (Long) get(member);
    }

    /** A structure member, or null. */
    public Structure structure(String member) {
        return (Structure) get(member);
    }

    /** A list of structures; absent is empty. */
    public List<Structure> structures(String member) {
        Object value = get(member);
        return value == null
                ? List.of()
                : ((List<?>) value).stream().map(Structure.class::cast).toList();
    }

    /** A list of strings; absent is empty. */
    public List<String> stringList(String member) {
        Object value = get(member);
        return value == null
                ? List.of()
                : ((List<?>) value).stream().map(String.class::cast).toList();
    }

    /** A map of strings, or null. */
    public Map<String, String> strings(String member) {
        Object value = get(member);
        if (value == null) {
            return null;
        }
        Map<String, String> strings = new java.util.LinkedHashMap<>();
        ((Map<?, ?>) value).forEach((name, text) -> strings.put((String) name, (String) text));
        return strings;
    }

    /** Returns the ARNs in the members that refer to resources, at any depth. Items and policies are not searched. */
    public List<String> arns() {
        List<String> arns = new ArrayList<>();
        collectArns(arns);
        return arns;
    }

    private void collectArns(List<String> arns) {
        for (Shape.Member member : shape.members()) {
            Object value = values[member.index()];
            if (value == null) {
                continue;
            }
            Shape type = member.target();
            if (value instanceof String text && TableArn.isArn(text) && refersToResource(member)) {
                arns.add(text);
            } else if (value instanceof Structure nested) {
                nested.collectArns(arns);
            } else if (value instanceof List<?> elements && type.kind() == Shape.Kind.LIST) {
                for (Object element : elements) {
                    if (element instanceof Structure nested) {
                        nested.collectArns(arns);
                    }
                }
            } else if (value instanceof Map<?, ?> entries
                    && type.kind() == Shape.Kind.MAP
                    && type.key().isTableName()) {
                for (Object table : entries.keySet()) {
                    if (TableArn.isArn((String) table)) {
                        arns.add((String) table);
                    }
                }
            }
        }
    }

    /** The source of a global table is in another region by definition. */
    private static boolean refersToResource(Shape.Member member) {
        String name = member.name();
        return (member.target().isTableName() || name.endsWith("Arn") || name.endsWith("ARN"))
                && !name.equals("GlobalTableSourceArn");
    }

    /** Returns the members that are present, in the model's order. */
    public Iterator<Shape.Member> present() {
        return shape.members().stream()
                .filter(member -> values[member.index()] != null)
                .iterator();
    }
}
