package dev.tepui.storage.model.migration;

/**
 * What a data group knows about the migration of a table: who may write to it.
 *
 * @param epoch the only epoch whose migration writes are accepted; 0 unless the migration is the writer
 * @param versionsNumber the table number under which the {@link MigrationVersion}s of the items are stored
 * @param cutover see {@link Migration.Cutover#version}
 */
public record MigrationGate(Writer writer, long epoch, int versionsNumber, long cutover) {

    /** The error message for an application's write while the table is write-protected. */
    public static final String WRITE_PROTECTED = "The table is read-only because it is the target of a live migration."
            + " Write to the source table, or cut over by setting spec.migration.primary to Target.";

    /** Who may change the items. */
    public enum Writer {
        /** The migration's runner. */
        MIGRATION,
        /** Clients and time to live. */
        APPLICATION,
        /** Only transactions that are already prepared. */
        NONE
    }
}
