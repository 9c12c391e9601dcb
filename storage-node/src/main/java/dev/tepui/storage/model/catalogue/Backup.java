package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.Table;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;

/**
 * A backup: a table's items and settings at one point in time. It outlives the table.
 *
 * @param id the last part of its ARN: the request time and a random suffix
 * @param name the backup's name, which need not be unique
 * @param table the table as it was at that time
 * @param archive the location of its items
 * @param createdAtMillis the request time, epoch milliseconds
 * @param atMillis its recovery point; 0 until that is fixed, or without an undo log until the backup is complete
 * @param expiresAtMillis when it is deleted automatically; 0 means never
 * @param items the number of items
 * @param bytes their size according to DynamoDB's size rules
 * @param resource UID of the Kubernetes resource that owns it, or null
 * @param window the earlier recovery points that a SYSTEM backup retains; null if it has only {@code atMillis}
 * @param failure why it is FAILED, for a user; null otherwise
 */
@RecordBuilder
public record Backup(
        String id,
        String name,
        Type type,
        Status status,
        Table table,
        Archive archive,
        long createdAtMillis,
        long atMillis,
        long expiresAtMillis,
        long items,
        long bytes,
        String resource,
        RecoveryWindow window,
        String failure)
        implements BackupBuilder.With {
    /** A backup fails unless its recovery point is fixed this soon after its request. It allows for a failover. */
    public static final long START_MAX_MILLIS = 30_000;

    private static final long DAY_MILLIS = 86_400_000;

    /** Who made it. Names are DynamoDB's. */
    public enum Type {
        /** Requested by a user. */
        USER,
        /** Created by the pool for a deleted table that had continuous backups. */
        SYSTEM
    }

    /** Its state. The first two names are DynamoDB's. */
    public enum Status {
        /** Its items are being copied. */
        CREATING,
        /** The table can be restored from it. */
        AVAILABLE,
        /** It was complete, but objects of it are missing. From pool version 13. */
        DAMAGED,
        /** The state at its request cannot be produced. From pool version 16. */
        FAILED
    }

    /** A backup of a single recovery point. */
    public Backup(
            String id,
            String name,
            Type type,
            Status status,
            Table table,
            Archive archive,
            long createdAtMillis,
            long atMillis,
            long expiresAtMillis,
            long items,
            long bytes,
            String resource) {
        this(
                id,
                name,
                type,
                status,
                table,
                archive,
                createdAtMillis,
                atMillis,
                expiresAtMillis,
                items,
                bytes,
                resource,
                null,
                null);
    }

    /**
     * The SYSTEM backup that retains a continuous archive which has ended. It has no objects of its own.
     *
     * @param lastMillis the archive's last recovery point
     * @param window null if only that recovery point is retained
     * @param sinceMillis the backup expires one recovery period of the table after this time
     */
    public static Backup ofEndedArchive(
            Table table, Archive archive, long lastMillis, RecoveryWindow window, long sinceMillis) {
        return new Backup(
                // The suffix distinguishes tables whose archives end in the same second.
                String.format(Locale.ROOT, "%014d-%.8s", lastMillis, table.id()),
                table.name() + "$DeletedTableBackup",
                Type.SYSTEM,
                Status.AVAILABLE,
                table.withStatus(Table.Status.ACTIVE),
                archive,
                lastMillis,
                lastMillis,
                sinceMillis + table.continuousBackups().periodDays() * DAY_MILLIS,
                0,
                0,
                null,
                window,
                null);
    }

    /** The same backup with that item count and size. */
    public Backup withSize(long itemCount, long sizeBytes) {
        return withItems(itemCount).withBytes(sizeBytes);
    }

    /** The same backup without an owning resource. */
    public Backup withoutOwner() {
        return withResource(null);
    }

    /** The same completed backup as DAMAGED or as AVAILABLE. */
    public Backup marked(boolean isDamaged) {
        return withStatus(isDamaged ? Status.DAMAGED : Status.AVAILABLE);
    }

    /** Whether all its items have been archived, even if it is damaged now. */
    public boolean isCompleted() {
        return status == Status.AVAILABLE || status == Status.DAMAGED;
    }

    /** Whether the backup has been requested, and its recovery point is still to be fixed. */
    public boolean awaitsTime() {
        return status == Status.CREATING && archive.hasUndoLog() && atMillis == 0;
    }

    /** Whether it is too late for a recovery point to count as the time of the request. */
    public boolean isOverdue(long nowMillis) {
        return nowMillis - createdAtMillis > START_MAX_MILLIS;
    }

    /** Explains to a user that the backup has failed. */
    public String describeFailure() {
        return "Backup " + id + " has failed. " + failure;
    }

    /** The first recovery point that the backup retains. */
    public long firstMillis() {
        return window == null ? atMillis : window.firstMillis();
    }

    /** Whether the backup has expired by that time; it may remain in the catalogue a little longer. */
    public boolean hasExpired(long nowMillis) {
        return expiresAtMillis != 0 && expiresAtMillis <= nowMillis;
    }

    /** Returns the backup's ARN. {@code tableArn} is the ARN of the source table. */
    public String arn(String tableArn) {
        return tableArn + "/backup/" + id;
    }

    /** Returns this backup as AVAILABLE, once all its items are archived. */
    public Backup available(long moment, long itemCount, long sizeBytes, List<Position> ends) {
        return new Backup(
                id,
                name,
                type,
                Status.AVAILABLE,
                table,
                archive.endingAt(ends),
                createdAtMillis,
                moment,
                expiresAtMillis,
                itemCount,
                sizeBytes,
                resource);
    }
}
