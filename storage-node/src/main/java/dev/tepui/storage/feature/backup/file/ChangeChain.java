package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.changelog.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The unbroken sequence of change files that leads from a full copy towards a recovery point. Pure: it is computed from
 * listings.
 *
 * @param links the files to replay, in order
 * @param completeMillis the links hold every change before this recovery point, epoch milliseconds; they may hold more
 * @param missing the changes that the recovery point needs and the store lacks; null if the chain is complete
 */
record ChangeChain(List<Link> links, long completeMillis, Missing missing) {
    /** A file to replay. Its changes after {@code after} are not in earlier links. */
    record Link(GroupLineage.Stage stage, ArchiveFile.Changes file, Position after) {}

    /** A missing range of a group's changes, from {@code after} (exclusive) to {@code upTo} (inclusive). */
    record Missing(int group, Position after, Position upTo) {}

    /** The recovery point that needs all of a group's changes, as a rollback with an undo log does. */
    static final long ALL = Long.MAX_VALUE;

    /**
     * Follows the files until one of them covers the recovery point, or until every group has reached its end.
     *
     * @param ends as in {@code Archive}. Idle groups write no files, so without the ends a chain that lacks its last
     *     files is indistinguishable from a complete one
     */
    static ChangeChain of(List<GroupLineage.Stage> stages, List<Position> ends, long atMillis) {
        List<Link> links = new ArrayList<>();
        long completeMillis = 0;
        for (GroupLineage.Stage stage : stages) {
            boolean hasEnd = stage.group() < ends.size();
            Position goal = hasEnd ? Collections.min(List.of(ends.get(stage.group()), stage.upTo())) : stage.upTo();
            Position done = stage.after();
            for (ArchiveFile.Changes file : stage.files().changes()) {
                if (!goal.isAfter(done)) {
                    break;
                }
                if (file.after().isAfter(done)) {
                    return new ChangeChain(links, completeMillis, new Missing(stage.group(), done, file.after()));
                }
                if (file.upTo().isAfter(done)) {
                    links.add(new Link(stage, file, done));
                    done = file.upTo();
                }
                // A file that extends to a split does not cover the changes of the new group.
                if (stage.upTo().isAfter(file.upTo())) {
                    completeMillis = Math.max(completeMillis, file.lastMillis());
                }
                if (completeMillis >= atMillis) {
                    return new ChangeChain(links, completeMillis, null);
                }
            }
            if (hasEnd && goal.isAfter(done)) {
                return new ChangeChain(links, completeMillis, new Missing(stage.group(), done, goal));
            }
        }
        return new ChangeChain(links, completeMillis, null);
    }
}
