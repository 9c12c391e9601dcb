package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolInventory;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What another pool has recorded at this pool's place in the object store.
 *
 * @param state its newest intact state; an empty one if it has none
 * @param inventory as recorded, or derived from the state and the backups of a pool that has recorded none
 * @param isSalvaged whether its newest state is damaged, so that the time of its last write is unknown
 */
record OtherPool(PoolFiles files, PoolState state, PoolInventory inventory, boolean isSalvaged) {
    /** The heartbeat of pools before version 10. */
    private static final long OLD_HEARTBEAT_MILLIS = 60_000;

    /** Added to two heartbeats, for a change of leader, retries and clock skew. */
    private static final long SILENCE_MARGIN_MILLIS = 15_000;

    /** How long after its last recovery point a pool that shuts down writes its last state. */
    private static final long SHUTDOWN_MILLIS = 10_000;

    private static final PoolState NO_STATE = new PoolState(0, List.of(), List.of());

    /**
     * Reads the pool's objects. Blocks.
     *
     * @throws ObjectStoreException of kind DAMAGED if the newest state is damaged. It is then unknown whether the pool
     *     still runs, and which recovery points it has
     */
    static OtherPool read(PoolFiles files) {
        return of(files, Objects.requireNonNullElse(files.state(), NO_STATE));
    }

    /**
     * Like {@link #read}, but accepts that the newest state is damaged. The pool's tables then get no automatic
     * recovery point, because the remaining ones are older than those that are lost.
     */
    static OtherPool salvage(PoolFiles files) {
        PoolState state = PoolFiles.unlessDamaged(files::state, null);
        if (state != null) {
            return of(files, state);
        }
        PoolState older = Objects.requireNonNullElse(files.intactState(), NO_STATE);
        PoolInventory known = of(files, older).inventory();
        List<TableLineage> tables = known.tables().stream()
                .map(table -> new TableLineage(table.name(), List.of(), table.regions()))
                .toList();
        return new OtherPool(
                files,
                older,
                new PoolInventory(known.heartbeatMillis(), tables, known.superseded(), known.tenants()),
                true);
    }

    private static OtherPool of(PoolFiles files, PoolState state) {
        PoolInventory inventory = files.inventory();
        return new OtherPool(files, state, inventory == null ? derive(files, state) : inventory, false);
    }

    private static PoolInventory derive(PoolFiles files, PoolState state) {
        List<Backup> backups = backups(files).stream()
                .filter(backup -> backup.archive().pool().equals(files.pool()))
                .toList();
        Set<String> deleted = backups.stream()
                .filter(backup -> backup.type() == Backup.Type.SYSTEM)
                .map(backup -> backup.table().id())
                .collect(Collectors.toSet());
        Map<String, TableLineage> tables = new TreeMap<>();
        // A backup does not show whether its table still existed, so such a table is never restored automatically.
        backups.stream()
                .map(Backup::table)
                .filter(table -> !deleted.contains(table.id()))
                .forEach(table -> tables.put(
                        table.name(),
                        new TableLineage(
                                table.name(), List.of(), table.definition().replicas())));
        state.tables().stream()
                .map(PoolState.RestorableTable::table)
                .filter(table -> !deleted.contains(table.id()) && table.status() != Table.Status.DELETING)
                .forEach(table -> tables.put(table.name(), TableLineage.of(table)));
        // The time of the takeover is not recorded; it preceded the newest state.
        Map<String, Long> superseded = new TreeMap<>();
        state.takenOver().forEach(pool -> superseded.put(pool, state.writtenAtMillis() - 1));
        return new PoolInventory(OLD_HEARTBEAT_MILLIS, List.copyOf(tables.values()), superseded, List.of());
    }

    /** The backups whose descriptions are intact. Blocks. */
    static List<Backup> backups(PoolFiles files) {
        return files.backupIds().stream()
                .map(id -> PoolFiles.unlessDamaged(() -> files.backup(id), null))
                .filter(Objects::nonNull)
                .toList();
    }

    String id() {
        return files.pool();
    }

    /** After this long without a new state, the pool has missed two heartbeats. */
    long heartbeatTimeoutMillis() {
        // A state from long after the end shows that the pool was started again.
        long endMillis = files.endMillis();
        boolean hasEnded = endMillis != 0 && state.writtenAtMillis() <= endMillis + SHUTDOWN_MILLIS;
        return hasEnded ? 0 : 2 * inventory.heartbeatMillis() + SILENCE_MARGIN_MILLIS;
    }

    /**
     * The tables that a successor of all these pools holds back. A pool does not count if another one has taken it over
     * and it has not written since. If the remaining pools have different tables of one name, as after a drill beside a
     * running pool, the lineage names neither.
     */
    static List<TableLineage> lostTables(List<OtherPool> pools) {
        Map<String, TableLineage> tables = new TreeMap<>();
        latest(pools)
                .flatMap(pool -> pool.inventory().tables().stream())
                .forEach(table -> tables.merge(
                        table.name(),
                        table,
                        (one, other) -> one.tableIds().equals(other.tableIds())
                                ? one
                                : new TableLineage(one.name(), List.of(), one.regions())));
        return List.copyOf(tables.values());
    }

    /** The tenants of a successor of all these pools. An account stays retired if any of them has retired it. */
    static List<Tenant> lostTenants(List<OtherPool> pools) {
        Map<String, Tenant> tenants = new TreeMap<>();
        latest(pools)
                .flatMap(pool -> pool.inventory().tenants().stream())
                .forEach(tenant -> tenants.merge(
                        tenant.account().id(),
                        tenant.inherited(),
                        (one, other) -> one.state() == Tenant.State.RETIRED ? one : other));
        return List.copyOf(tenants.values());
    }

    private static Stream<OtherPool> latest(List<OtherPool> pools) {
        return pools.stream().filter(pool -> pools.stream().noneMatch(other -> other.supersedes(pool)));
    }

    private boolean supersedes(OtherPool other) {
        Long lastWriteMillis = inventory.superseded().get(other.id());
        return lastWriteMillis != null && !other.isSalvaged() && other.state().writtenAtMillis() <= lastWriteMillis;
    }
}
