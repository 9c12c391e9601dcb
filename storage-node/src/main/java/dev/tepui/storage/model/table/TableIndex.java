package dev.tepui.storage.model.table;

/**
 * A global secondary index or vector index of a table with its lifecycle status, possibly being deleted.
 *
 * @param definition the requested definition
 * @param number the prefix of its keys, never reused
 */
public record TableIndex(IndexDefinition definition, int number, Status status) {
    /** How far it is. */
    public enum Status {
        /** Not all groups capture changes for it yet. */
        CREATING,
        /** Sorted runs load the entries of the existing items, while the changes wait. From pool version 16. */
        LOADING,
        /** It follows new changes, but existing items may be missing. */
        BACKFILLING,
        /** It is complete. */
        ACTIVE,
        /** It is being deleted, but not all groups have been informed yet. */
        DELETING,
        /** Its entries are being removed. */
        DROPPING
    }

    public String name() {
        return definition.name();
    }

    /** Returns the index's schema, given the definition of its table. */
    public IndexSchema schema(TableDefinition table) {
        return IndexSchema.of(table, definition, number);
    }

    /** Whether groups must capture changes for it. */
    public boolean isWanted() {
        return status == Status.CREATING || isBackfilling() || isActive();
    }

    /** Whether it is getting the entries of the existing items. */
    public boolean isBackfilling() {
        return isLoading() || status == Status.BACKFILLING;
    }

    public boolean isLoading() {
        return status == Status.LOADING;
    }

    /** Whether the table's changes are delivered to it. They must follow all sorted runs. */
    public boolean receivesChanges() {
        return status == Status.BACKFILLING || isActive();
    }

    /** Members hold the entries of a vector index in memory, which only ordinary writes update. */
    boolean isLoadable() {
        return status == Status.CREATING && !(definition instanceof VectorIndex);
    }

    public boolean isActive() {
        return status == Status.ACTIVE;
    }

    /** Whether all groups have been informed of its creation or deletion. */
    public boolean isSettled() {
        return status != Status.CREATING && status != Status.DELETING;
    }

    TableIndex with(Status changed) {
        return new TableIndex(definition, number, changed);
    }

    TableIndex with(IndexDefinition changed) {
        return new TableIndex(changed, number, status);
    }

    TableIndex settled() {
        return switch (status) {
            case CREATING -> with(Status.BACKFILLING);
            case DELETING -> with(Status.DROPPING);
            case LOADING, BACKFILLING, ACTIVE, DROPPING -> this;
        };
    }
}
