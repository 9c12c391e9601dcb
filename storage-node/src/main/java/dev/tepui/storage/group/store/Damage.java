package dev.tepui.storage.group.store;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * Data on this member's volume that cannot be read or trusted.
 *
 * @param file the damaged file; null for a replica that differs from the others
 * @param range the keys that a repair discards; null if they are unknown or not in the store
 * @param unreadable the part of that range that cannot be read
 */
public record Damage(Extent extent, Finder finder, Path file, Store.Range range, Store.Range unreadable) {

    /** What a repair has to replace. */
    public enum Extent {
        /** Nothing further: the file has been rewritten, or is being received again. */
        FILE,
        /** The state of the groups that have keys in the range. */
        RECORDS,
        /** The same, and the table file must be deleted. */
        TABLE_FILE,
        /** The whole store. */
        STORE,
        /** The Raft log. */
        LOG,
        /** The whole data directory. */
        DIRECTORY
    }

    /** The activity that has found the damage. */
    public enum Finder {
        REQUEST,
        COMPACTION,
        STARTUP,
        SCRUB,
        SNAPSHOT,
        REPLICATION,
        COMPARISON;

        /** The name in logs and in the status. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Damage without a range. */
    public Damage(Extent extent, Finder finder, Path file) {
        this(extent, finder, file, null, null);
    }

    public Damage withExtent(Extent other) {
        return new Damage(other, finder, file, range, unreadable);
    }

    /** Whether both describe the same fault. */
    public boolean isSameAs(Damage other) {
        return file == null
                ? other.file == null && Arrays.equals(range.from(), other.range.from())
                : file.equals(other.file) && (extent == Extent.FILE) == (other.extent == Extent.FILE);
    }

    /** Whether the state of replicas is affected. */
    public boolean isInStore() {
        return extent == Extent.RECORDS || extent == Extent.TABLE_FILE || extent == Extent.STORE;
    }
}
