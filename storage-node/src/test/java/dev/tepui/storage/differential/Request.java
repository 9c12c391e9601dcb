package dev.tepui.storage.differential;

import java.util.Map;

/** An API request with its body in JSON. */
record Request(String operation, String body) {
    static Request of(String operation, Map<String, ?> parameters) {
        return new Request(operation, Json.write(parameters));
    }

    /** The parsed body. The caller may modify it. */
    Map<String, Object> parameters() {
        return Json.object(Json.parse(body));
    }
}
