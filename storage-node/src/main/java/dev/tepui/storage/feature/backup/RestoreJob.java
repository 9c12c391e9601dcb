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
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.KeyRules;
import java.util.function.Function;
import java.util.function.Supplier;

/** Restores a table's items from an archive into a new table, with one part per source group. */
public final class RestoreJob implements JobWork {
    /** Earlier releases measured items differently, so an item may be somewhat larger than today's limit. */
    private static final int ENCODED_MAX_BYTES = 4 * ItemSize.ITEM_MAX_BYTES;

    private final Groups groups;
    private final BackgroundRunner runner;
    private final Supplier<Catalogue> catalogue;
    private final ObjectStores stores;
    private final Function<RemoteArchive, ObjectStores> sources;
    private final ScratchSpace.Factory scratch;

    /** {@code sources} opens the archive of a clone's source. */
    public RestoreJob(
            Groups groups,
            BackgroundRunner runner,
            Supplier<Catalogue> catalogue,
            ObjectStores stores,
            Function<RemoteArchive, ObjectStores> sources,
            ScratchSpace.Factory scratch) {
        this.groups = groups;
        this.runner = runner;
        this.catalogue = catalogue;
        this.stores = stores;
        this.sources = sources;
        this.scratch = scratch;
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        Job.Restore restore = (Job.Restore) job.work();
        if (restore.remote() == null) {
            return load(restore, part, store());
        }
        try (ObjectStores source = sources.apply(restore.remote())) {
            return load(restore, part, source.ofPool());
        }
    }

    private Job.Counts load(Job.Restore restore, int part, ObjectStore store) throws InterruptedException {
        Table table = catalogue.get().allTables().stream()
                .filter(one -> one.number() == restore.table())
                .findFirst()
                .orElseThrow(() -> new JobFailedException("TableNotFound", "The table has been deleted.", null));
        KeyCodec keys = KeyCodec.of(table);
        boolean keepsHashes = restore.hashSeed() == table.hashSeed();
        GroupLayout source = restore.archive().layout();
        long items = 0;
        long bytes = 0;
        ArchiveReader reader = new ArchiveReader(store, scratch);
        try (TableLoader loader = keepsHashes && catalogue.get().supports(PoolFeature.SORTED_LOADS)
                        ? TableLoader.ofSorted(groups, runner, table, source.firstHash(part), source.lastHash(part))
                        : TableLoader.ofSome(groups, runner, table);
                ArchiveCursor<ArchivedItem> reading = reader.items(restore.archive(), part, restore.atMillis())) {
            for (ArchivedItem item = reading.next(); item != null; item = reading.next()) {
                KeyCodec.Key key = KeyCodec.Key.at(item.position());
                Bytes value = restore.remote() == null ? item.item() : validated(item, table, keys);
                loader.add(keepsHashes ? key : keys.place(key.bytes()), value);
                items++;
                bytes += ItemCodec.sizeBytes(value.array());
            }
            loader.finish();
        }
        return new Job.Counts(items, items, bytes, 0);
    }

    /** Another namespace controls the source of a clone, and a malformed item in a log could stop its group. */
    private static Bytes validated(ArchivedItem archived, Table table, KeyCodec keys) {
        try {
            Item item = ItemCodec.decode(archived.item().array());
            KeyRules.checkItem(table.definition(), item.attributes());
            byte[] encoded = ItemCodec.encode(item, ItemRules.SERVICE);
            if (encoded.length > ENCODED_MAX_BYTES
                    || !keys.encode(item.attributes()).position().equals(archived.position())) {
                throw new EncodingException("an item is too large or has the wrong key");
            }
            return new Bytes(encoded);
        } catch (ApiError | IllegalArgumentException invalid) {
            throw new JobFailedException(
                    Job.Failure.DAMAGED_ARCHIVE, "The source of the clone has sent an invalid item", null);
        }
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
