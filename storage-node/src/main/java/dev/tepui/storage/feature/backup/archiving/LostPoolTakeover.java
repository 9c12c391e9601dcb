package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.Batches;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the backups of lost pools that had the same place in the object store, and holds back the tables of this
 * pool's predecessors (see {@link Takeover}). Of each table with continuous backups it retains the recovery window, as
 * of a table that has been deleted.
 *
 * <p>The other pool's objects are only read, so taking over a pool that still runs does not harm it.
 */
final class LostPoolTakeover implements ArchiveTask {
    private static final Logger LOG = LoggerFactory.getLogger(LostPoolTakeover.class);

    /** Most runs only check whether a scan is due. The first scan delays the first table of every new pool. */
    private static final long PERIOD_MILLIS = 250;

    private static final long SCAN_MILLIS = 60_000;
    private static final long SCAN_WHILE_WAITING_MILLIS = 3_000;

    /** A pool that is not a predecessor is taken over after this long without a state. No table waits for that. */
    static final long SILENCE_MILLIS = 600_000;

    /** Maximum number of backups in one log entry. */
    private static final int BACKUPS_AT_ONCE = 100;

    private final ArchiveContext parts;
    private final Set<String> alive = new HashSet<>();

    /** Superseded pools that are no longer polled for late states. */
    private final Set<String> settled = new HashSet<>();

    private long scannedAtMillis = Long.MIN_VALUE;

    LostPoolTakeover(ArchiveContext parts) {
        this.parts = parts;
    }

    @Override
    public Schedule schedule() {
        return new Schedule("archive-lost-pools", PERIOD_MILLIS, ArchiveThreads.Lane.CATALOGUE);
    }

    @Override
    public void run() {
        Takeover takeover = Takeover.of(parts.catalogue().current().get());
        long pauseMillis = takeover.isTakenOver() ? SCAN_MILLIS : SCAN_WHILE_WAITING_MILLIS;
        long nowMillis = parts.catalogue().poolTime().millis().orElse(0);
        if (nowMillis == 0 || parts.scheduler().nowMillis() - pauseMillis < scannedAtMillis) {
            return;
        }
        try {
            scan(nowMillis);
            scannedAtMillis = parts.scheduler().nowMillis();
        } catch (ObjectStoreException failure) {
            record(latest -> latest.isTakenOver() ? latest : latest.failing(failure.getMessage()));
            throw failure;
        }
    }

    /**
     * Records the predecessors of a pool that gets its object store, or another one, after it has searched. Call it
     * before the pool's first state is written there.
     */
    static void notePredecessors(ArchiveContext parts) {
        PoolFiles own = parts.location().files();
        if (own.version() > 0) {
            return;
        }
        List<String> others = own.others().stream().map(PoolFiles::pool).toList();
        UnaryOperator<Takeover> change = latest -> latest.isTakenOver()
                ? latest.awaiting(others.stream()
                        .filter(other -> !latest.superseded().containsKey(other))
                        .toList())
                : latest;
        if (!others.isEmpty()) {
            parts.threads().await(parts.takeover().update(change));
        }
    }

    private void scan(long nowMillis) {
        notePredecessors(parts);
        List<PoolFiles> others = parts.location().files().others();
        List<String> takenOver =
                others.isEmpty() ? List.of() : ownState(nowMillis).takenOver();
        Takeover takeover = Takeover.of(parts.latest());
        Predicate<PoolFiles> isPredecessor = other -> takeover.isSearched()
                ? takeover.predecessors().contains(other.pool())
                : !takenOver.contains(other.pool());
        if (!takeover.isTakenOver()) {
            List<OtherPool> predecessors = others.stream()
                    .filter(isPredecessor)
                    .map(other -> readPredecessor(other, takeover))
                    .toList();
            recover(predecessors, takeover, nowMillis);
        }
        others.stream()
                .filter(isPredecessor.negate())
                .filter(other -> !takeover.superseded().containsKey(other.pool()))
                .map(OtherPool::salvage)
                .forEach(other -> takeOverIfLost(other, SILENCE_MILLIS, takeover, nowMillis));
        others.stream()
                .filter(other -> takeover.superseded().containsKey(other.pool()) && !settled.contains(other.pool()))
                .forEach(other ->
                        supersedeLateStates(other, takeover.superseded().get(other.pool()), nowMillis));
        // Stores the state of an upgraded pool, which would otherwise count as new whenever it has no tables.
        record(UnaryOperator.identity());
    }

    /** Fails for a predecessor whose newest state is damaged, until that is repaired or the pool is declared dead. */
    private static OtherPool readPredecessor(PoolFiles other, Takeover takeover) {
        if (takeover.declaredLost().contains(other.pool())) {
            return OtherPool.salvage(other);
        }
        try {
            return OtherPool.read(other);
        } catch (ObjectStoreException failure) {
            if (failure.kind() != ObjectStoreException.Kind.DAMAGED) {
                throw failure;
            }
            throw new ObjectStoreException(
                    failure.kind(),
                    failure.getMessage() + ". The newest recovery points of that pool's tables are unknown. Restore an"
                            + " intact version of the object. To choose among older recovery points instead, add "
                            + other.pool() + " to spec.objectStore.recovery.lostPools of the StoragePool",
                    failure);
        }
    }

    /**
     * Extends a takeover to the states that the pool wrote while it shut down, once it is silent. A pool that continued
     * for longer is not superseded: this pool may be a drill, whose tables must not replace those of production.
     */
    private void supersedeLateStates(PoolFiles other, long supersededMillis, long nowMillis) {
        PoolState state = other.intactState();
        long lastWriteMillis = state == null ? 0 : state.writtenAtMillis();
        long shutdownEndMillis = supersededMillis + SILENCE_MILLIS;
        if (lastWriteMillis > supersededMillis
                && lastWriteMillis < shutdownEndMillis
                && nowMillis - lastWriteMillis >= SILENCE_MILLIS) {
            record(latest -> latest.superseding(other.pool(), lastWriteMillis));
        }
        if (nowMillis - shutdownEndMillis >= SILENCE_MILLIS) {
            settled.add(other.pool());
        }
    }

    /** Holds the tables back first, so that a new leader finds the predecessors in the catalogue. */
    private void recover(List<OtherPool> predecessors, Takeover takeover, long nowMillis) {
        keepTenants(OtherPool.lostTenants(predecessors));
        List<String> ids = predecessors.stream().map(OtherPool::id).toList();
        List<TableLineage> tables = OtherPool.lostTables(predecessors);
        // A former leader must not hold tables back again that were restored or skipped under its successor.
        record(latest -> latest.isTakenOver() ? latest : latest.found(ids, tables));
        boolean areAllLost = true;
        for (OtherPool other : predecessors) {
            areAllLost &= takeover.superseded().containsKey(other.id())
                    || takeOverIfLost(other, other.heartbeatTimeoutMillis(), takeover, nowMillis);
        }
        if (areAllLost) {
            record(Takeover::takenOver);
        }
    }

    /** Must precede the end of the search, after which a namespace without an account gets a new one. */
    private void keepTenants(List<Tenant> lost) {
        Catalogue catalogue = parts.catalogue().current().get();
        List<Tenant> missing = lost.stream()
                .filter(tenant -> catalogue.tenants().find(tenant.account()).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            parts.threads().await(parts.groups().write(Replica.CATALOGUE, new Command.KeepTenants(missing)));
        }
    }

    /** Returns whether the pool's backups are in the catalogue now. */
    private boolean takeOverIfLost(OtherPool other, long silenceMillis, Takeover takeover, long nowMillis) {
        long lastWriteMillis = other.state().writtenAtMillis();
        PoolState own = ownState(nowMillis);
        if (!own.takenOver().contains(other.id())) {
            if (nowMillis - lastWriteMillis < silenceMillis
                    && !takeover.declaredLost().contains(other.id())) {
                if (alive.add(other.id())) {
                    LOG.info(
                            "another pool writes to the same object store location; its backups will be taken over when"
                                    + " it stops pool={} silenceSeconds={}",
                            other.id(),
                            silenceMillis / 1_000);
                }
                return false;
            }
            int backups = keepBackups(other, nowMillis);
            // Written last, so that an interrupted takeover is retried. Keeping a backup twice has no effect.
            List<String> takenOver = Stream.concat(own.takenOver().stream(), Stream.of(other.id()))
                    .toList();
            PoolStateWriter.write(parts, new PoolState(own.writtenAtMillis(), own.tables(), takenOver));
            LOG.warn("took over the backups of a lost pool pool={} backups={}", other.id(), backups);
        }
        record(latest -> latest.superseding(other.id(), lastWriteMillis));
        return true;
    }

    private int keepBackups(OtherPool other, long nowMillis) {
        PoolFiles own = parts.location().files();
        // A table has one SYSTEM backup. A copy from an earlier takeover, as by a drill, must not displace a newer one.
        Set<String> third = own.others().stream()
                .map(PoolFiles::pool)
                .filter(pool -> !pool.equals(other.id()))
                .collect(Collectors.toSet());
        Stream<Backup> described = OtherPool.backups(other.files()).stream()
                .filter(backup -> !backup.archive().pool().equals(own.pool()))
                .filter(backup -> backup.type() != Backup.Type.SYSTEM
                        || !third.contains(backup.archive().pool()))
                .filter(backup -> !backup.hasExpired(nowMillis))
                // The owner is a resource in another cluster, so it does not apply here.
                .map(Backup::withoutOwner);
        Stream<Backup> continuous = other.state().tables().stream()
                .map(table -> table.toBackup(other.files().store(), nowMillis));
        List<Backup> backups = Stream.concat(described, continuous).toList();
        for (List<Backup> some : Batches.of(backups, BACKUPS_AT_ONCE)) {
            parts.threads().await(parts.groups().write(Replica.CATALOGUE, new Command.KeepBackups(some)));
        }
        return backups.size();
    }

    private PoolState ownState(long nowMillis) {
        PoolState known = parts.location().files().intactState();
        return known == null ? new PoolState(nowMillis, List.of(), List.of()) : known;
    }

    private void record(UnaryOperator<Takeover> change) {
        parts.threads().await(parts.takeover().update(change));
    }
}
