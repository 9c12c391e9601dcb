package dev.tepui.storage.feature.backup.archiving;

/**
 * Detects that this pool is an older copy of the pool that wrote to the object store. Volumes that were restored from a
 * snapshot or cloned for another cluster hold a pool that does not know its latest backups. It would delete them as
 * unused, and mix its changes with others under the same names.
 *
 * <p>The pool records its catalogue version in the store, a new one every minute. A pool whose catalogue is behind that
 * version is an older copy.
 */
final class StalePoolGuard {
    private static final String REJECTION = "The object store has a newer state of this pool, so the pool's volumes are"
            + " older copies. The pool does not write or delete any objects. Restore from the backups that the pool"
            + " has, then set another prefix in spec.objectStore.";

    private final ArchiveContext parts;

    StalePoolGuard(ArchiveContext parts) {
        this.parts = parts;
    }

    /**
     * Returns why the pool must not write to or delete from the store, for an administrator; null if it may. Blocks.
     */
    String rejection() {
        long noted = parts.location().files().version();
        return noted <= parts.latest().version() ? null : REJECTION;
    }
}
