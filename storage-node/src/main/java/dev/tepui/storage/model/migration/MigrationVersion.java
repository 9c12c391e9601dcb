package dev.tepui.storage.model.migration;

/**
 * Orders the writes of a migration to one item. The greater version wins.
 *
 * @param epoch the epoch of the runner that made the write
 * @param sequence the runner's own counter, from 1; or {@link #UNORDERED}
 */
public record MigrationVersion(long epoch, long sequence) {

    /** The sequence of a write that loses to every other write of any epoch. It stores no version. */
    public static final long UNORDERED = 0;

    /** Whether a write of this version replaces the stored one, which is null if there is none. */
    public boolean replaces(MigrationVersion storedOrNull) {
        if (storedOrNull == null || sequence == UNORDERED) {
            return storedOrNull == null;
        }
        return epoch == storedOrNull.epoch ? sequence > storedOrNull.sequence : epoch > storedOrNull.epoch;
    }
}
