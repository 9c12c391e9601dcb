package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ArchiveCommandCodec;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the archiving progress of a group's tables. Invariant: it holds progress only for archives whose changes are
 * being captured.
 */
public record ArchiveRecords(int group) {
    private static final int VERSION = 1;

    /** Returns the progress of each archive of a table. Archive names are unique. */
    public List<ArchiveProgress> of(PointView view, int table) {
        byte[] value = view.get(Family.CHANGES, StoreLayout.archives(group, table));
        if (value == null) {
            return List.of();
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("archives of unknown version " + version);
        }
        List<ArchiveProgress> archives = in.getList(ArchiveCommandCodec::getProgress);
        in.expectEnd();
        return archives;
    }

    /** Merges the progress into the stored one. Stored progress that is equal or more advanced is kept. */
    void merge(ApplyContext step, ArchiveProgress progress) {
        List<ArchiveProgress> all = new ArrayList<>();
        ArchiveProgress noted = progress;
        for (ArchiveProgress known : of(step.before(), progress.table())) {
            if (known.archive().equals(progress.archive())) {
                noted = progress.after(known);
            } else {
                all.add(known);
            }
        }
        all.add(noted);
        save(step, progress.table(), all);
    }

    /** Replaces the gaps of an archive; does nothing if the group has no progress for it. */
    void replaceGaps(ApplyContext step, Command.NoteGaps found) {
        List<ArchiveProgress> before = of(step.before(), found.table());
        List<ArchiveProgress> after = before.stream()
                .map(known -> known.archive().equals(found.archive())
                                && !known.skipped().upTo().isAfter(found.inspected())
                        ? known.with(found.gaps())
                        : known)
                .toList();
        if (!after.equals(before)) {
            save(step, found.table(), after);
        }
    }

    /** Records that the changes after an archive's position {@code passed} and up to this entry are discarded. */
    void skip(ApplyContext step, Command.SkipBacklog skip) {
        List<ArchiveProgress> all = new ArrayList<>(of(step.before(), skip.table()));
        ArchiveProgress before = all.stream()
                .filter(known -> known.archive().equals(skip.archive()))
                .findFirst()
                .orElseGet(() -> new ArchiveProgress(skip.table(), skip.archive(), skip.passed(), 0, 0, 0, 0));
        all.remove(before);
        all.add(before.skipping(new ArchiveProgress.Skip(skip.idleUpTo(), Position.endOf(step.index()))));
        save(step, skip.table(), all);
    }

    private void save(ApplyContext step, int table, List<ArchiveProgress> archives) {
        if (archives.isEmpty()) {
            step.writes().delete(Family.CHANGES, StoreLayout.archives(group, table));
            return;
        }
        BinaryWriter out = new BinaryWriter(96).putByte(VERSION);
        out.putList(archives, progress -> ArchiveCommandCodec.put(out, progress));
        step.writes().put(Family.CHANGES, StoreLayout.archives(group, table), out.toByteArray());
    }

    /** Removes the archives whose changes are no longer captured. */
    void keepOnly(ApplyContext step, int table, Captures captures) {
        List<ArchiveProgress> before = of(step.before(), table);
        List<ArchiveProgress> after = before.stream()
                .filter(progress -> isCaptured(captures, progress.archive()))
                .toList();
        if (after.size() < before.size()) {
            save(step, table, after);
        }
    }

    /** Returns whether changes are captured for an archive. */
    static boolean isCaptured(Captures captures, String archive) {
        Capture capture = captures.find(ArchiveProgress.captureOf(archive));
        return capture != null && capture.isDelivered();
    }
}
