package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.TableDescription;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.util.Map;
import java.util.Set;

/** Creates the operations for backups and point-in-time recovery. */
public final class BackupOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of(
            "CreateBackup",
            "DeleteBackup",
            "DescribeBackup",
            "DescribeContinuousBackups",
            "ListBackups",
            "RestoreTableFromBackup",
            "RestoreTableToPointInTime",
            "UpdateContinuousBackups");

    private BackupOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param encryption the pool's encryption settings, including the region in ARNs
     */
    public static Map<String, Operation> of(
            Tables tables, Backups backups, Provisioning provisioning, TableEncryption encryption) {
        BackupLookup lookup = new BackupLookup(tables, backups.poolTime()::agreedMillis);
        TableDescription described = new TableDescription(backups.poolTime()::agreedMillis, encryption);
        BackupDescription description = new BackupDescription(described);
        ContinuousBackupsDescription continuous =
                new ContinuousBackupsDescription(backups.groups(), backups.poolTime()::agreedMillis);
        RestoreRequestHandler restoring = new RestoreRequestHandler(tables, provisioning, described);
        return Map.of(
                "CreateBackup", new CreateBackup(lookup, backups, description),
                "DeleteBackup", new DeleteBackup(lookup, backups, description),
                "DescribeBackup", new DescribeBackup(lookup, description),
                "DescribeContinuousBackups", new DescribeContinuousBackups(lookup, continuous),
                "ListBackups", new ListBackups(lookup, description),
                "RestoreTableFromBackup", new RestoreTableFromBackup(lookup, backups, description, restoring),
                "RestoreTableToPointInTime", new RestoreTableToPointInTime(lookup, backups, restoring),
                "UpdateContinuousBackups", new UpdateContinuousBackups(lookup, backups, provisioning, continuous));
    }
}
