package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.wire.json.JsonText;
import java.util.List;
import java.util.Map;

/**
 * A DAX method that corresponds to an API operation. It only translates the request and the response; the operation
 * does all validation. Thread-safe. May be called repeatedly for one request.
 */
public interface Method {
    /** Encodes the result, which follows the error codes. */
    @FunctionalInterface
    interface Result {
        /**
         * Writes the result of a successful request.
         *
         * @param response the operation's response, as parsed by {@link ResponseTree}
         */
        void write(Map<String, Object> response, CborWriter out);

        /** The table of each action of a transaction, whose error may contain their items; empty for other requests. */
        default List<NamedTable> tables() {
            return List.of();
        }
    }

    /** The operation's name. */
    String operation();

    /** The number of values after the method number. */
    int arguments();

    /**
     * Writes the operation's request as one JSON object.
     *
     * @param arguments the arguments as decoded by {@code CborReader}
     * @throws dev.tepui.storage.feature.dax.cbor.CborException if the arguments are malformed
     * @throws dev.tepui.storage.feature.dax.value.UnknownListException if a lookup must complete first; the result's
     *     {@code write} may throw it too
     */
    Result request(List<Object> arguments, NameResolver names, JsonText request);
}
