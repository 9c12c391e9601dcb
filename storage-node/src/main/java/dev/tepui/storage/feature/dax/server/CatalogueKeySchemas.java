package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.UnknownListException;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import java.util.function.Function;

/** Looks up the key schemas of the pool's tables for the DAX server. */
public final class CatalogueKeySchemas implements Function<String, KeySchema> {
    private final Tables tables;

    public CatalogueKeySchemas(Tables tables) {
        this.tables = tables;
    }

    /**
     * Returns the key schema of a table.
     *
     * @throws UnknownListException if this member does not know the table, which may be new. If the table does not
     *     exist, the lookup fails with the table-not-found error
     */
    @Override
    public KeySchema apply(String name) {
        Table table = tables.current().get(name);
        if (table == null) {
            throw new UnknownListException(tables.latest().thenAccept(latest -> {
                if (latest.get(name) == null) {
                    throw ApiError.tableNotFound();
                }
            }));
        }
        return KeySchema.of(table.definition());
    }
}
