package dev.tepui.storage.api.access;

import dev.tepui.storage.wire.shape.Shape;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Redacts a request's parameters for the audit log: keys keep their values, other attributes only their names. Pure.
 */
final class AuditedParameters {
    /** Members that map attribute names or placeholders to values. */
    private static final Set<String> OF_VALUES = Set.of(
            "AttributeUpdates",
            "Expected",
            "ExpressionAttributeValues",
            "Item",
            "KeyConditions",
            "QueryFilter",
            "ScanFilter");

    /** Members that are lists of values. */
    private static final Set<String> VALUES = Set.of("Parameters", "SearchVector");

    /** Members that contain keys, provided that the request is valid. */
    private static final Set<String> KEYS = Set.of("ExclusiveStartKey", "Key", "Keys", "NextToken");

    private static final String STATEMENT = "Statement";

    /** The quoted names (group 1), literals and comments of a valid PartiQL statement. */
    private static final Pattern TOKEN =
            Pattern.compile("(\"[^\"]*+\")|'[^']*+'|`[^`]*+`|--[^\\r\\n]*+|/\\*(?s:.*?)\\*/|\\b[0-9][0-9.eE]*+");

    private static final String HIDDEN = "***";

    /** A single-item request is smaller than this. A parsed body takes a hundred times its size in memory. */
    private static final int BODY_MAX_BYTES = 600_000;

    /** Keeps a log line readable. */
    private static final int MAX_CHARACTERS = 100_000;

    private final boolean showsKeys;

    private AuditedParameters(boolean showsKeys) {
        this.showsKeys = showsKeys;
    }

    /**
     * The JSON to log for a request, without the members that its shape does not define.
     *
     * @param showsKeys whether to log keys, expressions and statements. They can contain any value unless the request
     *     has passed validation
     * @return null if the request is too deeply nested or too long to log
     */
    static String of(Shape shape, byte[] body, boolean showsKeys) {
        if (body.length == 0) {
            return "{}";
        }
        if (body.length > BODY_MAX_BYTES) {
            return null;
        }
        try {
            String json = new AuditedParameters(showsKeys)
                    .structure(shape, new JsonObject(Buffer.buffer(body)))
                    .encode();
            return json.length() > MAX_CHARACTERS ? null : json;
        } catch (DecodeException strange) {
            return null;
        }
    }

    private JsonObject structure(Shape shape, JsonObject object) {
        JsonObject result = new JsonObject();
        for (Map.Entry<String, Object> entry : object) {
            Shape.Member member = shape.member(entry.getKey());
            if (member != null) {
                result.put(member.name(), member(member, entry.getValue()));
            }
        }
        return result;
    }

    private Object member(Shape.Member member, Object value) {
        String name = member.name();
        boolean needsValidation = KEYS.contains(name) || name.equals(STATEMENT) || name.endsWith("Expression");
        if (VALUES.contains(name) || needsValidation && !showsKeys) {
            return HIDDEN;
        }
        if (OF_VALUES.contains(name)) {
            return value instanceof JsonObject object ? new JsonArray(List.copyOf(object.fieldNames())) : HIDDEN;
        }
        if (name.equals(STATEMENT) && value instanceof String statement) {
            return TOKEN.matcher(statement).replaceAll(token -> token.group(1) == null ? HIDDEN : "$1");
        }
        return KEYS.contains(name) ? value : value(member.target(), value);
    }

    private Object value(Shape shape, Object value) {
        return switch (value) {
            case JsonObject object when shape.kind() == Shape.Kind.STRUCTURE -> structure(shape, object);
            case JsonObject object
            when shape.kind() == Shape.Kind.MAP -> {
                JsonObject result = new JsonObject();
                object.forEach(entry -> result.put(entry.getKey(), value(shape.element(), entry.getValue())));
                yield result;
            }
            case JsonArray array
            when shape.kind() == Shape.Kind.LIST -> {
                JsonArray result = new JsonArray();
                array.forEach(element -> result.add(value(shape.element(), element)));
                yield result;
            }
            case JsonObject unexpected -> HIDDEN;
            case JsonArray unexpected -> HIDDEN;
            case null, default -> value;
        };
    }
}
