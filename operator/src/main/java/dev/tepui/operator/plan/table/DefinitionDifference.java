package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * Compares a resource's desired table definition with the one in the pool. Fields that are absent from the desired
 * definition are unmanaged, so any value in the pool matches.
 */
final class DefinitionDifference {
    private static final String RECOVERY = "PointInTimeRecoveryEnabled";
    /** The fields that identify the elements of unordered lists. */
    private static final List<String> IDENTITIES = List.of("IndexName", "AttributeName", "Key", "RegionName");

    private DefinitionDifference() {}

    static boolean none(JsonNode wanted, JsonNode actual) {
        if (actual == null) {
            // The pool omits empty lists and disabled point-in-time recovery.
            return wanted.isContainerNode() && wanted.isEmpty()
                    || wanted.has(RECOVERY) && !wanted.path(RECOVERY).asBoolean();
        }
        if (wanted.isObject()) {
            return wanted.properties().stream().allMatch(entry -> none(entry.getValue(), actual.get(entry.getKey())));
        }
        if (wanted.isArray()) {
            return actual.isArray()
                    && wanted.size() == actual.size()
                    && (isKey(wanted) ? sameSequence(wanted, actual) : sameElements(wanted, actual));
        }
        // Compares as text, because 5 and 5.0, or an int and a long, are the same value in JSON.
        return wanted.asText().equals(actual.asText());
    }

    /** The order of a key schema's elements is significant. */
    private static boolean isKey(JsonNode list) {
        return list.path(0).has("KeyType");
    }

    private static boolean sameSequence(JsonNode wanted, JsonNode actual) {
        return IntStream.range(0, wanted.size()).allMatch(i -> none(wanted.get(i), actual.get(i)));
    }

    private static boolean sameElements(JsonNode wanted, JsonNode actual) {
        Map<String, JsonNode> byIdentity = StreamSupport.stream(actual.spliterator(), false)
                .collect(
                        Collectors.toMap(DefinitionDifference::identity, element -> element, (first, second) -> first));
        return StreamSupport.stream(wanted.spliterator(), false).allMatch(element -> {
            JsonNode counterpart = byIdentity.get(identity(element));
            return counterpart != null
                    && none(element, counterpart)
                    && (!isVectorIndex(element) || none(counterpart, element));
        });
    }

    /** A vector index is fully managed: a field that the resource omits must be absent. */
    private static boolean isVectorIndex(JsonNode element) {
        return element.has("VectorAttribute");
    }

    private static String identity(JsonNode element) {
        return IDENTITIES.stream()
                .filter(element::has)
                .findFirst()
                .map(name -> element.get(name).asText())
                .orElseGet(element::asText);
    }
}
