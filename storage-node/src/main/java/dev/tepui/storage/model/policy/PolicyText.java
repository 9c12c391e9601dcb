package dev.tepui.storage.model.policy;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The canonical text of a policy, in which DynamoDB returns it. */
public final class PolicyText {
    private static final List<String> MEMBER_ORDER = List.of(
            "Version",
            "Id",
            "Statement",
            "Sid",
            "Effect",
            "Principal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");
    private static final Set<String> STRING_IF_SINGLE = Set.of("Action", "NotAction", "Resource", "NotResource");

    private PolicyText() {}

    /**
     * Returns the policy without white space, with its members in a fixed order, its statements as a list, and a single
     * action or resource as a string.
     *
     * @throws PolicyException if it is not JSON
     */
    public static String canonical(String policy) {
        return text(JsonTree.read(policy));
    }

    private static String text(Object value) {
        return switch (value) {
            case Map<?, ?> members ->
                members.entrySet().stream()
                        .sorted(Comparator.comparingInt(member -> MEMBER_ORDER.indexOf(member.getKey())))
                        .map(member -> text(member.getKey()) + ":" + text(shaped(member.getKey(), member.getValue())))
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> elements -> elements.stream().map(PolicyText::text).collect(Collectors.joining(",", "[", "]"));
            default -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString((String) value)) + '"';
        };
    }

    private static Object shaped(Object name, Object value) {
        if (value instanceof List<?> list) {
            return list.size() == 1 && STRING_IF_SINGLE.contains(name) ? list.getFirst() : list;
        }
        return name.equals("Statement") ? List.of(value) : value;
    }
}
