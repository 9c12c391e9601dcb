package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.table.Table;

/** Provides the capacity limiter of each table on this node. Thread-safe. */
@FunctionalInterface
public interface TableCapacities {
    /** Limits no table. */
    TableCapacities UNLIMITED = table -> TableCapacity.UNLIMITED;

    /** Returns the limiter for a table's current definition. Cache it for as long as the definition is current. */
    TableCapacity of(Table table);
}
