package dev.tepui.operator.status;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;

/** Copies all fields of a status, because the original belongs to the informer cache and must not be modified. */
final class StatusCopy {
    private static final ObjectMapper JSON = new ObjectMapper();

    private StatusCopy() {}

    /** Returns an empty status for null. */
    static <T> T of(T statusOrNull, Class<T> type) {
        return JSON.convertValue(statusOrNull == null ? Map.of() : statusOrNull, type);
    }
}
