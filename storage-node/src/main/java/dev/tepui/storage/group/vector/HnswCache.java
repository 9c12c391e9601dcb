package dev.tepui.storage.group.vector;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.table.IndexSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's HNSW indexes on disk, so that they need not be rebuilt after a restart. Links are immutable, so each
 * HNSW index is written once. The files are only a cache: their nodes are matched with the vectors that the member has
 * loaded from the store, and an unusable file is deleted.
 *
 * <p>Thread-safe; methods block. Only one file at a time is in memory.
 */
public final class HnswCache {
    private static final Logger LOG = LoggerFactory.getLogger(HnswCache.class);

    private final HnswFiles files;
    private final BooleanSupplier maySave;

    /** The files in the directory, except those that could not be restored. */
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** The files that could not be restored and await deletion. */
    private final Set<String> unusable = new HashSet<>();

    /**
     * Lists the existing files.
     *
     * @param maySave whether files may be created now; checked before each file
     */
    public HnswCache(HnswFiles files, BooleanSupplier maySave) {
        this.files = files;
        this.maySave = maySave;
        try {
            names.addAll(files.list());
        } catch (IOException e) {
            LOG.warn("cannot list the saved HNSW indexes; rebuilding them reason={}", FailureText.of(e));
        }
    }

    /** The start of a group's range identifies the group, because a split changes only the end. */
    private static String owner(int index, KeyCodec.Range places) {
        return index + "-" + places.from() + "-";
    }

    private List<String> namesOf(int index, KeyCodec.Range places) {
        String owner = owner(index, places);
        // The catalogue's range is empty, and may start where that of a data group does.
        return places.from().compareTo(places.to()) >= 0
                ? List.of()
                : names.stream().filter(name -> files.belongsTo(name, owner)).toList();
    }

    /** Whether a group has files that {@link #restore} has yet to read. A build would duplicate them. Never blocks. */
    public boolean isRestorePending(GroupVectors group) {
        return group.residentIndexes().stream()
                .anyMatch(index -> !index.restored
                        && !namesOf(index.number, index.places()).isEmpty());
    }

    /**
     * Restores the HNSW indexes of the vector indexes that a group has loaded since the last call. Call it only after
     * the replica has caught up, because a file is discarded if too many of its vectors are missing.
     */
    public void restore(GroupVectors group) {
        for (ResidentIndex index : group.residentIndexes()) {
            if (index.isLoaded() && !index.restored) {
                restore(index);
            }
        }
    }

    private synchronized void restore(ResidentIndex index) {
        List<String> saved = namesOf(index.number, index.places());
        if (!saved.isEmpty()) {
            RowFingerprints candidates = new RowFingerprints(index.rows, index.rows.linkable());
            for (String name : saved) {
                // If the vectors were unloaded meanwhile, the file may still match after the next load.
                if (!tryRestore(index, name, candidates) && index.isLoaded()) {
                    names.remove(name);
                    unusable.add(name);
                }
            }
            LOG.info("restored HNSW indexes index={} files={} vectors={}", index, saved.size(), index.rows.linked());
        }
        index.restored = true;
    }

    private boolean tryRestore(ResidentIndex index, String name, RowFingerprints candidates) {
        try {
            HnswIndex graph = index.graphs.restore(SavedHnswIndex.decode(files.read(name, index.number)), candidates);
            if (graph == null) {
                LOG.info("discarding a saved HNSW index that is stale or does not fit in memory file={}", name);
                return false;
            }
            graph.file = name;
            return true;
        } catch (IOException | EncodingException | StoreException e) {
            LOG.warn("discarding an unreadable HNSW index; it will be rebuilt file={} reason={}", name, e.getMessage());
            return false;
        }
    }

    /**
     * Deletes the files that are no longer needed, and saves the HNSW indexes that have no file.
     *
     * @param groups all local groups
     * @param schemas all vector indexes
     * @throws UncheckedIOException if the disk fails; the next call retries
     */
    public synchronized void save(Collection<GroupVectors> groups, List<IndexSchema> schemas) {
        try {
            deleteObsolete(groups, schemas);
            for (GroupVectors group : groups) {
                for (ResidentIndex index : group.residentIndexes()) {
                    save(index);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot update the saved HNSW indexes: " + FailureText.of(e), e);
        }
    }

    private void save(ResidentIndex index) throws IOException {
        for (HnswIndex graph : index.rows.graphs()) {
            boolean isSaved = graph.file != null && names.contains(graph.file);
            if (index.restored && !isSaved && maySave.getAsBoolean()) {
                byte[] content = graph.toSaved().encode();
                // Otherwise the fingerprints are incomplete.
                if (index.isLoaded()) {
                    graph.file = files.write(owner(index.number, index.places()), index.number, content);
                    names.add(graph.file);
                }
            }
        }
    }

    private void deleteObsolete(Collection<GroupVectors> groups, List<IndexSchema> schemas) throws IOException {
        Set<String> obsolete = new HashSet<>(names);
        obsolete.addAll(unusable);
        for (GroupVectors group : groups) {
            schemas.forEach(schema -> needed(group, schema.number()).forEach(obsolete::remove));
        }
        for (String name : obsolete) {
            files.delete(name);
            names.remove(name);
            unusable.remove(name);
        }
    }

    /** A vector index that is not in memory keeps all its files, because it may be loaded again. */
    private List<String> needed(GroupVectors group, int number) {
        ResidentIndex index = group.residentIndex(number);
        if (index != null && index.restored) {
            List<String> inUse =
                    index.rows.graphs().stream().map(graph -> graph.file).toList();
            if (index.isLoaded()) {
                return inUse;
            }
        }
        return namesOf(number, group.places());
    }
}
