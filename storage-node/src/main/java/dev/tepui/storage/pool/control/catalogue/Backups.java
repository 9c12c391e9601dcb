package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Starts and deletes backups in the catalogue; background tasks do the rest. Non-blocking; stages fail like those of
 * {@link Groups}.
 *
 * @param pool the pool ID
 * @param hasObjectStore whether an object store is configured
 * @param random a random number that distinguishes IDs with the same timestamp
 */
public record Backups(
        Groups groups,
        Supplier<String> pool,
        boolean hasObjectStore,
        PoolVersion poolVersion,
        PoolTime poolTime,
        IntSupplier random) {

    /** Returns a human-readable reason why backup and restore are unavailable, or null if they are available. */
    public String unavailableReason() {
        return hasObjectStore ? null : "Backups need an object store: set spec.objectStore of the StoragePool";
    }

    /**
     * Starts a backup of a table, and fixes its recovery point: it has no write that starts after the stage completes.
     * Completes with {@code Reply.BackupIs} or {@code Reply.Rejected}. The backup of a retried request may have failed.
     *
     * @param resourceOrNull the UID of the owning Kubernetes resource, which gets one backup however often it asks
     * @param attemptOrNull null if retries cannot be recognised
     */
    public CompletionStage<Reply> begin(
            Tables tables, Table table, String name, String resourceOrNull, Attempt attemptOrNull) {
        return groups.repeatAfterSplits(() -> tryBegin(table, name, resourceOrNull, attemptOrNull))
                .thenCompose(reply -> reply instanceof Reply.BackupIs(var begun)
                                && begun.archive().hasUndoLog()
                        ? tables.latest().thenCompose(catalogue -> fixTime(begun, catalogue))
                        : CompletableFuture.completedFuture(reply));
    }

    /** The reply to a retry is that of the first attempt, so the backup may have changed or been deleted since. */
    private CompletionStage<Reply> fixTime(Backup begun, Catalogue catalogue) {
        Backup backup = catalogue.backups().get(begun.id());
        return backup == null
                ? CompletableFuture.completedFuture(new Reply.BackupIs(begun))
                : new BackupBarrier(groups, poolTime).place(backup, catalogue);
    }

    /**
     * Returns the command that aborts a backup in progress. The previous release cannot record a failure, and removes
     * it.
     */
    public static Command abortion(Backup backup, String reason, Catalogue catalogue) {
        return catalogue.supports(PoolFeature.BACKUP_UNDO_LOGS)
                ? new Command.FailBackup(backup.id(), reason)
                : new Command.RemoveBackup(backup.id());
    }

    private CompletionStage<Reply> tryBegin(Table table, String name, String resourceOrNull, Attempt attemptOrNull) {
        String obstacle = unavailableReason();
        if (obstacle != null) {
            return CompletableFuture.completedFuture(
                    new Reply.Rejected(Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, obstacle));
        }
        long now = poolTime.agreedMillis();
        // IDs sort by time. A suffix of eight zeros is reserved for the pool's own backups.
        String id = String.format("%014d-%08x", now, Math.max(1, random.getAsInt() & Integer.MAX_VALUE));
        String suffix = poolVersion.supports(PoolFeature.BACKUP_UNDO_LOGS) ? TableArchive.UNDO_SUFFIX : "";
        Archive archive = new Archive(pool.get(), table.id(), "backup-" + id + suffix, groups.layout());
        return groups.write(
                Replica.CATALOGUE,
                new Command.BeginBackup(id, name, table.name(), archive, resourceOrNull, now),
                attemptOrNull);
    }

    /** Deletes a backup. Completes with {@code Reply.BackupIs} of its last state, or with {@code Reply.Rejected}. */
    public CompletionStage<Reply> remove(String id, Attempt attemptOrNull) {
        return groups.write(Replica.CATALOGUE, new Command.RemoveBackup(id), attemptOrNull);
    }
}
