package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import java.util.Map;

/**
 * A streaming writer for responses in the JSON data model. {@link JsonText} serializes the calls; other implementations
 * keep the values. The caller is responsible for correct nesting. Not thread-safe.
 */
public interface JsonOutput {
    /** Begins an object, as a value. */
    JsonOutput beginObject();

    /** Ends the innermost object. */
    JsonOutput endObject();

    /** Begins an array, as a value. */
    JsonOutput beginArray();

    /** Ends the innermost array. */
    JsonOutput endArray();

    /** A member's name; its value follows. */
    JsonOutput name(String name);

    /** A string value. */
    JsonOutput string(String value);

    /** A value that is JSON already. */
    JsonOutput json(String value);

    /** A whole number. */
    JsonOutput number(long value);

    /** Capacity units. */
    JsonOutput number(double value);

    /** A timestamp as epoch seconds with milliseconds. */
    JsonOutput epochSeconds(long millis);

    /** True or false. */
    JsonOutput bool(boolean value);

    /** Null. */
    JsonOutput nil();

    /** An item in the value encoding, as an object of its attributes. */
    JsonOutput item(Bytes encoded);

    /** An item, or a part of one, by the names of its attributes. */
    JsonOutput item(Map<String, AttributeValue> attributes);

    /**
     * The projected attributes of an item, as an object.
     *
     * @param encoded the whole item
     * @param attributes the attributes in which the projection's paths begin
     */
    default JsonOutput item(Bytes encoded, AttributeSelection attributes, Projection wanted) {
        return item(wanted.applyTo(attributes.decode(encoded.array())));
    }

    /** A string member, left out when the value is null. */
    default JsonOutput member(String name, String value) {
        return value == null ? this : name(name).string(value);
    }

    /** A number member. */
    default JsonOutput member(String name, long value) {
        return name(name).number(value);
    }

    /** A boolean member. */
    default JsonOutput member(String name, boolean value) {
        return name(name).bool(value);
    }
}
