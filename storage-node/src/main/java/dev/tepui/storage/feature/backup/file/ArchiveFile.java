package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.changelog.Position;

/**
 * One object in a group's part of an archive. All of its metadata is in its name (see {@link FileNames}), so a listing
 * is enough to know the archive's contents.
 */
public sealed interface ArchiveFile {
    /**
     * The manifest that marks a full copy as complete. A copy without one does not exist.
     *
     * @param from the copy plus the changes after this position gives the items at a point in time
     * @param attempt distinguishes copies that start at the same position
     * @param firstMillis the first recovery point for which the copy may be used, in epoch milliseconds
     */
    record Copy(Position from, String attempt, long firstMillis) implements ArchiveFile {}

    /**
     * One chunk of the items of a full copy.
     *
     * @param from the copy's position
     * @param attempt the copy's attempt
     * @param number zero-based, in hash and key order
     */
    record Items(Position from, String attempt, int number) implements ArchiveFile {
        /** Whether this chunk belongs to the given copy. */
        boolean areOf(Copy copy) {
            return from.equals(copy.from) && attempt.equals(copy.attempt);
        }
    }

    /**
     * All changes in the range from {@code after} (exclusive) to {@code upTo} (inclusive).
     *
     * @param lastMillis all changes before this time are in this object or in earlier ones; 0 if unknown
     */
    record Changes(Position after, Position upTo, long lastMillis) implements ArchiveFile {}
}
