package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the attributes that a table definition must define: those in key schemas and search schemas. */
public final class UsedAttributes {
    private static final String DEFINITIONS = "AttributeDefinitions";
    private static final String NAME = "AttributeName";

    /** Members that list attributes, of a table or of an index. */
    private static final List<String> LISTS = List.of("KeySchema", "SearchSchema");

    private static final List<String> INDEXES =
            List.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes", "VectorIndexes");

    private UsedAttributes() {}

    /** The names of the attributes that the table and its indexes use. */
    public static Set<String> of(JsonNode definition) {
        Set<String> names = new HashSet<>(in(definition));
        INDEXES.forEach(indexes -> definition.path(indexes).forEach(index -> names.addAll(in(index))));
        return names;
    }

    /** The names of the attributes that one index, or the table itself, uses. */
    public static Set<String> in(JsonNode tableOrIndex) {
        Set<String> names = new HashSet<>();
        LISTS.forEach(list -> tableOrIndex
                .path(list)
                .forEach(element -> names.add(element.path(NAME).asText())));
        return names;
    }

    /** Removes the definitions of unused attributes. */
    public static void removeUnused(ObjectNode definition) {
        if (definition.path(DEFINITIONS) instanceof ArrayNode all) {
            Set<String> used = of(definition);
            ArrayNode kept = definition.arrayNode();
            all.forEach(attribute -> {
                if (used.contains(attribute.path(NAME).asText())) {
                    kept.add(attribute);
                }
            });
            definition.set(DEFINITIONS, kept);
        }
    }
}
