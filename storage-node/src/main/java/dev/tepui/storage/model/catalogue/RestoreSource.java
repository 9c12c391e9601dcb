package dev.tepui.storage.model.catalogue;

/**
 * The source of a new table's items. It is a backup, a table, an import or a clone.
 *
 * @param backupArn the ARN of a backup
 * @param tableName a table with continuous backups, or one of that name that was deleted or lost; the time selects
 *     which
 * @param importArn the ARN of a requested import
 * @param atMillis the recovery point in epoch milliseconds, or 0 for the latest; only with {@code tableName}
 * @param cloned the restore that another pool or account has granted
 */
public record RestoreSource(String backupArn, String tableName, String importArn, long atMillis, Job.Restore cloned) {
    /** The exception: the table explicitly starts without items, even if a predecessor of the pool had it. */
    public static final RestoreSource EMPTY = new RestoreSource(null, null, null, 0);

    /** A source in the table's own account. */
    public RestoreSource(String backupArn, String tableName, String importArn, long atMillis) {
        this(backupArn, tableName, importArn, atMillis, null);
    }
}
