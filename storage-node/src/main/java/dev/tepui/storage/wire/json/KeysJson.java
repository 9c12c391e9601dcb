package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads, validates and writes the members AttributeDefinitions and KeySchema of tables and indexes. */
final class KeysJson {
    private static final int KEY_ELEMENTS_MAX = 2;

    /** The maximum number of attributes per role in a global secondary index key. Source: DynamoDB's limits. */
    private static final int ROLE_MAX = 4;

    private static final String SAME_NAME =
            "Both the Hash Key and the Range Key element in the KeySchema have the same name";

    private KeysJson() {}

    static List<AttributeDefinition> attributes(Structure request) {
        List<AttributeDefinition> attributes = new ArrayList<>();
        for (Structure definition : request.structures("AttributeDefinitions")) {
            attributes.add(new AttributeDefinition(
                    definition.string("AttributeName"), KeyType.valueOf(definition.string("AttributeType"))));
        }
        return attributes;
    }

    /** Reads and validates a table's key. Surplus attribute definitions are checked separately. */
    static List<KeyElement> tableKey(Structure request, List<AttributeDefinition> attributes) {
        List<KeyElement> keys = elements(request);
        if (attributes.size() < keys.size()) {
            throw ApiError.validation("Invalid KeySchema: Some index key attribute have no definition");
        }
        checkDefined(keys, attributes);
        checkRoles(keys);
        return keys;
    }

    /** Reads the key elements of a global secondary index; {@link #checkMultiAttributeRoles} validates them. */
    static List<KeyElement> multiAttributeElements(Structure keyed) {
        List<KeyElement> keys = elements(keyed);
        if (keys.size() > 2 * ROLE_MAX) {
            throw ApiError.validation(
                    "Key Schema too big.  Key Schema must at most consist of the hash and range key of a table");
        }
        return keys;
    }

    /** Reads the one or two elements of a key, in order; {@link #checkRoles} validates them. */
    static List<KeyElement> elements(Structure keyed) {
        List<KeyElement> keys = new ArrayList<>();
        for (Structure element : keyed.structures("KeySchema")) {
            keys.add(new KeyElement(element.string("AttributeName"), Role.valueOf(element.string("KeyType"))));
        }
        if (keys.isEmpty()) {
            throw ApiError.validation("No defined key schema.  A key schema containing at least a hash key "
                    + "must be defined for all tables");
        }
        return keys;
    }

    /** Requires a HASH element, optionally followed by a RANGE element with a different attribute. */
    static void checkRoles(List<KeyElement> keys) {
        checkFirstIsHash(keys);
        if (keys.size() == 1) {
            return;
        }
        if (keys.get(0).attribute().equals(keys.get(1).attribute())) {
            throw ApiError.validation(SAME_NAME);
        }
        if (keys.get(1).role() != Role.RANGE) {
            throw ApiError.validation("Invalid KeySchema: The second KeySchemaElement is not a RANGE key type");
        }
    }

    private static void checkFirstIsHash(List<KeyElement> keys) {
        if (keys.get(0).role() != Role.HASH) {
            throw ApiError.validation("Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
        }
    }

    /**
     * Requires HASH elements followed by optional RANGE elements, within the limit per role and with distinct names.
     */
    static void checkMultiAttributeRoles(List<KeyElement> keys) {
        checkFirstIsHash(keys);
        for (Role role : Role.values()) {
            if (keys.stream().filter(element -> element.role() == role).count() > ROLE_MAX) {
                throw ApiError.invalidParameter(
                        "The KeySchema exceeds the maximum allowed number of " + role + " key attributes");
            }
        }
        for (int i = 1; i < keys.size(); i++) {
            if (keys.get(i).role() == Role.HASH && keys.get(i - 1).role() == Role.RANGE) {
                throw ApiError.invalidParameter(
                        "All HASH key attributes must precede RANGE key attributes in the" + " KeySchema");
            }
        }
        if (keys.stream().map(KeyElement::attribute).distinct().count() < keys.size()) {
            throw ApiError.validation(
                    keys.size() == KEY_ELEMENTS_MAX && keys.get(1).role() == Role.RANGE
                            ? SAME_NAME
                            : "The KeySchema contains multiple key attributes with the same name");
        }
    }

    static void checkDefined(List<KeyElement> keys, List<AttributeDefinition> attributes) {
        List<String> names = keys.stream().map(KeyElement::attribute).toList();
        List<String> defined = names(attributes);
        if (!defined.containsAll(names)) {
            throw ApiError.invalidParameter("Some index key attributes are not defined in AttributeDefinitions. Keys: "
                    + names + ", AttributeDefinitions: " + defined);
        }
    }

    /** Rejects surplus attribute definitions for a table without indexes. */
    static void checkCount(List<KeyElement> keys, List<AttributeDefinition> attributes) {
        if (attributes.size() != keys.size()) {
            throw ApiError.invalidParameter("Number of attributes in KeySchema does not exactly match "
                    + "number of attributes defined in AttributeDefinitions");
        }
    }

    /** Rejects duplicate attribute definitions. */
    static void checkDistinct(List<AttributeDefinition> attributes) {
        firstDuplicate(names(attributes)).ifPresent(name -> {
            throw ApiError.validation("Attribute Name is duplicated: " + name);
        });
    }

    static Optional<String> firstDuplicate(List<String> names) {
        Set<String> seen = new HashSet<>();
        return names.stream().filter(name -> !seen.add(name)).findFirst();
    }

    /** Rejects attribute definitions that no table or index key uses. */
    static void checkUsed(Set<String> used, List<AttributeDefinition> attributes) {
        List<String> defined = names(attributes);
        if (defined.size() > used.size()) {
            throw ApiError.invalidParameter("Some AttributeDefinitions are not used. AttributeDefinitions: " + defined
                    + ", keys used: " + used);
        }
    }

    static void write(JsonOutput out, List<AttributeDefinition> attributes) {
        out.name("AttributeDefinitions").beginArray();
        for (AttributeDefinition attribute : attributes) {
            out.beginObject()
                    .member("AttributeName", attribute.name())
                    .member("AttributeType", attribute.type().name())
                    .endObject();
        }
        out.endArray();
    }

    static void writeKey(JsonOutput out, List<KeyElement> keys) {
        out.name("KeySchema").beginArray();
        for (KeyElement element : keys) {
            out.beginObject()
                    .member("AttributeName", element.attribute())
                    .member("KeyType", element.role().name())
                    .endObject();
        }
        out.endArray();
    }

    private static List<String> names(List<AttributeDefinition> attributes) {
        return attributes.stream().map(AttributeDefinition::name).toList();
    }
}
