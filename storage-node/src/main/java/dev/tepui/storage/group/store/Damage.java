package dev.tepui.storage.group.store;

import java.io.FileNotFoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * Data on this member's volume that cannot be read or trusted.
 *
 * @param file the damaged file; null for a replica that differs from the others
 * @param range the keys that a repair discards; null if they are unknown or not in the store
 * @param unreadable the part of that range that cannot be read
 * @param cause what the latest read has shown; not stored
 */
public record Damage(Extent extent, Finder finder, Path file, Store.Range range, Store.Range unreadable, Cause cause) {
    /** What a failed read shows. */
    public enum Cause {
        /** The content is wrong or missing. */
        CORRUPTION,
        /** The volume has not returned the content, which may be intact. */
        READ_ERROR;

        /** The operating system's text for EIO. */
        public static final String READ_ERROR_TEXT = "Input/output error";

        /**
         * Returns what the failure to read a file shows.
         *
         * @throws StoreException if it is not about the file, such as an interrupt or a lack of descriptors
         */
        public static Cause of(Path file, Exception failure) {
            if (String.valueOf(failure.getMessage()).contains(READ_ERROR_TEXT)) {
                return READ_ERROR;
            }
            if (failure instanceof FileSystemException && !(failure instanceof NoSuchFileException)
                    || failure instanceof FileNotFoundException
                    || failure instanceof ClosedChannelException) {
                throw new StoreException("cannot read " + file + ": " + FailureText.of(failure), failure);
            }
            return CORRUPTION;
        }
    }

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

    /** A corruption. */
    public Damage(Extent extent, Finder finder, Path file, Store.Range range, Store.Range unreadable) {
        this(extent, finder, file, range, unreadable, Cause.CORRUPTION);
    }

    public Damage withExtent(Extent other) {
        return new Damage(other, finder, file, range, unreadable, cause);
    }

    public Damage withCause(Cause other) {
        return new Damage(extent, finder, file, range, unreadable, other);
    }

    public Damage withUnreadable(Store.Range other) {
        return new Damage(extent, finder, file, range, other, cause);
    }

    public boolean isReadError() {
        return cause == Cause.READ_ERROR;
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
