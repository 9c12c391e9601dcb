package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines which groups' archive files are needed to reconstruct a group's items at a point in time. A group created
 * by a split has no usable full copy for times before or shortly after the split. Its items are then its parent's items
 * at the split plus its own later changes, and the same applies recursively to the parent. Lists each group's files
 * once. Not thread-safe.
 */
final class GroupLineage {
    /** A position after everything that a group has written. */
    static final Position END = new Position(Long.MAX_VALUE, Integer.MAX_VALUE);

    /**
     * One group's files and the range of them to replay.
     *
     * @param group the group number
     * @param copy the full copy to start from; null if another group's changes precede this stage
     * @param after the start of the range, exclusive
     * @param upTo the end of the range, inclusive
     */
    record Stage(int group, GroupFiles files, ArchiveFile.Copy copy, Position after, Position upTo) {}

    private final ObjectStore store;
    private final Archive archive;
    private final Map<Integer, GroupFiles> listed = new HashMap<>();

    GroupLineage(ObjectStore store, Archive archive) {
        this.store = store;
        this.archive = archive;
    }

    /**
     * Returns the stages in chronological order, starting with the one that has a full copy. Empty if no copy is
     * usable.
     */
    List<Stage> of(int group, long atMillis) {
        if (archive.hasUndoLog()) {
            // No group splits during a backup. The changes are certain to be complete only for the copy that ended
            // first.
            GroupFiles own = files(group);
            return own.copies().stream()
                    .min(Comparator.comparingLong(ArchiveFile.Copy::firstMillis))
                    .map(copy -> new Stage(group, own, copy, Position.START, END))
                    .stream()
                    .toList();
        }
        Deque<Stage> stages = new ArrayDeque<>();
        Position upTo = END;
        int at = group;
        while (true) {
            GroupFiles files = files(at);
            ArchiveFile.Copy copy = files.copyFor(atMillis, upTo);
            Optional<GroupLayout.Split> origin = archive.layout().origin(at);
            if (copy == null && origin.isEmpty()) {
                return List.of();
            }
            Position after = copy == null ? Position.endOf(origin.get().index()) : copy.from();
            stages.addFirst(new Stage(at, files, copy, after, upTo));
            if (copy != null) {
                return List.copyOf(stages);
            }
            upTo = after;
            at = origin.get().parent();
        }
    }

    /**
     * Returns the group's earliest full copy that it or a descendant needs for recovery points from
     * {@code earliestMillis} on. Returns null if all files may be needed.
     */
    ArchiveFile.Copy firstNeeded(int group, long earliestMillis) {
        List<ArchiveFile.Copy> copies = files(group).copies();
        int first = copies.size();
        for (int one = group; one < archive.layout().count(); one++) {
            if (archive.layout().ancestry(one).contains(group)) {
                List<Stage> stages = of(one, earliestMillis);
                Stage here = stages.stream()
                        .filter(stage -> stage.group() == group)
                        .findFirst()
                        .orElse(null);
                if (stages.isEmpty() || here != null && here.copy() == null) {
                    return null;
                }
                first = here == null ? first : Math.min(first, copies.indexOf(here.copy()));
            }
        }
        return copies.get(first);
    }

    /** Returns the group's directory in the archive. */
    GroupDirectory directory(int group) {
        return new GroupDirectory(store, archive, group);
    }

    GroupFiles files(int group) {
        return listed.computeIfAbsent(group, one -> directory(one).list());
    }
}
