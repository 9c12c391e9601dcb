package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import java.time.Duration;

/**
 * A deleted table or backup whose deletion can be undone. Times are in epoch milliseconds.
 *
 * @param id the ID of the table or backup
 * @param tableName the stored name of the table, or of the backup's table
 * @param table the table's number; 0 for a backup
 * @param backup the backup, which is not among the catalogue's others; null for a table
 * @param evictedAtMillis when the pool deleted the table early to free disk space; 0 while it is kept
 */
public record Kept(String id, String tableName, int table, Backup backup, Term term, long evictedAtMillis) {
    /**
     * The request to keep something.
     *
     * @param note text that the operator has stored with it; may be null
     */
    public record Term(long deletedAtMillis, long untilMillis, String note) {}

    /** A table that is kept. */
    public static Kept of(Table table, Term term) {
        return new Kept(table.id(), table.name(), table.number(), null, term, 0);
    }

    /** A backup that is kept. */
    public static Kept of(Backup backup, Term term) {
        return new Kept(backup.id(), backup.table().name(), 0, backup, term, 0);
    }

    /** The record that remains of an evicted table until its term ends. */
    public Kept evicted(long nowMillis) {
        return new Kept(id, tableName, table, backup, term, nowMillis);
    }

    public boolean isEvicted() {
        return evictedAtMillis != 0;
    }

    public Account account() {
        return Account.of(tableName);
    }

    /** Whether a backup of the kept table's recovery window would have expired by that time. */
    public boolean isPastRecoveryPeriod(Table kept, long nowMillis) {
        return nowMillis
                >= term.deletedAtMillis()
                        + Duration.ofDays(kept.continuousBackups().periodDays()).toMillis();
    }
}
