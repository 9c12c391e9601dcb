package dev.tepui.storage.wire.shape;

import java.util.List;
import java.util.Map;

/** The orders in which the service lists what a parameter may be. Without one here it is the model's. */
final class Enumerations {
    private static final Map<String, List<String>> OLDER = Map.of(
            "Select", List.of("SPECIFIC_ATTRIBUTES", "COUNT", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES"),
            "ReturnValue", List.of("ALL_NEW", "UPDATED_OLD", "ALL_OLD", "NONE", "UPDATED_NEW"),
            "ConditionalOperator", List.of("OR", "AND"),
            "ScalarAttributeType", List.of("B", "N", "S"),
            "VectorDistanceFunction", List.of("DOT_PRODUCT", "COSINE", "EUCLIDEAN"));

    /** Those that the newer reader tells without value and member. */
    private static final Map<String, List<String>> NEWER = Map.of(
            "ReturnValue", List.of("ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW", "NONE"),
            "ConditionalOperator", List.of("ALL", "OR"));

    private Enumerations() {}

    /** What the older reader says that a value of {@code shape} must be; so does the newer one of most. */
    static String constraint(Shape shape) {
        return constraint(OLDER.getOrDefault(shape.name(), shape.constraints().enumeration()));
    }

    /** What the newer reader says in place of value, member and constraint; null when it says all of them. */
    static String newerText(Shape shape) {
        List<String> values = NEWER.get(shape.name());
        return values == null ? null : "Failed to satisfy constraint: " + constraint(values);
    }

    private static String constraint(List<String> values) {
        return "Member must satisfy enum value set: [" + String.join(", ", values) + "]";
    }
}
