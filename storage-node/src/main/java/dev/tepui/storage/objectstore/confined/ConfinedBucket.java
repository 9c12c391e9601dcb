package dev.tepui.storage.objectstore.confined;

import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A bucket that denies names outside the allowed locations or inside a backup prefix. A listing that reaches a backup
 * prefix from above is denied too, instead of leaving objects out silently.
 */
final class ConfinedBucket implements ObjectStore {
    private final String bucket;
    private final ObjectStore store;
    private final StoreLocation ownBackups;
    private final List<StoreLocation> allowed;
    private final Map<String, Boolean> isBackupPrefix = new ConcurrentHashMap<>();
    /** Prefixes whose complete listing showed no backups, so that reading their objects needs no further probes. */
    private final Set<String> listed = ConcurrentHashMap.newKeySet();

    ConfinedBucket(String bucket, ObjectStore store, StoreLocation ownBackups, List<StoreLocation> allowed) {
        this.bucket = bucket;
        this.store = store;
        this.ownBackups = ownBackups;
        this.allowed = allowed;
    }

    @Override
    public void put(String name, byte[] content) {
        check(name);
        store.put(name, content);
    }

    @Override
    public InputStream get(String name) {
        check(name);
        return store.get(name);
    }

    @Override
    public void delete(String name) {
        check(name);
        store.delete(name);
    }

    @Override
    public void list(String prefix, Predicate<Entry> visitor) {
        check(prefix);
        boolean[] isComplete = {true};
        store.list(prefix, entry -> {
            checkOwnBackups(entry.name());
            BackupPrefixes.suggestedBy(entry.name()).ifPresent(this::checkFolder);
            isComplete[0] = visitor.test(entry);
            return isComplete[0];
        });
        if (isComplete[0]) {
            listed.add(prefix);
        }
    }

    private void check(String name) {
        if (allowed.stream().noneMatch(location -> location.contains(bucket, name))) {
            throw denied(
                    name, "is outside spec.objectStore.allowedLocations of the StoragePool; use one of " + allowed);
        }
        if (Arrays.asList(segments(name)).contains("..")) {
            throw denied(name, "has the path segment '..'; choose another prefix");
        }
        checkOwnBackups(name);
        String folder = folderOf(name);
        if (name.startsWith(folder) && listed.stream().anyMatch(name::startsWith)) {
            return;
        }
        checkFolder("");
        for (int slash = folder.indexOf('/'); slash >= 0; slash = folder.indexOf('/', slash + 1)) {
            checkFolder(folder.substring(0, slash + 1));
        }
    }

    /** Ignores case, as some volumes do. */
    private void checkOwnBackups(String name) {
        if (bucket.equalsIgnoreCase(ownBackups.bucket())
                && folderOf(name)
                        .toLowerCase(Locale.ROOT)
                        .startsWith(ownBackups.prefix().toLowerCase(Locale.ROOT))) {
            throw reserved(ownBackups.prefix());
        }
    }

    private void checkFolder(String folder) {
        if (isBackupPrefix.computeIfAbsent(folder, unknown -> BackupPrefixes.isBackupPrefix(store, folder))) {
            throw reserved(folder);
        }
    }

    /**
     * The folder of a name as a store or proxy that normalizes paths would see it: without empty and {@code .}
     * segments. Empty, or ends with a slash.
     */
    private static String folderOf(String name) {
        String[] segments = segments(name);
        return Arrays.stream(segments, 0, segments.length - 1)
                .filter(segment -> !segment.isEmpty() && !segment.equals("."))
                .map(segment -> segment + "/")
                .collect(Collectors.joining());
    }

    private static String[] segments(String name) {
        return name.replace('\\', '/').split("/", -1);
    }

    private ObjectStoreException reserved(String prefix) {
        return denied(
                prefix,
                "holds the backups of a pool, which imports and exports cannot use;"
                        + " choose a prefix that is neither inside nor above it");
    }

    private ObjectStoreException denied(String name, String reason) {
        return new ObjectStoreException(ObjectStoreException.Kind.DENIED, bucket + "/" + name + " " + reason, null);
    }
}
