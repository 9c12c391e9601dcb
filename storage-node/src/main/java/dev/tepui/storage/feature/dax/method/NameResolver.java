package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.wire.json.ParsedMemory;
import dev.tepui.storage.wire.json.TableName;
import java.util.function.Function;

/**
 * Resolves the names that the DAX protocol omits from items because both sides know them: key schemas and attribute
 * lists.
 *
 * @param keys returns the key schema for a table name; throws an {@code ApiError} if the table does not exist
 * @param memory is charged for the items and expressions that are read
 */
public record NameResolver(Function<String, KeySchema> keys, AttributeLists lists, ParsedMemory memory) {
    /** Creates a server's shared resolver, which is not used to parse requests. */
    public NameResolver(Function<String, KeySchema> keys, AttributeLists lists) {
        this(keys, lists, ParsedMemory.unlimited());
    }

    /** The key schema of a table, by name or ARN. Throws as {@code keys} does. */
    KeySchema keysOf(String nameOrArn) {
        return keys.apply(TableName.resolve(nameOrArn));
    }
}
