package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import java.util.List;

/**
 * A DAX method with which clients look up the names that the protocol omits from items. Thread-safe. May be called
 * repeatedly for one request.
 */
public interface MetadataMethod {
    /** The name in metrics. */
    String name();

    /** The number of values after the method number. */
    int arguments();

    /** The item access that a caller needs for this method. */
    ItemAccessKind use();

    /** The name or ARN of the table that the request refers to; null if the method specifies none. */
    default String table(List<Object> arguments) {
        return null;
    }

    /**
     * Writes the result, which follows the error codes.
     *
     * @param arguments the arguments as decoded by {@code CborReader}
     * @throws dev.tepui.storage.feature.dax.cbor.CborException if the arguments are malformed
     * @throws dev.tepui.storage.feature.dax.value.UnknownListException if a lookup must complete first
     * @throws dev.tepui.storage.wire.error.ApiError the error to respond with
     */
    void respond(List<Object> arguments, NameResolver names, CborWriter out);
}
