package dev.tepui.operator.nodeclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.PoolMembers;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.SweepSettings;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TenantEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A client for the storage nodes' admin API.
 *
 * <p>All methods are thread-safe and idempotent, and block for at most a few seconds. They never throw for node or
 * network failures, but return them as a {@link NodeResponse}.
 */
public interface NodeClient {
    /** Requests the status of all members concurrently. The result has one entry per host, in host order. */
    Map<String, NodeResponse<NodeStatus>> statuses(PoolAccess pool);

    /** Requests that one member bootstrap the pool. Also returns Ok if it is already bootstrapped with this ID. */
    NodeResponse<Void> bootstrap(PoolAccess pool, String host, String poolId);

    /**
     * Requests that one member take part in a forced recovery. Returns Conflict if its replicas do not match the plan.
     */
    NodeResponse<Void> recover(PoolAccess pool, String host, RecoveryPlan plan);

    /** Rejects a poison entry on all replicas, through a member that reports it. Returns Conflict if it cannot. */
    NodeResponse<Void> rejectEntry(PoolAccess pool, String host, String token);

    /** Makes a member verify the data that it has not verified since a time. Idempotent. */
    NodeResponse<Void> verify(PoolAccess pool, String host, Instant since);

    /** Reads one table of the catalogue from the first member that responds. */
    NodeResponse<TableState> table(PoolAccess pool, String name);

    /**
     * Returns the ID, status and owner of the table that currently has this name, or Unreachable if a later attempt has
     * superseded the fence. Call it only for requests from members that send fences or table IDs.
     */
    NodeResponse<TableState> checkFence(PoolAccess pool, String tableName, Optional<String> fence);

    /** All tables of the catalogue. */
    NodeResponse<List<TableState>> tables(PoolAccess pool);

    /** Declares a table: creates it, or updates its mutable settings. */
    NodeResponse<TableState> putTable(PoolAccess pool, TableDeclaration table);

    /** Returns the tables that the pool holds back after a total loss: all of them, or the named one. */
    NodeResponse<RecoveryState> recovery(PoolAccess pool, Optional<String> table);

    /**
     * Declares exactly the pools in {@code lostPools} dead, and discards the data of the held tables in {@code skip}.
     */
    NodeResponse<RecoveryState> putRecovery(PoolAccess pool, List<String> lostPools, List<String> skip);

    /**
     * Deletes a table that was created in the place of a held one. Returns Conflict if it has items, and may leave it
     * sealed unless it returns Ok.
     */
    NodeResponse<Void> removePlaceholder(PoolAccess pool, String tableName);

    /** Lets such a table serve again, and supersedes earlier attempts to remove it. */
    NodeResponse<Void> reopenPlaceholder(PoolAccess pool, String tableName);

    /**
     * Starts a restore in place of the table with this ID, unless it is already in progress. Returns NotFound if the
     * source is missing.
     *
     * @param source the restore source, in the format of {@link TableDeclaration#restoreFrom}
     */
    NodeResponse<TableState> restoreInPlace(PoolAccess pool, String tableName, String tableId, ObjectNode source);

    /** Cancels a table's restore in place, unless the switch has happened. */
    NodeResponse<TableState> cancelRestoreInPlace(PoolAccess pool, String tableName);

    /** All backups in the catalogue, regardless of their origin. */
    NodeResponse<List<BackupState>> backups(PoolAccess pool);

    /**
     * Starts a backup of a table, or returns the resource's existing backup. Returns NotFound if the table does not
     * exist.
     *
     * @param resource the UID of the Backup resource
     */
    NodeResponse<BackupState> createBackup(PoolAccess pool, String tableName, String name, String resource);

    /** Returns the right to read the archive of a table or backup, for a clone in any pool. Changes nothing. */
    NodeResponse<Bodies.CloneGrant> grantClone(PoolAccess pool, Bodies.CloneRequest clone);

    /** Deletes a backup. */
    NodeResponse<Void> deleteBackup(PoolAccess pool, String id);

    /** Sets the pool's TTL sweep settings. They reach all members, including those that are currently unreachable. */
    NodeResponse<SweepSettings> putSweepSettings(PoolAccess pool, SweepSettings settings);

    /** Sets the pool's quotas. They reach all members, including those that are currently unreachable. */
    NodeResponse<Quotas> putQuotas(PoolAccess pool, Quotas quotas);

    /** Sets the pool's member list. It reaches all members, including those that are currently unreachable. */
    NodeResponse<Void> putMembers(PoolAccess pool, PoolMembers members);

    /** Starts the deletion of a table that the resource owns. */
    NodeResponse<TableState> deleteTable(PoolAccess pool, String name, String resource, boolean discardsWrites);

    /** Deletes a table or backup so that the deletion can be undone. Returns Conflict before pool version 16. */
    NodeResponse<Void> keep(PoolAccess pool, KeptState.Request request);

    /** The kept tables and backups of the account, oldest first. Members of the previous release keep none. */
    NodeResponse<List<KeptState>> kept(PoolAccess pool);

    /** Like {@link #kept}, for all accounts. */
    NodeResponse<List<KeptState>> keptOfAllAccounts(PoolAccess pool);

    /** Brings back a kept table or backup for the resource with this UID. */
    NodeResponse<Void> undo(PoolAccess pool, String id, String resource);

    /** Deletes a kept table or backup now. The pool's owner can purge those of all accounts. */
    NodeResponse<Void> purge(PoolAccess pool, String id);

    /** The accounts of the pool's tenants. */
    NodeResponse<List<TenantEntry.Holding>> accounts(PoolAccess pool);

    /** Adds or replaces the account of a tenant. */
    NodeResponse<Void> putAccount(PoolAccess pool, TenantEntry tenant);

    /** Removes an account that has no tables. */
    NodeResponse<Void> deleteAccount(PoolAccess pool, String account);
}
