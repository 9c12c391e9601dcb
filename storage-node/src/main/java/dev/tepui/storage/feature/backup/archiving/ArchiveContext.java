package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.pool.control.catalogue.TakeoverUpdater;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The shared dependencies of the archiving tasks.
 *
 * @param groups all groups of the pool, usable even while disks are almost full
 * @param catalogue access to the catalogue and the pool's time
 * @param leads whether this node leads a group
 * @param location the location of the archives
 */
public record ArchiveContext(
        Groups groups,
        CatalogueAccess catalogue,
        IntPredicate leads,
        Scheduler scheduler,
        ArchiveThreads threads,
        Location location,
        ArchiveObserver observer,
        Pace pace) {
    /**
     * Access to the pool's catalogue and time.
     *
     * @param current this node's copy, which may be slightly stale
     * @param latest a copy with every change acknowledged before the call
     */
    public record CatalogueAccess(
            Supplier<Catalogue> current, Supplier<CompletionStage<Catalogue>> latest, PoolTime poolTime) {}

    /**
     * Controls how often changes and full copies are written.
     *
     * @param copyMillis the interval between copies of changes
     * @param changesMinBytes the volume of changes that a restore may have to read before a new full copy is made,
     *     however small the table is
     */
    public record Pace(long copyMillis, long changesMinBytes) {
        private static final long CHANGES_MIN_BYTES = 128 << 20;

        /** Uses the default threshold for full copies. */
        public Pace(long copyMillis) {
            this(copyMillis, CHANGES_MIN_BYTES);
        }
    }

    /**
     * The location of the archives.
     *
     * @param store null if no object store is configured
     * @param pool supplies the pool ID; empty until the pool is bootstrapped
     */
    public record Location(ObjectStore store, Supplier<Optional<String>> pool) {
        /** Returns this pool's metadata in the store. The pool must be bootstrapped. */
        PoolFiles files() {
            return new PoolFiles(store, pool.get().orElseThrow());
        }
    }

    /** Returns an archive of one of this pool's tables. The pool must be bootstrapped. */
    Archive archive(Table table, String name, GroupLayout layout) {
        return new Archive(location.files().pool(), table.id(), name, layout);
    }

    /** Returns the groups' hash ranges according to the given catalogue. */
    GroupLayout layout(Catalogue known) {
        return known.placement() == null ? groups.layout() : known.placement().layout();
    }

    /** Returns whether archiving can run: the pool is bootstrapped. */
    boolean isReady() {
        return location.pool().get().isPresent();
    }

    /** Changes what the catalogue records about predecessors. */
    TakeoverUpdater takeover() {
        return new TakeoverUpdater(groups, catalogue.latest());
    }

    /** Returns the catalogue with every change acknowledged before the call. Blocks. */
    Catalogue latest() {
        return threads.await(catalogue.latest().get());
    }
}
