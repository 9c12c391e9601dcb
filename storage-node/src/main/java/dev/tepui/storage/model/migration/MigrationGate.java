package dev.tepui.storage.model.migration;

/**
 * What a data group knows about the migration of a table: who may write to it.
 *
 * @param epoch the epoch of the runner if it is the writer; otherwise {@link Migration.Cutover#epoch}
 * @param versionsNumber the table number under which the {@link MigrationVersion}s of the items are stored
 * @param cutover see {@link Migration.Cutover#version}
 */
public record MigrationGate(Writer writer, long epoch, int versionsNumber, long cutover) {

    /** The error message for an application's write while the table is write-protected. */
    public static final String WRITE_PROTECTED = "The table is read-only because it is the target of a live migration."
            + " Write to the source table, or cut over by setting spec.migration.primary to Target.";

    /** Whether the writes of a runner are accepted. After the cutover, they spare the items that are marked. */
    public boolean admits(long runnerEpoch) {
        return switch (writer) {
            case MIGRATION -> runnerEpoch == epoch;
            case APPLICATION -> epoch != 0 && runnerEpoch >= epoch;
            case NONE -> false;
        };
    }

    /** Whether writes other than the runner's give their item the version {@link #mark}. */
    public boolean marksWrites() {
        return writer != Writer.MIGRATION && epoch != 0;
    }

    /** The version of an item that was written after this cutover. No runner has its epoch. */
    public MigrationVersion mark() {
        return new MigrationVersion(0, cutover);
    }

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
