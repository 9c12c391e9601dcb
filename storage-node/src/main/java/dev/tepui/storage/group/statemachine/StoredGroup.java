package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateExport;
import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.statemachine.state.AppliedPosition;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Exports, replaces and deletes the whole state of one group in a store that it shares with other groups.
 *
 * <p>A Raft snapshot is imported in three crash-safe steps:
 *
 * <ol>
 *   <li>a marker is written and flushed. From then on the replica counts as empty (its applied index is 0 after a
 *       restart), so that the engine imports again;
 *   <li>the group's ranges are deleted and the files are imported. Each is durable at once, so only some may survive a
 *       crash;
 *   <li>the position is written and the marker removed in one batch, which is then flushed.
 * </ol>
 *
 * @param shard see {@link Shard#of}
 */
public record StoredGroup(Store store, Shard shard) {
    StateExport export() {
        Store.Snapshot view = store.snapshot();
        try {
            Position position = AppliedPosition.of(view, shard.group());
            HashOwnership ownership = HashOwnership.of(view, shard);
            Map<String, ExportedFile> files = store.exportRanges(view, completeRanges(view));
            boolean isFirst = ownership.equals(new HashOwnership(shard));
            SnapshotManifest manifest = new SnapshotManifest(
                    shard.group(), position, List.copyOf(files.keySet()), isFirst ? null : ownership);
            files.put(SnapshotManifest.FILE, manifest::writeTo);
            return new StateExport(position, files, view::close);
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    private List<Store.Range> completeRanges(Store.Snapshot view) {
        if (ImportMarker.of(view, shard) != null) {
            throw new OperationalException("group " + shard.group() + " has no complete state");
        }
        return GroupRanges.of(HashOwnership.of(view, shard).shard(), view);
    }

    /** Checks that a snapshot may be imported, and returns the hashes whose items it replaces. */
    Shard replacedBy(SnapshotManifest manifest, Shard owned) {
        HashOwnership imported = manifest.ownership() == null ? new HashOwnership(shard) : manifest.ownership();
        ColocatedGroups.checkDisjoint(store, imported, manifest.position().index());
        return union(presentHashes(owned), imported.shard());
    }

    void importFrom(Path directory, SnapshotManifest manifest, Shard replaced) {
        WriteBatch begin = new WriteBatch();
        ImportMarker.save(begin, replaced, shard);
        store.write(begin);
        store.flush();

        // Files above a range tombstone cannot enter the last level, and compactions would rewrite them in each.
        List<Store.Range> occupied = GroupRanges.of(replaced, store).stream()
                .filter(this::mayHaveEntries)
                .toList();
        store.dropFiles(occupied);
        store.write(deletion(occupied));
        store.importFiles(directory, manifest.files());

        WriteBatch end = new WriteBatch();
        end.put(Family.META, StoreLayout.applied(shard.group()), AppliedPosition.encode(manifest.position()));
        end.delete(Family.META, StoreLayout.importing(shard.group()));
        store.write(end);
        store.flush();
    }

    private boolean mayHaveEntries(Store.Range range) {
        try (Cursor entries = store.scan(range.family(), range.from(), range.to(), true)) {
            return entries.next();
        } catch (StoreException unreadable) {
            return true;
        }
    }

    /** Durable on return. */
    void remove(Shard owned) {
        List<Store.Range> ranges = GroupRanges.of(presentHashes(owned), store);
        if (ImportMarker.of(store, shard) != null) {
            // The replacement may need the space. This precedes the tombstones, which must not be dropped with a file.
            store.dropFiles(ranges);
        }
        WriteBatch batch = deletion(ranges);
        batch.delete(Family.META, StoreLayout.applied(shard.group()));
        batch.delete(Family.META, StoreLayout.importing(shard.group()));
        batch.delete(Family.META, StoreLayout.bootstrap(shard.group()));
        store.write(batch);
        store.flush();
    }

    /** Marks the state of a closed replica as incomplete, so that it is never used again. Reads none of its items. */
    public void abandon() {
        if (AppliedPosition.of(store, shard.group()).index() > 0) {
            WriteBatch batch = new WriteBatch();
            ImportMarker.save(
                    batch, presentHashes(HashOwnership.of(store, shard).shard()), shard);
            store.write(batch);
            store.flush();
        }
    }

    /** Reads the whole state, which checks all checksums, and returns its log index. */
    public long readAll(Pacer pacer) {
        try (Store.Snapshot view = store.snapshot()) {
            for (Store.Range range : completeRanges(view)) {
                try (Cursor cursor = view.scanOnce(range.family(), range.from(), range.to())) {
                    while (cursor.next()) {
                        pacer.paceBytes(cursor.value().length);
                    }
                }
            }
            return AppliedPosition.of(view, shard.group()).index();
        }
    }

    /** Estimates the disk space of the items with the given hashes. */
    long itemBytes(Shard owned) {
        return GroupRanges.of(owned, store).stream()
                .filter(range -> range.family() == Family.ITEMS)
                .mapToLong(store::approximateBytes)
                .sum();
    }

    /** Returns the hashes for which the store may hold items of this group; an empty range if there is no state. */
    private Shard presentHashes(Shard owned) {
        Shard importing = ImportMarker.of(store, shard);
        if (importing != null) {
            return importing;
        }
        return AppliedPosition.of(store, shard.group()).index() == 0 ? new Shard(shard.group(), 0, -1) : owned;
    }

    private static Shard union(Shard one, Shard other) {
        if (one.lastHash() < one.firstHash()) {
            return other;
        }
        return new Shard(
                one.group(), Math.min(one.firstHash(), other.firstHash()), Math.max(one.lastHash(), other.lastHash()));
    }

    private static WriteBatch deletion(List<Store.Range> ranges) {
        WriteBatch batch = new WriteBatch();
        for (Store.Range range : ranges) {
            batch.deleteRange(range.family(), range.from(), range.to());
        }
        return batch;
    }
}
