package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.objectstore.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Lists and deletes the archives that a pool has written. Methods block, and throw {@code ObjectStoreException}. */
public record ArchiveFiles(ObjectStore store, String pool) {
    private static final int PATH_PARTS = 5;

    /** The maximum number of names held in memory, because an archive may have millions of objects. */
    private static final int AT_ONCE = 10_000;

    /** The paths of all archives; see {@code Archive.path}. Lists every object in them. */
    public Set<String> paths() {
        Set<String> paths = new TreeSet<>();
        store.list("pools/" + pool + "/tables/", entry -> {
            String[] parts = entry.name().split("/", PATH_PARTS + 1);
            if (parts.length > PATH_PARTS) {
                paths.add(String.join("/", List.of(parts).subList(0, PATH_PARTS)) + "/");
            }
            return true;
        });
        return paths;
    }

    /**
     * Deletes an archive, up to its first locked object, and returns whether all are deleted. Deletes the manifests of
     * its full copies first, so that a partly deleted copy never appears complete.
     */
    public boolean tryDelete(String path) {
        if (!path.startsWith("pools/" + pool + "/tables/") || path.split("/").length != PATH_PARTS) {
            throw new IllegalArgumentException("not an archive of this pool: " + path);
        }
        return tryDelete(path, name -> name.contains("/copies/")) && tryDelete(path, name -> true);
    }

    private boolean tryDelete(String path, Predicate<String> which) {
        List<String> names = new ArrayList<>();
        do {
            names.clear();
            store.list(path, entry -> {
                if (which.test(entry.name())) {
                    names.add(entry.name());
                }
                return names.size() < AT_ONCE;
            });
            if (!store.tryDeleteAll(names)) {
                return false;
            }
        } while (names.size() == AT_ONCE);
        return true;
    }
}
