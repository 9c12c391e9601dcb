package dev.tepui.operator.observe;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeResponse;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The resolved source of {@code spec.restoreFrom} or {@code spec.restoreInPlace}. */
public sealed interface RestoreOrigin {
    /**
     * The source was resolved.
     *
     * @param source the source as it is sent to the pool
     */
    record Known(ObjectNode source) implements RestoreOrigin {}

    /** The source could not be resolved. The table cannot be created yet, and must not start empty. */
    record Unknown(ConditionReason reason, String message) implements RestoreOrigin {}

    /** Looks up possible restore sources. */
    interface Sources {
        /** The Backup of that name in the Table's namespace. */
        Optional<Backup> backup(String name);

        /** The Table of that name in the same namespace. */
        Optional<Table> table(String name);

        /** All backups of the Table's pool. */
        NodeResponse<List<BackupState>> backups();
    }

    /**
     * Resolves the source that the pool needs now: {@code restoreFrom} for a missing table, {@code restoreInPlace} for
     * the table that it names. Empty if it needs none.
     */
    static Optional<RestoreOrigin> of(Table table, NodeResponse<TableState> inPool, Sources sources) {
        RestoreInPlace request = table.getSpec().restoreInPlace;
        RestoreSource source = switch (inPool) {
            case NodeResponse.NotFound<TableState> missing -> table.getSpec().restoreFrom;
            case NodeResponse.Ok<TableState>(TableState state)
            when request != null && request.tableID().equals(state.id()) -> request.from();
            default -> null;
        };
        return Optional.ofNullable(source).map(found -> of(table, found, sources));
    }

    private static RestoreOrigin of(Table table, RestoreSource source, Sources sources) {
        if (source.backupRef() != null) {
            return ofBackup(source.backupRef().name(), sources, TableObserver.poolOf(table));
        }
        if (source.tableRef() != null) {
            return ofTable(source, sources, TableObserver.poolOf(table));
        }
        if (source.backupName() != null) {
            return ofBackupName(source.backupName(), table.getSpec().tableName, sources.backups());
        }
        if (source.backupARN() != null) {
            return backup(source.backupARN());
        }
        return source.importARN() != null
                ? new Known(JsonNodeFactory.instance.objectNode().put("importArn", source.importARN()))
                : ofTableName(source.tableName(), source.time());
    }

    private static RestoreOrigin ofBackup(String name, Sources sources, PoolNames pool) {
        Optional<Backup> found = sources.backup(name);
        if (found.isEmpty()) {
            return notFound("There is no Backup " + name + " in this namespace.");
        }
        PoolNames other = BackupObserver.poolOf(found.get());
        if (!other.equals(pool)) {
            return notFound("The Backup " + name + " belongs to the pool " + other.name()
                    + ", not to this table's pool. To clone it, set restoreFrom.namespace.");
        }
        return found.map(Backup::getStatus)
                .filter(status -> BackupState.isCompleted(status.backupStatus))
                .map(status -> backup(status.ackResourceMetadata.arn()))
                .orElseGet(() -> new Unknown(
                        ConditionReason.RESTORE_SOURCE_NOT_READY, "The Backup " + name + " is not available yet."));
    }

    /**
     * Resolves to the newest backup with that name, preferring backups of a table with the new table's name. Backup
     * names are not unique: if only backups of several other tables have the name, it is ambiguous.
     */
    private static RestoreOrigin ofBackupName(String name, String tableName, NodeResponse<List<BackupState>> response) {
        if (!(response instanceof NodeResponse.Ok<List<BackupState>> ok)) {
            return new Unknown(
                    ConditionReason.RESTORE_SOURCE_NOT_READY, "The operator cannot list the pool's backups.");
        }
        List<BackupState> named = ok.value().stream()
                .filter(backup -> name.equals(backup.name()) && BackupState.isCompleted(backup.status()))
                .toList();
        List<BackupState> ofTable = named.stream()
                .filter(backup -> tableName.equals(backup.tableName()))
                .toList();
        List<BackupState> candidates = ofTable.isEmpty() ? named : ofTable;
        if (candidates.stream().map(BackupState::tableName).distinct().count() > 1) {
            return notFound("Backups of several tables are named " + name + ". Select one with backupARN.");
        }
        return candidates.stream()
                .max(Comparator.comparingDouble(BackupState::createdAt))
                .map(backup -> backup(backup.arn()))
                .orElseGet(() -> notFound("The pool has no available backup " + name + "."));
    }

    private static RestoreOrigin ofTable(RestoreSource source, Sources sources, PoolNames pool) {
        String name = source.tableRef().name();
        Optional<Table> found = sources.table(name);
        if (found.isEmpty()) {
            return notFound("There is no Table " + name + " in this namespace.");
        }
        PoolNames other = TableObserver.poolOf(found.get());
        return other.equals(pool)
                ? ofTableName(found.get().getSpec().tableName, source.time())
                : notFound("The Table " + name + " belongs to the pool " + other.name()
                        + ", not to this table's pool. To clone it, set restoreFrom.namespace.");
    }

    /** @param timeOrNull the time in RFC 3339 format; null for the latest recovery point */
    private static RestoreOrigin ofTableName(String tableName, String timeOrNull) {
        ObjectNode source = JsonNodeFactory.instance.objectNode().put("tableName", tableName);
        if (timeOrNull != null) {
            source.put("time", OffsetDateTime.parse(timeOrNull).toEpochSecond());
        }
        return new Known(source);
    }

    private static RestoreOrigin backup(String arn) {
        return new Known(JsonNodeFactory.instance.objectNode().put("backupArn", arn));
    }

    private static Unknown notFound(String message) {
        return new Unknown(ConditionReason.RESTORE_SOURCE_NOT_FOUND, message);
    }
}
