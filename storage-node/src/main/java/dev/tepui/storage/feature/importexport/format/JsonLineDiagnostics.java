package dev.tepui.storage.feature.importexport.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestParsers;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Explains why a line of JSON is not DynamoDB JSON, with the attribute and the remedy. The API's own messages name
 * neither. It runs only on rejected lines and builds no values. Not thread-safe.
 */
final class JsonLineDiagnostics {
    private static final String PLAIN = "is plain JSON. DynamoDB JSON gives each value a type, as in"
            + " {\"Item\": {\"id\": {\"N\": \"1\"}, \"name\": {\"S\": \"Ann\"}}}; convert the file";

    private static final Map<String, String> EXAMPLES = Map.of(
            "S", "a string, as in {\"S\": \"Ann\"}",
            "N", "a number in quotes, as in {\"N\": \"2\"}",
            "B", "base64 in quotes, as in {\"B\": \"AQ==\"}",
            "BOOL", "true or false without quotes, as in {\"BOOL\": true}",
            "NULL", "true without quotes, as in {\"NULL\": true}",
            "SS", "a list of strings, as in {\"SS\": [\"a\", \"b\"]}",
            "NS", "a list of numbers in quotes, as in {\"NS\": [\"1\", \"2\"]}",
            "BS", "a list of base64 strings, as in {\"BS\": [\"AQ==\"]}",
            "L", "a list of typed values, as in {\"L\": [{\"N\": \"1\"}]}",
            "M", "an object of typed values, as in {\"M\": {\"a\": {\"N\": \"1\"}}}");

    /** Deeper values are rejected for their depth. It also bounds the length of a path. */
    private static final int DEPTH_MAX = 100;

    private final JsonParser json;

    private JsonLineDiagnostics(JsonParser json) {
        this.json = json;
    }

    /** The first mistake in the first {@code length} bytes. Empty if the types are right or the JSON is malformed. */
    static Optional<String> find(byte[] line, int length) {
        try (JsonParser json = RequestParsers.open(line, length)) {
            return Optional.ofNullable(new JsonLineDiagnostics(json).inLine());
        } catch (IOException | ApiError malformed) {
            return Optional.empty();
        }
    }

    private String inLine() throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            return null;
        }
        String untyped = null;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            JsonToken value = json.nextToken();
            if (name.equals("Item") && value == JsonToken.START_OBJECT) {
                return inMap("");
            }
            if (untyped == null && value != JsonToken.START_OBJECT) {
                untyped = name;
            }
            json.skipChildren();
        }
        return untyped == null ? null : "Attribute " + untyped + " " + PLAIN;
    }

    private String inMap(String prefix) throws IOException {
        String mistake = null;
        while (mistake == null && json.nextToken() == JsonToken.FIELD_NAME) {
            String path = prefix + ItemReader.excerpt(json.currentName());
            json.nextToken();
            mistake = inValue(path);
        }
        return mistake;
    }

    private String inValue(String path) throws IOException {
        if (json.getParsingContext().getNestingDepth() > DEPTH_MAX) {
            json.skipChildren();
            return null;
        }
        boolean isTyped = false;
        boolean isObject = json.currentToken() == JsonToken.START_OBJECT;
        while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
            String type = json.currentName();
            if (json.nextToken() == JsonToken.VALUE_NULL || !EXAMPLES.containsKey(type)) {
                json.skipChildren();
                continue;
            }
            isTyped = true;
            String mistake = inContent(path, type);
            if (mistake != null) {
                return mistake;
            }
        }
        return isTyped ? null : "Attribute " + path + " " + PLAIN;
    }

    private String inContent(String path, String type) throws IOException {
        JsonToken token = json.currentToken();
        if (type.equals("M") && token == JsonToken.START_OBJECT) {
            return inMap(path + ".");
        }
        if (type.equals("L") && token == JsonToken.START_ARRAY) {
            String mistake = null;
            for (int i = 0; mistake == null && json.nextToken() != JsonToken.END_ARRAY; i++) {
                mistake = inValue(path + "[" + i + "]");
            }
            return mistake;
        }
        boolean isRight = switch (type) {
            case "S", "N", "B" -> token == JsonToken.VALUE_STRING;
            case "BOOL", "NULL" -> token.isBoolean();
            case "SS", "NS", "BS" -> token == JsonToken.START_ARRAY && areStrings();
            default -> false;
        };
        return isRight ? null : "Attribute " + path + ": the value of " + type + " must be " + EXAMPLES.get(type);
    }

    private boolean areStrings() throws IOException {
        JsonToken member = json.nextToken();
        while (member == JsonToken.VALUE_STRING) {
            member = json.nextToken();
        }
        return member == JsonToken.END_ARRAY;
    }
}
