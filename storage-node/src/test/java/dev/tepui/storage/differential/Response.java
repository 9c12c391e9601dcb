package dev.tepui.storage.differential;

import java.net.http.HttpResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * An API response in a form that can be compared across implementations.
 *
 * @param error the error type without its namespace, or empty on success
 * @param message the error message, or empty
 * @param body all other members of the response
 */
record Response(String error, String message, Map<String, Object> body) {
    static final String VALIDATION = "ValidationException";
    static final String CONDITION_FAILED = "ConditionalCheckFailedException";

    static Response of(HttpResponse<String> response) {
        Map<String, Object> body = Json.object(Json.parse(response.body()));
        if (response.statusCode() == 200) {
            return new Response("", "", body);
        }
        String type = body.remove("__type").toString();
        Object message = body.containsKey("message") ? body.remove("message") : body.remove("Message");
        return new Response(
                type.substring(type.indexOf('#') + 1),
                message == null ? "" : message.toString().replaceFirst("^1 validation error detected: ", ""),
                body);
    }

    boolean succeeded() {
        return error.isEmpty();
    }

    /** The items of a Query, Scan or SELECT, in the order of the response. */
    List<Map<String, Object>> items() {
        return Json.objects(body.get("Items"));
    }

    /** Sorts the lists of items whose order DynamoDB does not define: those of a Scan and of a BatchGetItem. */
    Response withItemsSorted() {
        if (body.get("Items") instanceof List<?> items) {
            items.sort(Comparator.comparing(Object::toString));
        }
        if (body.get("Responses") instanceof Map<?, ?> tables) {
            tables.values().forEach(items -> ((List<?>) items).sort(Comparator.comparing(Object::toString)));
        }
        return this;
    }
}
