package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.SharedRestore;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Decides this region's part in restoring a global table in place. Pure. See docs/decisions/backup-and-restore.md.
 *
 * @param here this region
 * @param announced the restores of all tables that each region announced last
 */
record RegionalRestores(String here, Catalogue catalogue, Map<String, List<SharedRestore>> announced) {

    /** The requesting region does not switch on the word of a region that has been silent for longer. */
    private static final long FRESH_MILLIS = 3_000;

    private Optional<SharedRestore> find(String region, Table table, Predicate<SharedRestore> wanted) {
        return announced.getOrDefault(region, List.of()).stream()
                .filter(restore -> restore.table().equals(table.name()))
                .filter(wanted)
                .findFirst();
    }

    /** A region's announcement of the restore that made a generation. */
    private Optional<SharedRestore> same(String region, Table generation) {
        return find(region, generation, restore -> generation.generation().isFrom(restore.id()));
    }

    /**
     * What a generation sees of the other regions: only their generation from the same restore.
     *
     * @param others what they have under the table's name
     */
    Map<String, RemoteReplicaView> counterparts(Table table, Map<String, RemoteReplicaView> others) {
        Map<String, RemoteReplicaView> counterparts = new HashMap<>(others);
        counterparts.replaceAll((region, other) -> other.table() == null ? other : counterpart(table, region, other));
        return counterparts;
    }

    private RemoteReplicaView counterpart(Table table, String region, RemoteReplicaView other) {
        Optional<SharedRestore> same = same(region, table);
        if (same.isPresent()) {
            return same.get().isSwitched() ? other : other.with(same.get().staged());
        }
        if (table.generation().isHidden()) {
            return other.with(null);
        }
        Link link = other.table().links().get(here);
        boolean isBehind = link != null
                && link.tableId() != null
                && link.tableId().equals(table.generation().replaces());
        // One of the two is about to follow the other's restore. Until then, neither changes its links.
        return isBehind
                        || toFollow(table, region, other)
                                .filter(SharedRestore::isSwitched)
                                .isPresent()
                ? RemoteReplicaView.UNKNOWN
                : other;
    }

    /** A restore that replaces the very table with which this one replicates. No other may replace items here. */
    private Optional<SharedRestore> toFollow(Table table, String region, RemoteReplicaView other) {
        TableReplica replica = table.consumers().replicas().find(region);
        SharedTable there = other.table();
        if (replica == null
                || there == null
                || !there.links().containsKey(here)
                || !table.definition().replicas().contains(region)) {
            return Optional.empty();
        }
        return find(
                region,
                table,
                restore -> restore.replaces().equals(replica.tableId())
                        && !table.generation().isFrom(restore.id())
                        && (restore.isSwitched() || restore.isRequestedThere()));
    }

    /**
     * The next command for the catalogue; empty if the restores of a table need none.
     *
     * @param table the current generation
     * @param others what the regions have under its name
     */
    Optional<Command> next(Table table, Map<String, RemoteReplicaView> others, long nowMillis) {
        Table staged = catalogue.stagedFor(table);
        if (staged != null) {
            RestoreAction action =
                    staged.generation().isRequestedHere() ? lead(staged, table, others) : follow(staged, table, others);
            return Optional.ofNullable(action).map(due -> new Command.AdvanceRestore(staged.number(), due, nowMillis));
        }
        return others.entrySet().stream()
                .flatMap(other -> toFollow(table, other.getKey(), other.getValue()).stream())
                .findFirst()
                .map(restore -> new Command.StageRestore(
                        table.number(),
                        newId(table, restore),
                        new Generation.Restore(restore.id(), restore.requestedFor(), ""),
                        null,
                        nowMillis));
    }

    private String newId(Table table, SharedRestore restore) {
        String unique = table.id() + " " + restore.id() + " " + catalogue.version();
        return UUID.nameUUIDFromBytes(unique.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** A table without replicas is left to {@code RestoreSwitchStep}. */
    private RestoreAction lead(Table staged, Table table, Map<String, RemoteReplicaView> others) {
        List<String> regions = table.definition().replicas();
        boolean areAllReady = regions.stream()
                .allMatch(region ->
                        same(region, staged).filter(SharedRestore::isReady).isPresent()
                                && others.get(region).silentMillis() < FRESH_MILLIS);
        return !regions.isEmpty() && areAllReady && Generations.isReady(staged, table) ? RestoreAction.SWITCH : null;
    }

    private RestoreAction follow(Table staged, Table table, Map<String, RemoteReplicaView> others) {
        List<String> regions = table.definition().replicas();
        if (regions.stream()
                .anyMatch(region ->
                        same(region, staged).filter(SharedRestore::isSwitched).isPresent())) {
            return Generations.isReady(staged, table) ? RestoreAction.SWITCH : null;
        }
        boolean mayBeWanted = regions.stream()
                .anyMatch(region ->
                        !others.getOrDefault(region, RemoteReplicaView.UNKNOWN).hasResponded()
                                || same(region, staged)
                                        .filter(SharedRestore::isRequestedThere)
                                        .isPresent());
        return mayBeWanted ? null : RestoreAction.DISCARD;
    }
}
