package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.feature.backup.file.ArchiveFile.Changes;
import dev.tepui.storage.feature.backup.file.ArchiveFile.Copy;
import dev.tepui.storage.feature.backup.file.ArchiveFile.Items;
import dev.tepui.storage.model.changelog.Position;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A listing of the files that one group has written to an archive. Immutable.
 *
 * @param copies the complete full copies, ordered by start position
 * @param items the item files of complete and incomplete copies
 * @param changes the change files, ordered by position
 */
public record GroupFiles(List<Copy> copies, List<Items> items, List<Changes> changes) {
    private static final Comparator<Copy> BY_BEGINNING =
            Comparator.comparing(Copy::from).thenComparing(Copy::firstMillis).thenComparing(Copy::attempt);
    private static final Comparator<Changes> BY_POSITION =
            Comparator.comparing(Changes::after).thenComparing(Changes::upTo);

    /** An incomplete copy counts as abandoned once this many complete copies have started after it. */
    private static final int LATER_COPIES = 2;

    /** Sorts the copies and the change files. */
    public GroupFiles {
        copies = copies.stream().sorted(BY_BEGINNING).toList();
        items = List.copyOf(items);
        changes = changes.stream().sorted(BY_POSITION).toList();
    }

    /**
     * Returns the newest full copy that is usable for a recovery point, or null if there is none.
     *
     * @param before only copies that started before this position qualify, because later ones lack the items that the
     *     group split off there
     */
    Copy copyFor(long atMillis, Position before) {
        return copies.stream()
                .filter(copy -> copy.firstMillis() <= atMillis && before.isAfter(copy.from()))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /**
     * Returns the files that can be deleted, in the required order: a remaining file never depends on a deleted one.
     *
     * @param first the earliest copy that may still be needed; null if all may be needed
     */
    List<ArchiveFile> obsolete(Copy first) {
        List<Copy> gone = first == null ? List.of() : copies.subList(0, copies.indexOf(first));
        return Stream.of(
                        gone.stream(),
                        items.stream().filter(some -> isObsolete(some, gone)),
                        changes.stream().filter(some -> first != null && isObsolete(some, first)))
                .<ArchiveFile>flatMap(files -> files)
                .toList();
    }

    /** A file without changes may only record that the group was idle until a later recovery point. */
    private static boolean isObsolete(Changes some, Copy first) {
        boolean marksIdleTime = some.after().equals(some.upTo()) && some.lastMillis() >= first.firstMillis();
        return !some.upTo().isAfter(first.from()) && !marksIdleTime;
    }

    private boolean isObsolete(Items some, List<Copy> gone) {
        return gone.stream().anyMatch(some::areOf)
                || copies.stream().noneMatch(some::areOf)
                        && copies.stream()
                                        .filter(copy -> copy.from().isAfter(some.from()))
                                        .count()
                                >= LATER_COPIES;
    }
}
