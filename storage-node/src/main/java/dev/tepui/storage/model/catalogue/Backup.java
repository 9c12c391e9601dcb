package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.Table;
import java.util.List;

/**
 * A backup: the items that a table had at one moment, and how it was set up then. It outlives the table.
 *
 * @param id the last part of its ARN: when it was asked for, and something random
 * @param name need not be the only one of its name
 * @param table as it was then
 * @param archive where its items are
 * @param createdAtMillis when it was asked for, epoch milliseconds
 * @param atMillis the moment that it holds, a whole second; 0 while it is CREATING
 * @param expiresAtMillis when it is deleted by itself; 0 is never
 * @param items how many it holds
 * @param bytes their size by DynamoDB's arithmetic
 * @param resource UID of the Kubernetes resource that owns it, or null
 */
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
        String resource) {
    /** Who made it. Names are DynamoDB's. On disk by number: only append. */
    public enum Type {
        /** Somebody asked for it. */
        USER,
        /** The pool itself, of a table with continuous backups that was deleted. */
        SYSTEM
    }

    /** How far it is. Names are DynamoDB's. On disk by number: only append. */
    public enum Status {
        /** Its items are being copied. */
        CREATING,
        /** The table can be restored from it. */
        AVAILABLE
    }

    /** Its ARN; {@code tableArn} is that of the table it was made of. */
    public String arn(String tableArn) {
        return tableArn + "/backup/" + id;
    }

    /** The same backup when all its items are there. */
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
