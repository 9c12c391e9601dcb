package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.PoolFeature;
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

    /** Marks settings that specify vector indexes. */
    private static final String VECTORS = "\"VectorIndexes\"";

    /** Backoff after a rejected change. */
    private static final long PAUSE_MILLIS = 30_000;

    private record Rejection(VersionTimestamp stamp, String message, long untilMillis) {}

    private final Supplier<TableDefinitionJson> definitions;
    private final Supplier<Catalogue> catalogue;
    private final Provisioning provisioning;
    private final Scheduler scheduler;

    /** Keyed by table ID. */
    private final Map<String, Rejection> rejections = new ConcurrentHashMap<>();

    /** @param definitions parses table definitions from other regions */
    public SharedSettingsSync(
            Supplier<TableDefinitionJson> definitions,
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
        Settings theirs = settings(there, own);
        if (theirs == null) {
            return "That region has settings that this region does not support";
        }
        boolean isSettled = own.versions() == null || there.settings().versions() == null
                ? own.stamp().equals(theirs.stamp())
                : takesNothing(own, theirs, replicas.versioning().region()) && takesNothing(theirs, own, region);
        List<String> differences = own.wanted().differencesTo(read(there));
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
    private Settings settings(SharedTable there, Settings own) {
        RegionHandshake.Settings announced = there.settings();
        SharedSettings wanted = read(there);
        if (wanted == null) {
            return null;
        }
        return announced.versions() == null
                ? new Settings(announced.stamp(), wanted.orVectorsOf(own.wanted())).versioned()
                : new Settings(announced.stamp(), wanted, announced.versions(), null);
    }

    private static SharedTable joined(TableReplica replica, Map<String, RemoteReplicaView> others) {
        SharedTable there =
                others.getOrDefault(replica.region(), RemoteReplicaView.UNKNOWN).table();
        return there != null && there.id().equals(replica.tableId()) ? there : null;
    }

    /**
     * Returns null if the region's settings are unknown to or rejected by this version, or not yet supported by all
     * members.
     */
    private SharedSettings read(SharedTable there) {
        try {
            TableDefinition reported =
                    definitions.get().read(there.settings().definition().getBytes(StandardCharsets.UTF_8));
            boolean knowsVectors = this.catalogue.get().supports(PoolFeature.VECTOR_INDEXES);
            return knowsVectors || reported.vectorIndexes().isEmpty()
                    ? SharedSettings.of(reported.ofExisting()
                            .withVectorIndexes(knowsVectors ? reported.options().vectorIndexes() : null))
                    : null;
        } catch (ApiError rejected) {
            LOG.debug(
                    "rejected the table settings of another region table={} reason={}",
                    there.name(),
                    rejected.getMessage());
            return null;
        }
    }

    /** The table's replication state after merging the settings that the other regions announce. */
    TableReplicas latest(String tableId, TableReplicas replicas, Map<String, RemoteReplicaView> others) {
        if (replicas.settings() == null || !this.catalogue.get().supports(PoolFeature.VERSIONED_SETTINGS)) {
            return latestAsAWhole(replicas, others);
        }
        Settings merged = replicas.settings().versioned();
        for (TableReplica replica : replicas.joined()) {
            SharedTable there = joined(replica, others);
            Settings theirs =
                    there != null && isNews(there.settings(), merged, others) ? settings(there, merged) : null;
            if (theirs != null) {
                merged = SettingsMerge.merge(
                        merged, theirs, replicas.versioning().region());
            }
        }
        return replicas.with(merged.withRejection(rejection(tableId, merged)));
    }

    /**
     * A region of an older release has one version for all settings. It is ignored where it only repeats a region that
     * announces exact versions, because it would overwrite concurrent changes of other settings.
     */
    private static boolean isNews(
            RegionHandshake.Settings thereOrNull, Settings here, Map<String, RemoteReplicaView> others) {
        if (thereOrNull == null) {
            return false;
        }
        if (thereOrNull.versions() != null) {
            return !thereOrNull.versions().equals(here.versions())
                    || thereOrNull.stamp().isLaterThan(here.stamp());
        }
        SharedTable author = others.getOrDefault(thereOrNull.stamp().region(), RemoteReplicaView.UNKNOWN)
                .table();
        boolean isEcho =
                author != null && author.settings() != null && author.settings().versions() != null;
        return !isEcho && thereOrNull.stamp().isLaterThan(here.stamp());
    }

    /**
     * Below pool version 10 the latest settings replace all others. A region that cannot have vector indexes yet does
     * not specify them, so it leaves those of the other regions unchanged.
     */
    private TableReplicas latestAsAWhole(TableReplicas replicas, Map<String, RemoteReplicaView> others) {
        TableReplicas latest = replicas;
        for (TableReplica replica : replicas.joined()) {
            SharedTable there = joined(replica, others);
            if (latest.settings() != null
                    && there != null
                    && there.settings() != null
                    && specifiesMore(there.settings(), latest.settings())) {
                SharedSettings wanted = read(there);
                latest = wanted == null
                        ? latest
                        : latest.with(new Settings(
                                there.settings().stamp(),
                                wanted.orVectorsOf(latest.settings().wanted())));
            }
        }
        return latest;
    }

    private static boolean specifiesMore(RegionHandshake.Settings there, Settings here) {
        return there.stamp().isLaterThan(here.stamp())
                || there.stamp().equals(here.stamp())
                        && !there.stamp().equals(VersionTimestamp.FIRST)
                        && !here.wanted().specifiesVectors()
                        && there.definition().contains(VECTORS);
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
