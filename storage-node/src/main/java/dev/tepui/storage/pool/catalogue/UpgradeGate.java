package dev.tepui.storage.pool.catalogue;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.pool.region.ReplicaErrors;

/**
 * Rejects catalogue commands that members of an older version cannot decode during a rolling upgrade, because such a
 * member would stop at the entry. Pure.
 */
final class UpgradeGate {
    private static final String UPGRADED = " when all members of the pool have been upgraded";
    private static final Reply.Rejected POLICIES =
            new Reply.Rejected(Kind.VALIDATION, "Policies become available" + UPGRADED);
    private static final Reply.Rejected REGIONS = new Reply.Rejected(Kind.VALIDATION, ReplicaErrors.BEING_UPGRADED);
    private static final Reply.Rejected VECTORS =
            new Reply.Rejected(Kind.VALIDATION, "Vector indexes become available" + UPGRADED);
    private static final Reply.Rejected LOCAL_SINKS =
            new Reply.Rejected(Kind.VALIDATION, "A stream sink can set localWritesOnly" + UPGRADED);
    private static final Reply.Rejected MIGRATION =
            new Reply.Rejected(Kind.VALIDATION, "Live migration becomes available" + UPGRADED);
    private static final Reply.Rejected QUIET_PERIOD =
            new Reply.Rejected(Kind.VALIDATION, "A migration can set quietPeriodSeconds" + UPGRADED);
    private static final Reply.Rejected SINK_INTEGRATIONS = new Reply.Rejected(
            Kind.VALIDATION,
            "Function and Kafka sinks, and a stream sink's credentials, filters, batching and starting position,"
                    + " become available" + UPGRADED);
    private static final Reply.Rejected INSIGHTS = new Reply.Rejected(Kind.VALIDATION, InsightsSettings.NEEDS_UPGRADE);
    private static final Reply.Rejected BACKUPS = new Reply.Rejected(
            Kind.BACKUPS_UNAVAILABLE, "Tables can be backed up and restored" + UPGRADED + ". Please retry later");

    private UpgradeGate() {}

    /** Returns why a command is not allowed at the given pool version, or null if all members can decode it. */
    static Reply.Rejected rejection(Command command, int poolVersion) {
        return switch (command) {
            case Command.DeclareTable declare
            when poolVersion < PoolVersion.INTEGRATIONS && declare.migration() != null -> MIGRATION;
            case Command.DeclareTable declare
            when poolVersion < PoolVersion.WRITE_TRACKING && hasQuietPeriod(declare) -> QUIET_PERIOD;
            case Command.DeclareTable declare
            when poolVersion < PoolVersion.DISASTER_RECOVERY && hasLocalSink(declare) -> LOCAL_SINKS;
            case Command.DeclareTable declare
            when poolVersion < PoolVersion.INTEGRATIONS
                    && declare.sinks() != null
                    && declare.sinks().stream().anyMatch(StreamSink::usesIntegrations) -> SINK_INTEGRATIONS;
            case Command.DeclareTable declare -> rejection(declare.definition().options(), poolVersion);
            case Command.DeclareScaledTable declare -> rejection(declare.table(), poolVersion);
            case Command.ChangeTable change -> rejection(change.change(), poolVersion);
            case Command.OfBackups ignored when poolVersion < PoolVersion.BACKUPS -> BACKUPS;
            case Command.BeginJob(var job, var table) when table != null -> rejection(table, poolVersion);
            default -> null;
        };
    }

    private static boolean hasQuietPeriod(Command.DeclareTable declare) {
        return declare.migration() != null
                && declare.migration().spec() != null
                && declare.migration().spec().quietSeconds() != 0;
    }

    private static boolean hasLocalSink(Command.DeclareTable declare) {
        return declare.sinks() != null
                && declare.sinks().stream().anyMatch(sink -> sink.selection().localWritesOnly());
    }

    /**
     * Returns the definition without the options that the pool version does not support and that the table does not
     * enable anyway.
     */
    static TableDefinition readable(TableDefinition wanted, int poolVersion) {
        TableDefinition readable = poolVersion >= PoolVersion.BACKUPS || wanted.wantsContinuousBackups()
                ? wanted
                : wanted.withoutContinuousBackups();
        return poolVersion >= PoolVersion.VECTORS || !wanted.vectorIndexes().isEmpty()
                ? readable
                : readable.withVectorIndexes(null);
    }

    private static Reply.Rejected rejection(Options wanted, int poolVersion) {
        if (wanted.insights() != null && poolVersion < PoolVersion.BULK_OPERATIONS) {
            return INSIGHTS;
        }
        if (wanted.policies() != null && poolVersion < PoolVersion.SECURITY) {
            return POLICIES;
        }
        if (wanted.vectorIndexes() != null && poolVersion < PoolVersion.VECTORS) {
            return VECTORS;
        }
        return wanted.continuousBackups() != null && poolVersion < PoolVersion.BACKUPS ? BACKUPS : null;
    }

    private static Reply.Rejected rejection(TableChange change, int poolVersion) {
        if (change.insights() != null && poolVersion < PoolVersion.BULK_OPERATIONS) {
            return INSIGHTS;
        }
        if (change.policy() != null && poolVersion < PoolVersion.SECURITY) {
            return POLICIES;
        }
        if (change.replica() != null && poolVersion < PoolVersion.REGIONS) {
            return REGIONS;
        }
        if (poolVersion < PoolVersion.VECTORS && change.indexes().stream().anyMatch(IndexChange::isVectorIndexChange)) {
            return VECTORS;
        }
        return change.continuousBackups() != null && poolVersion < PoolVersion.BACKUPS ? BACKUPS : null;
    }
}
