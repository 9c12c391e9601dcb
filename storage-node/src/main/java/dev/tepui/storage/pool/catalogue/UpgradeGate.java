package dev.tepui.storage.pool.catalogue;

import dev.tepui.storage.model.command.Command;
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
 * Rejects catalogue commands that members of an older version cannot decode during a rolling upgrade, because such a
 * member would stop at the entry. Pure.
 */
final class UpgradeGate {
    private UpgradeGate() {}

    /** Returns why a command is not allowed at the given pool version, or null if all members can decode it. */
    static Reply.Rejected rejection(Command command, int poolVersion) {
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
            case Command.DeclareTable declare -> declarationUses(declare, feature);
            case Command.DeclareScaledTable declare -> uses(declare.table(), feature);
            case Command.ChangeTable change -> changeUses(change.change(), feature);
            case Command.OfBackups ignored when feature == PoolFeature.BACKUPS -> true;
            case Command.BeginJob(var job, var table) when table != null -> uses(table, feature);
            default -> false;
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
