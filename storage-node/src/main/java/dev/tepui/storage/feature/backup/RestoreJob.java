package dev.tepui.storage.feature.backup;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.load.TableLoader;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.backup.file.ArchiveCursor;
import dev.tepui.storage.feature.backup.file.ArchiveReader;
import dev.tepui.storage.feature.backup.file.ArchivedItem;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.function.Supplier;

/** Restores a table's items from an archive into a new table, with one part per source group. */
public final class RestoreJob implements JobWork {
    private final Groups groups;
    private final BackgroundRunner runner;
    private final Supplier<Catalogue> catalogue;
    private final ObjectStores stores;
    private final ScratchSpace.Factory scratch;

    public RestoreJob(
            Groups groups,
            BackgroundRunner runner,
            Supplier<Catalogue> catalogue,
            ObjectStores stores,
            ScratchSpace.Factory scratch) {
        this.groups = groups;
        this.runner = runner;
        this.catalogue = catalogue;
        this.stores = stores;
        this.scratch = scratch;
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        Job.Restore restore = (Job.Restore) job.work();
        Table table = catalogue.get().allTables().stream()
                .filter(one -> one.number() == restore.table())
                .findFirst()
                .orElseThrow(() -> new JobFailedException("TableNotFound", "The table has been deleted.", null));
        KeyCodec keys = KeyCodec.of(table);
        boolean keepsHashes = restore.hashSeed() == table.hashSeed();
        GroupLayout source = restore.archive().layout();
        long items = 0;
        long bytes = 0;
        ArchiveReader reader = new ArchiveReader(store(), scratch);
        try (TableLoader loader = keepsHashes && catalogue.get().supports(PoolFeature.SORTED_LOADS)
                        ? TableLoader.ofSorted(groups, runner, table, source.firstHash(part), source.lastHash(part))
                        : TableLoader.ofSome(groups, runner, table);
                ArchiveCursor<ArchivedItem> reading = reader.items(restore.archive(), part, restore.atMillis())) {
            for (ArchivedItem item = reading.next(); item != null; item = reading.next()) {
                KeyCodec.Key key = KeyCodec.Key.at(item.position());
                loader.add(keepsHashes ? key : keys.place(key.bytes()), item.item());
                items++;
                bytes += ItemCodec.sizeBytes(item.item().array());
            }
            loader.finish();
        }
        return new Job.Counts(items, items, bytes, 0);
    }

    private ObjectStore store() {
        ObjectStore store = stores.ofPool();
        if (store == null) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.NO_SUCH_BUCKET,
                    "This pool has no object store: set spec.objectStore of its StoragePool",
                    null);
        }
        return store;
    }
}
