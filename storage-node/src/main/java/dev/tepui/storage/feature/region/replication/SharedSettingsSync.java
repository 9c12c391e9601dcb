package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.scaling.ScaledUnits;
import dev.tepui.storage.model.table.SettingsMerge;
import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.model.table.TableReplicas.Settings;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.provisioning.Provisioning.RejectedException;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the shared settings of other regions into those of a table, and applies them as if a client had requested them
 * here. If the table's resource specifies something else, the resource wins and every region reports the conflict.
 */
public final class SharedSettingsSync {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSettingsSync.class);

    /** Backoff after a rejected change. */
    private static final long PAUSE_MILLIS = 30_000;

    private record Rejection(VersionTimestamp stamp, String message, long untilMillis) {}

    private final TableDefinitionJson definitions;
    private final Supplier<Catalogue> catalogue;
    private final Provisioning provisioning;
    private final Scheduler scheduler;

    /** Keyed by table ID. */
    private final Map<String, Rejection> rejections = new ConcurrentHashMap<>();

    /** @param definitions parses table definitions from other regions */
    public SharedSettingsSync(
            TableDefinitionJson definitions,
            Supplier<Catalogue> catalogue,
            Provisioning provisioning,
            Scheduler scheduler) {
        this.definitions = definitions;
        this.catalogue = catalogue;
        this.provisioning = provisioning;
        this.scheduler = scheduler;
    }

    /**
     * Returns messages about differing settings in the table's other regions, by region name.
     *
     * @param mine the description of the table that is sent to them
     */
    Map<String, String> notes(Table table, SharedTable mine, Map<String, RemoteReplicaView> others) {
        Map<String, String> notes = new HashMap<>();
        TableReplicas replicas = table.consumers().replicas();
        Settings own = replicas.settings();
        for (TableReplica replica : replicas.joined()) {
            SharedTable there = joined(replica, others);
            if (own == null || there == null || there.settings() == null) {
                continue;
            }
            String rejection = rejection(table.id(), own);
            if (rejection != null) {
                notes.put(replica.region(), "This region cannot apply the shared settings: " + rejection);
            } else if (there.settings().rejection() != null) {
                notes.put(
                        replica.region(),
                        "That region cannot apply the shared settings: "
                                + there.settings().rejection());
            } else if (!there.settings().definition().equals(mine.settings().definition())) {
                notes.compute(replica.region(), (region, none) -> conflict(replicas, region, there));
            }
        }
        return notes;
    }

    /** Why the last step towards these settings failed; null if none did. */
    private String rejection(String tableId, Settings settings) {
        Rejection rejection = rejections.get(tableId);
        return rejection != null && rejection.stamp().equals(settings.stamp()) ? rejection.message() : null;
    }

    /** Describes the differences that merging does not resolve; null while either region still has values to take. */
    private String conflict(TableReplicas replicas, String region, SharedTable there) {
        Settings own = replicas.settings();
        if (own.versions() == null || there.settings().versions() == null) {
            return null;
        }
        Settings theirs = settings(there);
        if (theirs == null) {
            return "That region has settings that this region does not support";
        }
        boolean isSettled =
                takesNothing(own, theirs, replicas.versioning().region()) && takesNothing(theirs, own, region);
        List<String> differences = own.wanted().differencesTo(theirs.wanted());
        return isSettled && !differences.isEmpty()
                ? "That region has different settings: " + String.join(", ", differences)
                : null;
    }

    private static boolean takesNothing(Settings one, Settings other, String region) {
        return SettingsMerge.merge(one, other, region)
                .wanted()
                .differencesTo(one.wanted())
                .isEmpty();
    }

    /** The settings of another region, each with a version; null if they cannot be read. */
    private Settings settings(SharedTable there) {
        RegionHandshake.Settings announced = there.settings();
        try {
            TableDefinition reported = definitions.read(announced.definition().getBytes(StandardCharsets.UTF_8));
            TableDefinition wanted =
                    reported.ofExisting().withVectorIndexes(reported.options().vectorIndexes());
            return new Settings(announced.stamp(), SharedSettings.of(wanted), announced.versions(), null);
        } catch (ApiError rejected) {
            LOG.debug(
                    "rejected the table settings of another region table={} reason={}",
                    there.name(),
                    rejected.getMessage());
            return null;
        }
    }

    private static SharedTable joined(TableReplica replica, Map<String, RemoteReplicaView> others) {
        SharedTable there =
                others.getOrDefault(replica.region(), RemoteReplicaView.UNKNOWN).table();
        return there != null && there.id().equals(replica.tableId()) ? there : null;
    }

    /** The table's replication state after merging the settings that the other regions announce. */
    TableReplicas latest(String tableId, TableReplicas replicas, Map<String, RemoteReplicaView> others) {
        if (replicas.settings() == null) {
            return replicas;
        }
        Settings merged = replicas.settings().versioned();
        for (TableReplica replica : replicas.joined()) {
            SharedTable there = joined(replica, others);
            Settings theirs = there != null && isNews(there.settings(), merged) ? settings(there) : null;
            if (theirs != null) {
                merged = SettingsMerge.merge(
                        merged, theirs, replicas.versioning().region());
            }
        }
        return replicas.with(merged.withRejection(rejection(tableId, merged)));
    }

    /** A region that has just begun to replicate announces the versions of its settings after its next round. */
    private static boolean isNews(RegionHandshake.Settings thereOrNull, Settings here) {
        return thereOrNull != null
                && thereOrNull.versions() != null
                && (!thereOrNull.versions().equals(here.versions())
                        || thereOrNull.stamp().isLaterThan(here.stamp()));
    }

    /** Takes one step towards the latest settings. Never fails. */
    CompletionStage<Void> follow(Table table) {
        Settings latest = table.consumers().replicas().settings();
        if (latest == null
                || latest.stamp().equals(VersionTimestamp.FIRST)
                || !table.consumers().areClientChangesSettled()) {
            return CompletableFuture.completedFuture(null);
        }
        TableChange change =
                SharedSettings.of(table.definition()).nextChangeTowards(withScaledUnitsOf(table, latest.wanted()));
        if (change == null) {
            rejections.remove(table.id());
            return CompletableFuture.completedFuture(null);
        }
        Rejection rejection = rejections.get(table.id());
        long now = scheduler.nowMillis();
        if (rejection != null
                && rejection.untilMillis() > now
                && rejection.stamp().equals(latest.stamp())) {
            return CompletableFuture.completedFuture(null);
        }
        LOG.info(
                "applying a settings change from another region table={} region={}",
                table.name(),
                latest.stamp().region());
        return provisioning.requestUpdate(table, change).handle((changed, failure) -> {
            if (failure == null) {
                rejections.remove(table.id());
            } else {
                Throwable cause = Stages.unwrap(failure);
                long pause = cause instanceof RejectedException ? PAUSE_MILLIS : 0;
                String reason = cause instanceof RejectedException ? cause.getMessage() : FailureReason.of(cause);
                LOG.info("cannot apply a settings change table={} reason={}", table.name(), cause.toString());
                rejections.put(table.id(), new Rejection(latest.stamp(), reason, now + pause));
            }
            return null;
        });
    }

    /** Autoscaled capacity follows each region's own load. */
    private SharedSettings withScaledUnitsOf(Table table, SharedSettings wanted) {
        Catalogue catalogue = this.catalogue.get();
        TableDefinition kept = new ScaledUnits(of -> catalogue.scaling().get(of.text()))
                .preserveScaled(table.definition(), wanted.definition());
        return new SharedSettings(kept);
    }
}
