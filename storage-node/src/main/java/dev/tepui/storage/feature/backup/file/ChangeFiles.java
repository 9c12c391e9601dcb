package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.objectstore.ObjectStore;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds and reads the files that lead to a group's items in a period. Some may belong to an ancestor group (see
 * {@link GroupLineage}) and hold items of other groups, which are left out. Not thread-safe.
 */
final class ChangeFiles {
    /** Far more than the clocks of members differ. */
    private static final long CLOCK_MARGIN_MILLIS = 60_000;

    private final GroupLineage lineage;
    private final Archive archive;
    private final KeyCodec.Range range;
    private final List<GroupLineage.Stage> stages;
    private final long fromMillis;

    /** Lists the files for the recovery points from {@code fromMillis} on. */
    ChangeFiles(ObjectStore store, Archive archive, int group, KeyCodec.Range wanted, long fromMillis) {
        this.lineage = new GroupLineage(store, archive);
        this.archive = archive;
        this.fromMillis = fromMillis;
        GroupLayout layout = archive.layout();
        range = wanted.intersection(KeyCodec.hashes(layout.firstHash(group), layout.lastHash(group)));
        stages = lineage.of(group, fromMillis);
        if (stages.isEmpty()) {
            throw lineage.directory(group)
                    .damaged("no full copy is usable for the recovery point " + Instant.ofEpochMilli(fromMillis));
        }
    }

    /** Opens the full copy with which the changes begin. */
    CopiedItems copy() {
        GroupLineage.Stage first = stages.getFirst();
        return new CopiedItems(lineage.directory(first.group()), first.copy(), range);
    }

    /** Returns the files from the full copy up to a recovery point, in order. Throws if the store lacks one. */
    List<ChangeChain.Link> upTo(long millis) {
        ChangeChain chain = ChangeChain.of(stages, archive.ends(), millis);
        ChangeChain.Missing missing = chain.missing();
        if (missing != null) {
            throw lineage.directory(missing.group())
                    .damaged("the changes from log index " + missing.after().index() + " to "
                            + missing.upTo().index() + " are missing, and the recovery point "
                            + Instant.ofEpochMilli(millis == ChangeChain.ALL ? fromMillis : millis) + " needs them");
        }
        return chain.links();
    }

    /** Returns the changes of a link that concern the range, in order. A file holds a few MiB. */
    List<Change> read(ChangeChain.Link link) {
        return readAll(link).stream().filter(this::isInRange).toList();
    }

    /** Visits the changes from the first recovery point up to another, newest first. Reads few earlier files. */
    void visitBackwards(long toMillis, Consumer<Change> visitor) {
        for (ChangeChain.Link link : upTo(toMillis).reversed()) {
            List<Change> changes = readAll(link);
            changes.reversed().stream()
                    .filter(change ->
                            change.afterMillis() >= fromMillis && change.afterMillis() < toMillis && isInRange(change))
                    .forEach(visitor);
            // A transaction can have an earlier time than the changes before it, so its proposal must be old too.
            if (changes.stream()
                    .anyMatch(change -> change.cause() == Change.Cause.CLIENT
                            && change.afterMillis() < fromMillis
                            && change.atMillis() < fromMillis - CLOCK_MARGIN_MILLIS)) {
                return;
            }
        }
    }

    private List<Change> readAll(ChangeChain.Link link) {
        GroupDirectory directory = lineage.directory(link.stage().group());
        BinaryReader content = directory.read(link.file());
        try {
            List<Change> changes = content.getList(ChangeCodec::get);
            content.expectEnd();
            return changes.stream()
                    .filter(change -> change.position().isAfter(link.after())
                            && !change.position().isAfter(link.stage().upTo()))
                    .toList();
        } catch (EncodingException e) {
            throw directory.damaged(link.file(), e.getMessage());
        }
    }

    private boolean isInRange(Change change) {
        Bytes position = positionOf(change);
        return position.compareTo(range.from()) >= 0 && position.compareTo(range.to()) < 0;
    }

    static Bytes positionOf(Change change) {
        return new KeyCodec.Key(change.hash(), change.key()).position();
    }
}
