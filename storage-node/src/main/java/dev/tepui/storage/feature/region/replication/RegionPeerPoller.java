package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.SharedRestore;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.control.catalogue.ReplicationProgress;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins this pool's tables with the tables of the same name in other regions. It runs on the catalogue's leader, polls
 * the other regions with handshakes, applies {@link ReplicaJoinPlanner}, and records the result in the catalogue.
 * Groups, deliveries and clients act on that record. All other state is in memory, and a new leader rebuilds it.
 */
public final class RegionPeerPoller extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(RegionPeerPoller.class);
    private static final long PERIOD_MILLIS = 1_000;

    /** Longer than a handshake takes. A region that has been silent for this long gets no other requests. */
    private static final long SILENT_MILLIS = 10_000;

    /**
     * The latest handshake state of a region.
     *
     * @param tables its tables, by name
     * @param responded the IDs of the tables that the last successful handshake asked about; the response may omit
     *     others
     * @param tried the IDs of the tables in a later handshake that got no response
     * @param atMillis the time since which the region has been silent
     */
    private record PeerState(
            Map<String, SharedTable> tables,
            Set<String> responded,
            Set<String> tried,
            long atMillis,
            List<SharedRestore> restores,
            Set<String> kept) {
        RemoteReplicaView about(Table table, long nowMillis) {
            boolean hasResponded = responded.contains(table.id());
            return hasResponded || tried.contains(table.id())
                    ? new RemoteReplicaView(
                            true,
                            hasResponded,
                            hasResponded ? tables.get(table.name()) : null,
                            nowMillis - atMillis,
                            kept)
                    : RemoteReplicaView.UNKNOWN;
        }
    }

    private final String here;
    private final RegionLink link;
    private final Groups groups;
    private final Tables tables;
    private final BooleanSupplier leads;
    private final PoolTime poolTime;
    private final Scheduler scheduler;
    private final SharedSettingsSync settings;
    private final Map<String, PeerState> peerStates = new ConcurrentHashMap<>();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    /** When each region's removal from a table began, by table ID and region. */
    private final Map<String, Long> leavingSince = new ConcurrentHashMap<>();

    /**
     * Creates the worker; {@link #start} starts it.
     *
     * @param here this region
     * @param leads whether this node leads the catalogue
     * @param settings applies settings that were changed in other regions
     */
    public RegionPeerPoller(
            String here,
            RegionLink link,
            Groups groups,
            Tables tables,
            BooleanSupplier leads,
            PoolTime poolTime,
            Scheduler scheduler,
            SharedSettingsSync settings) {
        super("region-peer-polling", PERIOD_MILLIS, scheduler);
        this.here = here;
        this.link = link;
        this.groups = groups;
        this.tables = tables;
        this.leads = leads;
        this.poolTime = poolTime;
        this.scheduler = scheduler;
        this.settings = settings;
    }

    @Override
    protected CompletionStage<Void> round() {
        Catalogue catalogue = this.tables.current();
        if (!leads.getAsBoolean()) {
            peerStates.clear();
            leavingSince.clear();
            return CompletableFuture.completedFuture(null);
        }
        List<Table> shared = catalogue.tables().values().stream()
                .filter(LocalTableAdvertiser::isShared)
                .filter(table -> table.status() == Table.Status.ACTIVE || table.status() == Table.Status.CREATING)
                .toList();
        if (shared.isEmpty()) {
            peerStates.clear();
            return CompletableFuture.completedFuture(null);
        }
        List<String> regions = link.others();
        peerStates.keySet().retainAll(regions);
        RegionHandshake handshake = new LocalTableAdvertiser(here, catalogue).handshake(Set.of(), now());
        regions.forEach(region -> exchangeHandshake(region, handshake));
        Map<String, SharedTable> own = byName(handshake);
        Map<String, PeerState> known = Map.copyOf(peerStates);
        RegionalRestores restores = new RegionalRestores(
                here,
                catalogue,
                known.keySet().stream()
                        .collect(Collectors.toMap(
                                region -> region, region -> known.get(region).restores())));
        // A failing table does not block the others.
        return Stages.all(shared.stream()
                .map(table -> reconcile(table, own.get(table.name()), neighbours(regions, known, table), restores)));
    }

    /** Joins a table and its staged generation with their counterparts, and advances its restore in place. */
    private CompletionStage<Void> reconcile(
            Table table, SharedTable own, Map<String, RemoteReplicaView> others, RegionalRestores restores) {
        Optional<Command> next = restores.next(table, others, now());
        CompletionStage<?> restored =
                next.isPresent() ? advanceRestore(this.groups, next.get()) : joinStaged(table, others, restores);
        return restored.thenCombine(join(table, own, restores.counterparts(table, others)), (one, other) -> null);
    }

    /** Switches only if all groups have quorum. Otherwise one could not seal, and the table would wait for it. */
    static CompletionStage<Reply> advanceRestore(Groups groups, Command command) {
        return command instanceof Command.AdvanceRestore advance && advance.action() == RestoreAction.SWITCH
                ? new AllGroups(groups).probe().thenCompose(reachable -> groups.write(Replica.CATALOGUE, command))
                : groups.write(Replica.CATALOGUE, command);
    }

    /** A staged generation takes its settings from the current one, not from other regions. */
    private CompletionStage<Void> joinStaged(
            Table table, Map<String, RemoteReplicaView> others, RegionalRestores restores) {
        Table staged = restores.catalogue().stagedFor(table);
        if (staged == null || staged.status() == Table.Status.LOADING) {
            return CompletableFuture.completedFuture(null);
        }
        Map<String, RemoteReplicaView> counterparts = restores.counterparts(staged, others);
        if (needsStamps(staged, counterparts)) {
            return beginStamps(staged);
        }
        return decide(staged, counterparts, Map::of)
                .thenCompose(after -> after.equals(staged.consumers().replicas())
                        ? CompletableFuture.completedFuture(null)
                        : replace(staged, after));
    }

    private long now() {
        return poolTime.timestampMillis();
    }

    /** Does not wait for the response, so a slow or unreachable region blocks nothing. */
    private void exchangeHandshake(String region, RegionHandshake handshake) {
        if (inFlight.add(region)) {
            Set<String> asked = handshake.tables().stream().map(SharedTable::id).collect(Collectors.toSet());
            link.exchangeHandshake(region, handshake).whenComplete((response, failure) -> {
                inFlight.remove(region);
                long now = scheduler.nowMillis();
                peerStates.compute(region, (same, before) -> {
                    if (response != null) {
                        // An older member could not read that a replica is archived.
                        Set<String> kept = this.tables.current().supports(PoolFeature.UNDOABLE_DELETIONS)
                                ? response.kept()
                                : Set.of();
                        return new PeerState(byName(response), asked, Set.of(), now, response.restores(), kept);
                    }
                    return before == null
                            ? new PeerState(Map.of(), Set.of(), asked, now, List.of(), Set.of())
                            : new PeerState(
                                    before.tables(),
                                    before.responded(),
                                    asked,
                                    before.atMillis(),
                                    before.restores(),
                                    before.kept());
                });
            });
        }
    }

    private static Map<String, SharedTable> byName(RegionHandshake handshake) {
        return handshake.tables().stream()
                .collect(Collectors.toMap(SharedTable::name, table -> table, (one, other) -> other));
    }

    private Map<String, RemoteReplicaView> neighbours(List<String> regions, Map<String, PeerState> known, Table table) {
        Map<String, RemoteReplicaView> neighbours = new HashMap<>();
        long now = scheduler.nowMillis();
        for (String region : regions) {
            PeerState last = known.get(region);
            neighbours.put(region, last == null ? RemoteReplicaView.UNKNOWN : last.about(table, now));
        }
        return neighbours;
    }

    private CompletionStage<Void> join(Table table, SharedTable own, Map<String, RemoteReplicaView> others) {
        TableReplicas present = table.consumers().replicas();
        if (needsStamps(table, others)) {
            return beginStamps(table);
        }
        return decide(table, others, () -> settings.notes(table, own, others))
                .thenApply(after -> settings.latest(table.id(), after, others))
                .thenCompose(after -> after.equals(present) ? follow(table, others) : replace(table, after));
    }

    private static boolean needsStamps(Table table, Map<String, RemoteReplicaView> others) {
        return table.consumers().replicas().versioning() == null
                && table.definition().replicas().stream().anyMatch(others::containsKey);
    }

    private CompletionStage<Void> beginStamps(Table table) {
        return this.groups
                .write(Replica.CATALOGUE, new Command.BeginStamps(table.number(), here))
                .thenAccept(begun -> LOG.info("enabled version timestamps table={}", table.name()));
    }

    private CompletionStage<TableReplicas> decide(
            Table table, Map<String, RemoteReplicaView> others, Supplier<Map<String, String>> notes) {
        return hasItems(table, others)
                .thenCombine(
                        copied(table),
                        (hasItems, copied) ->
                                new ReplicaJoinPlanner(here, table, hasItems, others, copied, notes.get()).next());
    }

    private CompletionStage<Void> replace(Table table, TableReplicas after) {
        TableReplicas present = table.consumers().replicas();
        return this.groups
                .write(Replica.CATALOGUE, new Command.ReplaceReplicas(table.number(), present, after))
                .thenAccept(reply -> LOG.info(
                        "updated the replicas of a global table table={} replicas={}",
                        table.name(),
                        after.all().stream()
                                .map(replica -> replica.region() + ":" + replica.status())
                                .toList()));
    }

    /** Performs the remaining steps once the catalogue is up to date. */
    private CompletionStage<Void> follow(Table table, Map<String, RemoteReplicaView> others) {
        CompletionStage<Void> followed = settings.follow(table);
        for (TableReplica replica : table.consumers().replicas().all()) {
            RemoteReplicaView other = others.getOrDefault(replica.region(), RemoteReplicaView.UNKNOWN);
            if (replica.status() == TableReplica.Status.DELETING
                    && other.hasResponded()
                    && other.silentMillis() < SILENT_MILLIS) {
                followed = followed.thenCompose(before -> leave(table, replica));
            }
        }
        return followed;
    }

    /** Completes with null when the decision does not depend on it. */
    private CompletionStage<Boolean> hasItems(Table table, Map<String, RemoteReplicaView> others) {
        return ReplicaJoinPlanner.needsItemCheck(table, others)
                ? new TableVersionScanner(this.groups, table).hasAny()
                : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Set<String>> copied(Table table) {
        CompletionStage<Set<String>> copied = CompletableFuture.completedFuture(new HashSet<>());
        for (TableReplica replica : table.consumers().replicas().joined()) {
            if (!replica.isCopied()) {
                copied = copied.thenCombine(
                        new ReplicationProgress(this.groups, table, replica).untilMillis(), (regions, until) -> {
                            if (until > 0) {
                                regions.add(replica.region());
                            }
                            return regions;
                        });
            }
        }
        return copied;
    }

    /**
     * Removes a region from a table. The region first receives all earlier local writes, and is then asked to drop this
     * region from its replicas. The request is retried while that region has unsent writes for this one. After any
     * other response, nothing more is sent to it.
     */
    private CompletionStage<Void> leave(Table table, TableReplica replica) {
        long since = leavingSince.computeIfAbsent(table.id() + " " + replica.region(), first -> now());
        return new ReplicationProgress(this.groups, table, replica)
                .untilMillis()
                .thenCompose(until -> {
                    if (until <= since) {
                        return CompletableFuture.completedFuture(null);
                    }
                    return link.ask(replica.region(), new RegionRequest.Name(table.name(), here, false, true))
                            .thenCompose(reported -> {
                                if (Reply.Rejected.Kind.RESOURCE_IN_USE.name().equals(reported.kind())) {
                                    // Retry later, or the region would lose writes or list this one forever.
                                    return CompletableFuture.completedFuture(null);
                                }
                                TableReplicas present = table.consumers().replicas();
                                leavingSince.remove(table.id() + " " + replica.region());
                                return replace(table, present.without(replica.region()));
                            });
                });
    }
}
