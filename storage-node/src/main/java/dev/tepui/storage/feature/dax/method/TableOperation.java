package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;

/**
 * Rejects an operation on tables, which DAX does not support either. The Java 1 client sends such requests, and reuses
 * the connection afterwards, so they must not count as protocol violations.
 */
record TableOperation(String name, int arguments) implements MetadataMethod {
    @Override
    public ItemAccessKind use() {
        return ItemAccessKind.ANY;
    }

    @Override
    public void respond(List<Object> values, NameResolver names, CborWriter out) {
        throw ApiError.validation(name + " is not available to DAX clients. Use an AWS SDK with the DynamoDB endpoint");
    }
}
