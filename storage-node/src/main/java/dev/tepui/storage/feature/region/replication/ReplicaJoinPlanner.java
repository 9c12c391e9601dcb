package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplica.Status;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the replica state of a table: whether it joins the tables of the same name in other regions, and how far each
 * join has progressed. Pure.
 *
 * <p>Two tables join when each lists the other's region, their key schemas are equal, and one of them is empty: items
 * with independent histories are never merged. Only a table's own region can check that it is empty, so the empty table
 * joins first and the other one follows. A table that has not joined any other joins either all of them or none. The
 * state for a region stays unchanged if it does not respond, or if it is no longer a peer but the table still lists it.
 *
 * <p>A new table serves no requests until every region that it lists has sent all its items, or has responded that it
 * has no such table. That response is not sufficient if the table may have lost its source during the initial copy.
 * This wait has no timeout: only removing the region from the table's definition ends it.
 *
 * @param here this region
 * @param table the table as stored in the catalogue
 * @param hasItems whether it has items or tombstones; null if that has not been checked, see {@link #needsItemCheck}
 * @param others the regions that the pool knows
 * @param copied the regions to which the initial copy has been completed since they joined
 * @param notes human-readable status messages about the regions that have the table
 */
record ReplicaJoinPlanner(
        String here,
        Table table,
        Boolean hasItems,
        Map<String, RemoteReplicaView> others,
        Set<String> copied,
        Map<String, String> notes) {
    /** Whether the decision depends on whether the table is empty, which only its groups know. */
    static boolean needsItemCheck(Table table, Map<String, RemoteReplicaView> others) {
        TableReplicas present = table.consumers().replicas();
        if (present.versioning() == null || !present.isSettled() || Boolean.TRUE.equals(present.hasFirstItems())) {
            return false;
        }
        return present.joined().isEmpty()
                || table.definition().replicas().stream().anyMatch(region -> {
                    SharedTable there = others.getOrDefault(region, RemoteReplicaView.UNKNOWN)
                            .table();
                    TableReplica known = present.find(region);
                    return there != null && (known == null || !there.id().equals(known.tableId()));
                });
    }

    /** Returns the replica state to record; equal to the current one if nothing has changed. */
    TableReplicas next() {
        TableReplicas now = present();
        if (now.isEnding()) {
            return now;
        }
        Set<String> regions = new LinkedHashSet<>();
        now.all().forEach(replica -> regions.add(replica.region()));
        regions.addAll(names());
        List<TableReplica> all =
                regions.stream().map(this::replica).filter(Objects::nonNull).toList();
        boolean isEnding = now.versioning() != null && names().isEmpty() && all.isEmpty();
        boolean hasItemsAlone = Boolean.TRUE.equals(hasItems) && all.stream().noneMatch(TableReplica::isJoined);
        TombstoneWatermark watermark =
                now.watermark().withJoinedTables(TableReplicas.tableIds(now.joined()), TableReplicas.tableIds(all));
        return new TableReplicas(
                now.versioning(),
                isEnding,
                hasItemsAlone ? Boolean.TRUE : hasFirstItems(),
                now.isProtected(),
                now.isFilled() || isFilled(!watermark.parted().isEmpty()),
                now.isSettled(),
                now.settings(),
                all,
                watermark);
    }

    private TableReplicas present() {
        return table.consumers().replicas();
    }

    private List<String> names() {
        return table.definition().replicas();
    }

    /**
     * An item without a version timestamp is certain to be a first item only once all groups assign version timestamps.
     */
    private Boolean hasFirstItems() {
        TableReplicas now = present();
        return now.hasFirstItems() == null && now.versioning() != null && now.isSettled()
                ? hasItems
                : now.hasFirstItems();
    }

    private TableReplica replica(String region) {
        TableReplica present = present().find(region);
        RemoteReplicaView other = others.get(region);
        if (!names().contains(region)) {
            // A table that has never served has no writes to send, and later ones must stay here.
            boolean hasServed = present().isFilled();
            return hasServed && present != null && present.isJoined() && other != null && isLinked(other, present)
                    ? new TableReplica(region, present.tableId(), isCopied(present), Status.DELETING, null)
                    : null;
        }
        if (other == null) {
            String reason = "The pool has no peer " + region;
            return present != null && present.isJoined()
                    ? new TableReplica(region, present.tableId(), present.isCopied(), present.status(), reason)
                    : alone(region, Status.CREATION_FAILED, reason);
        }
        if (!other.hasResponded()) {
            boolean isKnown = present != null && (present.isJoined() || present.reason() != null);
            return isKnown
                    ? present
                    : alone(region, Status.CREATING, other.isAsked() ? region + " has not responded" : null);
        }
        SharedTable there = other.table();
        if (there == null) {
            boolean isKept =
                    present != null && present.isJoined() && other.kept().contains(present.tableId());
            return isKept ? present.archived() : TableReplica.missing(region);
        }
        if (!there.links().containsKey(here)) {
            return alone(
                    region, Status.CREATING, "The table in " + region + " does not list " + here + " as a replica");
        }
        if (present != null && there.id().equals(present.tableId())) {
            return joined(present, there);
        }
        if (!there.keys().equals(KeySchemaFingerprint.of(table.definition()))) {
            return alone(region, Status.CREATION_FAILED, "The table in " + region + " has a different key schema");
        }
        boolean isChecked = hasItems != null || Boolean.TRUE.equals(hasFirstItems());
        return present().versioning() == null || hasFirstItems() == null || !isChecked || there.hasFirstItems() == null
                ? alone(region, Status.CREATING, null)
                : planJoin(region, there);
    }

    private static TableReplica alone(String region, Status status, String reason) {
        return new TableReplica(region, null, false, status, reason);
    }

    /** Returns whether a region that is being removed still accepts its outstanding changes. */
    private boolean isLinked(RemoteReplicaView other, TableReplica present) {
        SharedTable there = other.table();
        return !other.hasResponded()
                || there != null
                        && there.id().equals(present.tableId())
                        && there.links().containsKey(here);
    }

    private boolean isCopied(TableReplica present) {
        return present.isCopied() || copied.contains(present.region());
    }

    private TableReplica joined(TableReplica present, SharedTable there) {
        boolean isCopied = isCopied(present);
        boolean isActive = present.status() == Status.ACTIVE || isCopied && isCopied(there);
        return new TableReplica(
                present.region(),
                present.tableId(),
                isCopied,
                isActive ? Status.ACTIVE : Status.CREATING,
                notes.get(present.region()));
    }

    /** Returns whether another region has finished its initial copy to this table. */
    private boolean isCopied(SharedTable there) {
        Link link = there.links().get(here);
        return link != null && link.isCopied() && table.id().equals(link.tableId());
    }

    /** Decides the state of a region that has not joined yet, or that now has a different table. */
    private TableReplica planJoin(String region, SharedTable there) {
        String parted = separatedRegions(region, there);
        if (parted != null) {
            return alone(
                    region,
                    Status.CREATION_FAILED,
                    "The tables in " + parted + " were replicas of each other and have been separated: delete one of"
                            + " them, so that it is filled again from the other");
        }
        List<String> conflicting = conflicting(region, there);
        if (!conflicting.isEmpty()) {
            return alone(
                    region,
                    Status.CREATION_FAILED,
                    "The tables in " + String.join(" and ", conflicting)
                            + " have items of their own and are never merged: keep one, and recreate the others empty");
        }
        String obstacle = LocalTableAdvertiser.shared(table).isRelatedTo(there) ? null : obstacle(region, there);
        return new TableReplica(region, obstacle == null ? there.id() : null, false, Status.CREATING, obstacle);
    }

    private boolean isEmpty() {
        return !hasFirstItems() && !hasItems;
    }

    /** The regions whose tables are known to have items with independent histories; empty when there are none. */
    private List<String> conflicting(String region, SharedTable there) {
        boolean hasOwnItems = hasFirstItems()
                || there.hasFirstItems()
                        && !isEmpty()
                        && !LocalTableAdvertiser.shared(table).sharesPeerWith(there);
        List<String> regions = new ArrayList<>(othersWithFirstItems(region).toList());
        if (hasOwnItems) {
            regions.add(here);
        }
        if (there.hasFirstItems()) {
            regions.add(region);
        }
        boolean isAffected = there.hasFirstItems() || present().joined().isEmpty();
        return isAffected && regions.size() > 1 ? regions.stream().sorted().toList() : List.of();
    }

    /** Why this table may not be the first of the two to join; null when it may. */
    private String obstacle(String region, SharedTable there) {
        if (!isEmpty()) {
            return "The table in " + region + " has not accepted the items of " + here
                    + ", which it does only if it is empty";
        }
        // Joining both would pass the items of each on to the other.
        return names().stream()
                .filter(name -> !name.equals(region) && mayHaveItems(there) && isRival(name, there))
                .findFirst()
                .map(name -> "The tables in " + name + " and " + region + " have not joined each other")
                .orElse(null);
    }

    private boolean isRival(String region, SharedTable there) {
        SharedTable third =
                others.getOrDefault(region, RemoteReplicaView.UNKNOWN).table();
        return third != null && !isActive(region) && mayHaveItems(third) && !third.isRelatedTo(there);
    }

    /** A table that has not joined any other reports its items as first items. A joined table does not report them. */
    private boolean mayHaveItems(SharedTable other) {
        return Boolean.TRUE.equals(other.hasFirstItems())
                || other.isFilled() && other.peerIds().stream().anyMatch(id -> !id.equals(table.id()));
    }

    /** Whether this table and that of a region have sent each other all their items. */
    private boolean isActive(String region) {
        TableReplica present = present().find(region);
        return present != null && present.status() == Status.ACTIVE;
    }

    /**
     * Returns the two regions whose tables were once joined and have since separated, which prevents this join: one
     * would resurrect items deleted in the other. Null if there are none. The other region computes the same result.
     */
    private String separatedRegions(String region, SharedTable there) {
        SharedTable own = LocalTableAdvertiser.shared(table);
        if (own.hasPartedFrom(there)) {
            return here + " and " + region;
        }
        for (String name : names()) {
            SharedTable third = name.equals(region)
                    ? null
                    : others.getOrDefault(name, RemoteReplicaView.UNKNOWN).table();
            if (third != null && third.hasPartedFrom(there) && isJoinedOrCanJoin(own, name)) {
                return name + " and " + region;
            }
            if (third != null && third.hasPartedFrom(own) && isJoinedOrCanJoin(there, name)) {
                return name + " and " + here;
            }
        }
        return null;
    }

    /** Returns whether a table is joined with a region's table, or with none yet, so that this could be its first. */
    private static boolean isJoinedOrCanJoin(SharedTable table, String region) {
        Link link = table.links().get(region);
        return link != null
                && (link.tableId() != null
                        || table.links().values().stream().allMatch(other -> other.tableId() == null));
    }

    private Stream<String> othersWithFirstItems(String but) {
        return names().stream().filter(name -> !name.equals(but)).filter(name -> {
            SharedTable there =
                    others.getOrDefault(name, RemoteReplicaView.UNKNOWN).table();
            return there != null && Boolean.TRUE.equals(there.hasFirstItems());
        });
    }

    /**
     * Returns whether the table has received all items that other regions had when it was created.
     *
     * @param hasLostPeer whether it was joined with a table that it no longer replicates with, and so may have only
     *     some of that table's items
     */
    private boolean isFilled(boolean hasLostPeer) {
        if (names().isEmpty() || hasFirstItems() == null) {
            return names().isEmpty();
        }
        boolean mayBePartial =
                hasLostPeer && names().stream().noneMatch(region -> isServing(region) && hasSentAllItems(region));
        return names().stream().allMatch(region -> hasSentAllItems(region) || !mayBePartial && hasNoTable(region));
    }

    private boolean isServing(String region) {
        SharedTable there =
                others.getOrDefault(region, RemoteReplicaView.UNKNOWN).table();
        return there != null && there.isFilled();
    }

    /** If there is no table now, one that is created there later finds this one, and waits for it. */
    private boolean hasNoTable(String region) {
        RemoteReplicaView other = others.getOrDefault(region, RemoteReplicaView.UNKNOWN);
        SharedTable there = other.table();
        return other.hasResponded()
                && (there == null || !there.keys().equals(KeySchemaFingerprint.of(table.definition())));
    }

    private boolean hasSentAllItems(String region) {
        SharedTable there =
                others.getOrDefault(region, RemoteReplicaView.UNKNOWN).table();
        return isActive(region)
                || there != null
                        && isCopied(there)
                        && there.id().equals(replica(region).tableId());
    }
}
