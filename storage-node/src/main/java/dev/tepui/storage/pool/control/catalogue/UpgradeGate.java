package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.DataCommand;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Options;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rejects commands that members of an older version cannot decode during a rolling upgrade, because such a member would
 * stop at the entry. Changes of tables pass through it. Other proposers check the pool version themselves, and the
 * simulation tests all their proposals against this class. Pure.
 *
 * <p>The switches name every record, so that a new command does not compile until it has a pool version.
 */
public final class UpgradeGate {
    private UpgradeGate() {}

    /** Returns why a command is not allowed at the given pool version, or null if all members can decode it. */
    public static Reply.Rejected rejection(Command command, int poolVersion) {
        return Stream.of(PoolFeature.values())
                .filter(feature -> !feature.isIn(poolVersion) && uses(command, feature))
                .max(Comparator.comparingInt(PoolFeature::since))
                .map(feature -> feature == PoolFeature.BACKUPS
                        ? new Reply.Rejected(Kind.BACKUPS_UNAVAILABLE, feature.rejection() + ". Please retry later")
                        : new Reply.Rejected(Kind.VALIDATION, feature.rejection()))
                .orElse(null);
    }

    /**
     * Returns a removal of a migration as all members can apply it, and any other change as it is. Null leaves the
     * migration unchanged, so the operator retries the removal until the pool can defer it.
     */
    static MigrationChange readable(MigrationChange changeOrNull, Table presentOrNull, int poolVersion) {
        if (changeOrNull == null
                || changeOrNull.spec() != null
                || PoolFeature.DEFERRED_MIGRATION_END.isIn(poolVersion)) {
            return changeOrNull;
        }
        Migration present = presentOrNull == null ? null : presentOrNull.migration();
        boolean isKept = present == null || changeOrNull.isDeferred() && present.stage() == Migration.Stage.OPEN;
        return isKept ? null : MigrationChange.REMOVAL;
    }

    private static boolean uses(Command command, PoolFeature feature) {
        return switch (command) {
            case CatalogueCommand ofCatalogue -> catalogueCommandUses(ofCatalogue, feature);
            case DataCommand ofData -> dataCommandUses(ofData, feature);
            case Command.HoldSnapshot ignored -> feature == PoolFeature.REPLICA_COMPARISON;
            case Command.RecordComparison ignored -> feature == PoolFeature.REPLICA_COMPARISON;
        };
    }

    private static boolean catalogueCommandUses(CatalogueCommand command, PoolFeature feature) {
        return switch (command) {
            case Command.SettleConsumers ignored -> false;
            case Command.SettleTimeToLive ignored -> false;
            case Command.FinishIndex ignored -> false;
            case Command.ForgetStreams ignored -> false;
            case Command.BeginDeleteTable ignored -> false;
            case Command.RemoveTable ignored -> false;
            case Command.SetSweeps ignored -> false;
            case Command.PlacePool ignored -> false;
            case Command.MoveGroup ignored -> false;
            case Command.NoteArrival ignored -> false;
            case Command.RaiseVersion ignored -> false;
            case Command.DeclareTable declare -> declarationUses(declare, feature);
            case Command.DeclareScaledTable declare ->
                feature == PoolFeature.TABLE_AUTOSCALING || uses(declare.table(), feature);
            case Command.ChangeTable change -> changeUses(change.change(), feature);
            case Command.IfTableIs pinned -> feature == PoolFeature.FENCES || uses(pinned.command(), feature);
            case Command.OfAllGroups report -> feature == PoolFeature.SPLITS || uses(report.command(), feature);
            case Command.OfBackups ofBackups -> feature == PoolFeature.BACKUPS || backupCommandUses(ofBackups, feature);
            case Command.DescribeTable ignored -> feature == PoolFeature.RETRY_DEDUPLICATION;
            case Command.OfDeletionState ignored -> feature == PoolFeature.UNDOABLE_DELETIONS;
            case Command.BeginSplit ignored -> feature == PoolFeature.SPLITS;
            case Command.FinishSplit ignored -> feature == PoolFeature.SPLITS;
            case Command.ChangeMembers ignored -> feature == PoolFeature.MEMBER_CHANGES;
            case Command.NoteNewMembers ignored -> feature == PoolFeature.MEMBER_CHANGES;
            case Command.PutTenant ignored -> feature == PoolFeature.TENANTS;
            case Command.KeepTenants ignored -> feature == PoolFeature.TENANTS;
            case Command.RemoveTenant ignored -> feature == PoolFeature.TENANTS;
            case Command.SetQuotas ignored -> feature == PoolFeature.QUOTAS;
            case Command.ReplaceTarget ignored -> feature == PoolFeature.TABLE_AUTOSCALING;
            case Command.BeginStamps ignored -> feature == PoolFeature.GLOBAL_TABLES;
            case Command.ReplaceReplicas ignored -> feature == PoolFeature.GLOBAL_TABLES;
            case Command.KeepAttributeList ignored -> feature == PoolFeature.DAX;
            case Command.FinishRecovery ignored -> feature == PoolFeature.FORCED_RECOVERY;
            case Command.ReplaceTakeover ignored -> feature == PoolFeature.DISASTER_RECOVERY;
            case Command.StageRestore ignored -> feature == PoolFeature.RESTORE_IN_PLACE;
            case Command.AdvanceRestore ignored -> feature == PoolFeature.RESTORE_IN_PLACE;
            case Command.SetReplacedSinks ignored -> feature == PoolFeature.RESTORE_IN_PLACE;
            case Command.CheckpointMigration ignored -> feature == PoolFeature.MIGRATION;
            case Command.AdvanceMigration advance -> feature == featureOf(advance.action());
        };
    }

    private static PoolFeature featureOf(Command.MigrationAction action) {
        return switch (action) {
            case CLAIM, CUT_OVER, FINISH_ROLLBACK, BEGIN, ABANDON, RESUME, HALT, FORGET -> PoolFeature.MIGRATION;
            case CUT_OVER_WITH_MARKS -> PoolFeature.CUTOVER_TRACKING;
            case END -> PoolFeature.DEFERRED_MIGRATION_END;
        };
    }

    private static boolean backupCommandUses(Command.OfBackups command, PoolFeature feature) {
        return switch (command) {
            case Command.BeginBackup begin ->
                feature == PoolFeature.BACKUP_UNDO_LOGS && begin.archive().hasUndoLog();
            case Command.FixBackupTime ignored -> feature == PoolFeature.BACKUP_UNDO_LOGS;
            case Command.FailBackup ignored -> feature == PoolFeature.BACKUP_UNDO_LOGS;
            case Command.KeepBackups ignored -> false;
            case Command.RemoveBackup ignored -> false;
            case Command.RestartBackups ignored -> false;
            case Command.FinishPart ignored -> false;
            case Command.FinishJob ignored -> false;
            case Command.HoldUpJob ignored -> false;
            case Command.ForgetJobs ignored -> false;
            case Command.BeginJob begin -> begin.table() != null && uses(begin.table(), feature);
            case Command.FinishBackup finish ->
                feature == PoolFeature.ARCHIVE_BOUNDS && !finish.ends().isEmpty();
            case Command.NoteCrash ignored -> feature == PoolFeature.CRASH_COUNTS;
            case Command.BeginBulkPut ignored -> feature == PoolFeature.BULK_PUTS;
            case Command.RecordBulkInput ignored -> feature == PoolFeature.BULK_PUTS;
            case Command.ClaimBulkPart ignored -> feature == PoolFeature.BULK_PUTS;
            case Command.CheckpointBulkPart ignored -> feature == PoolFeature.BULK_PUTS;
            case Command.StopBulkPut ignored -> feature == PoolFeature.BULK_PUTS;
            case Command.MarkBackup ignored -> feature == PoolFeature.DAMAGED_BACKUPS;
        };
    }

    private static boolean dataCommandUses(DataCommand command, PoolFeature feature) {
        return switch (command) {
            case Command.CancelTransaction ignored -> false;
            case Command.ForgetTransactions ignored -> false;
            case Command.ClaimTokens ignored -> false;
            case Command.DropTable ignored -> false;
            case Command.TrimChanges ignored -> false;
            case Command.PassChanges ignored -> false;
            case Command.NoteFailure ignored -> false;
            case Command.ChangeIndex ignored -> false;
            case Command.SetTimeToLive ignored -> false;
            case Command.DeleteExpired ignored -> false;
            case Command.PutItem put -> writeUses(put, feature);
            case Command.DeleteItem delete -> writeUses(delete, feature);
            case Command.UpdateItem update -> writeUses(update, feature);
            case Command.CheckItem check -> writeUses(check, feature);
            case Command.WriteItems batch ->
                feature == PoolFeature.MULTI_ITEM_WRITES || anyUses(batch.writes(), feature);
            case Command.PrepareTransaction prepare -> anyUses(prepare.actions(), feature);
            case Command.CommitTransaction commit ->
                feature == PoolFeature.BACKUPS && commit.afterMillis() != 0 || anyUses(commit.actions(), feature);
            case Command.FinishTransaction finish -> feature == PoolFeature.BACKUPS && finish.afterMillis() != 0;
            case Command.MarkTime ignored -> feature == PoolFeature.BACKUPS;
            case Command.NoteArchived ignored -> feature == PoolFeature.BACKUPS;
            case Command.LoadItems ignored -> feature == PoolFeature.BACKUPS;
            case Command.SplitGroup ignored -> feature == PoolFeature.SPLITS;
            case Command.IndexExpiries index -> feature == PoolFeature.SPLITS && index.after() != null;
            case Command.CaptureTable capture -> feature == PoolFeature.GLOBAL_TABLES && capture.stamping() != null;
            case Command.RepeatItems ignored -> feature == PoolFeature.GLOBAL_TABLES;
            case Command.Resend ignored -> feature == PoolFeature.GLOBAL_TABLES;
            case Command.ForgetStamps ignored -> feature == PoolFeature.GLOBAL_TABLES;
            case Command.ReplicateItems replicate ->
                feature == PoolFeature.GLOBAL_TABLES
                        || feature == PoolFeature.LOCAL_SINKS
                                && replicate.items().stream().anyMatch(item -> item.origin() != null);
            case Command.NoteGaps found ->
                feature
                        == (found.inspected().equals(Position.START)
                                ? PoolFeature.ARCHIVE_BOUNDS
                                : PoolFeature.SKIPPED_BACKLOGS);
            case Command.SkipBacklog ignored -> feature == PoolFeature.SKIPPED_BACKLOGS;
            case Command.ReopenTable ignored -> feature == PoolFeature.FORCED_RECOVERY;
            case Command.SetTableAccess ignored -> feature == PoolFeature.UNDOABLE_DELETIONS;
            case Command.DropItems ignored -> feature == PoolFeature.UNDOABLE_DELETIONS;
            case Command.SealTable ignored -> feature == PoolFeature.RESTORE_IN_PLACE;
            case Command.BulkPutItems puts ->
                feature == PoolFeature.BULK_PUTS
                        || feature == PoolFeature.BULK_PUT_DEDUPLICATION && puts.origin() != null
                        || anyUses(puts.writes(), feature);
            case Command.GateTable ignored -> feature == PoolFeature.MIGRATION;
            case Command.MigrateItems ignored -> feature == PoolFeature.MIGRATION;
            case Command.PrepareSplit ignored -> feature == PoolFeature.PREPARED_SPLITS;
            case Command.RecordItems record ->
                feature == PoolFeature.BOUNDED_ENTRIES && record.maxBytes() != Command.RecordItems.UNLIMITED;
        };
    }

    private static boolean anyUses(List<Command.OfItem> writes, PoolFeature feature) {
        return writes.stream().anyMatch(write -> uses(write, feature));
    }

    private static boolean writeUses(Command.OfItem command, PoolFeature feature) {
        return switch (command.write().rules()) {
            case FIRST -> false;
            case SERVICE -> feature == PoolFeature.SERVICE_ITEM_RULES;
            case BOUNDED -> feature == PoolFeature.BOUNDED_ENTRIES;
        };
    }

    private static boolean declarationUses(Command.DeclareTable declare, PoolFeature feature) {
        Options options = declare.definition().options();
        List<StreamSink> sinks = declare.sinks() == null ? List.of() : declare.sinks();
        return switch (feature) {
            case BACKUPS -> options.continuousBackups() != null;
            case POLICIES -> options.policies() != null;
            case VECTOR_INDEXES -> options.vectorIndexes() != null;
            case LOCAL_SINKS -> sinks.stream().anyMatch(sink -> sink.selection().localWritesOnly());
            case CONTRIBUTOR_INSIGHTS -> options.insights() != null;
            case SINK_INTEGRATIONS -> sinks.stream().anyMatch(StreamSink::usesIntegrations);
            case MIGRATION -> declare.migration() != null;
            case CUTOVER_TRACKING -> hasQuietPeriod(declare);
            default -> false;
        };
    }

    private static boolean changeUses(TableChange change, PoolFeature feature) {
        return switch (feature) {
            case BACKUPS -> change.continuousBackups() != null;
            case POLICIES -> change.policy() != null;
            case GLOBAL_TABLES -> change.replica() != null;
            case VECTOR_INDEXES -> change.indexes().stream().anyMatch(IndexChange::isVectorIndexChange);
            case CONTRIBUTOR_INSIGHTS -> change.insights() != null;
            default -> false;
        };
    }

    private static boolean hasQuietPeriod(Command.DeclareTable declare) {
        return declare.migration() != null
                && declare.migration().spec() != null
                && declare.migration().spec().quietSeconds() != 0;
    }

    /**
     * Returns the definition without the options that the pool version does not support and that the table does not
     * enable anyway.
     */
    static TableDefinition readable(TableDefinition wanted, int poolVersion) {
        TableDefinition readable = PoolFeature.BACKUPS.isIn(poolVersion) || wanted.wantsContinuousBackups()
                ? wanted
                : wanted.withoutContinuousBackups();
        return PoolFeature.VECTOR_INDEXES.isIn(poolVersion)
                        || !wanted.vectorIndexes().isEmpty()
                ? readable
                : readable.withVectorIndexes(null);
    }
}
