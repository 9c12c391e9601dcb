package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads, writes, lists and deletes one group's files of an archive.
 *
 * @param path the common prefix of its object names
 */
record GroupDirectory(ObjectStore store, String path) {
    GroupDirectory(ObjectStore store, Archive archive, int group) {
        this(store, FileNames.directory(archive, group));
    }

    void write(ArchiveFile file, BinaryWriter content) {
        String name = path + FileNames.of(file);
        store.putOnce(name, FileCodec.encode(name, content));
    }

    BinaryReader read(ArchiveFile file) {
        String name = path + FileNames.of(file);
        if (Thread.currentThread().isInterrupted()) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE, "interrupted before accessing " + name, null);
        }
        try {
            return FileCodec.decode(name, store.read(name));
        } catch (ObjectStoreException e) {
            // The caller has already seen this object or another part of the same copy, so its absence is damage.
            throw e.kind() == ObjectStoreException.Kind.NO_SUCH_OBJECT ? damaged(file, "it is missing") : e;
        }
    }

    /** Returns false if the file is locked. */
    boolean tryDelete(ArchiveFile file) {
        return store.tryDelete(path + FileNames.of(file));
    }

    /** Lists the group's files. Objects with unrecognized names are skipped. */
    GroupFiles list() {
        List<ArchiveFile.Copy> copies = new ArrayList<>();
        List<ArchiveFile.Items> items = new ArrayList<>();
        List<ArchiveFile.Changes> changes = new ArrayList<>();
        store.list(path, entry -> {
            switch (FileNames.parse(entry.name().substring(path.length()))) {
                case ArchiveFile.Copy copy -> copies.add(copy);
                case ArchiveFile.Items some -> items.add(some);
                case ArchiveFile.Changes some -> changes.add(some);
                case null -> {}
            }
            return true;
        });
        return new GroupFiles(copies, items, changes);
    }

    /** Creates the exception for an unusable archive. */
    ObjectStoreException damaged(String why) {
        return new ObjectStoreException(ObjectStoreException.Kind.DAMAGED, "cannot use " + path + ": " + why, null);
    }

    /** Creates the exception for an unusable file. */
    ObjectStoreException damaged(ArchiveFile file, String why) {
        return new ObjectStoreException(
                ObjectStoreException.Kind.DAMAGED, "cannot use " + path + FileNames.of(file) + ": " + why, null);
    }
}
