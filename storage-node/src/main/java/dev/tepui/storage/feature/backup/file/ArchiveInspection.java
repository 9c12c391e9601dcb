package dev.tepui.storage.feature.backup.file;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.objectstore.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the object store holds of one group's items, judged by listings and by the manifests of full copies. It follows
 * the same files as {@link ArchiveReader}, but does not read items or changes.
 *
 * @param gaps the recovery points that cannot be restored, in ascending order
 * @param changeFiles how many change files follow the newest full copy; empty if the group needs a new full copy,
 *     because it has none of its own or the latest recovery point cannot be restored
 * @param newestCopyMillis the first recovery point of the newest full copy; 0 if there is none
 */
public record ArchiveInspection(List<ArchiveGap> gaps, OptionalInt changeFiles, long newestCopyMillis) {
    private static final long SECOND_MILLIS = 1_000;

    /** Bounds the group's state. The oldest gaps are merged, together with the recovery points between them. */
    private static final int GAPS_MAX = 256;

    /**
     * Inspects a group's part; blocks.
     *
     * @param archive with the ends of the group and of the groups that it was split from, read before this call
     * @param firstMillis the first recovery point of interest, a whole second
     */
    public static ArchiveInspection of(ObjectStore store, Archive archive, int group, long firstMillis) {
        return of(new GroupLineage(store, archive), archive, group, firstMillis);
    }

    /**
     * Like {@link #of}, but the gaps include those that this group's files cause in the groups that were split from it.
     * Such a group depends on them until its first full copy, and does not notice when this group skips its backlog.
     */
    public static ArchiveInspection withDescendants(ObjectStore store, Archive archive, int group, long firstMillis) {
        GroupLineage lineage = new GroupLineage(store, archive);
        ArchiveInspection own = of(lineage, archive, group, firstMillis);
        Stream<ArchiveGap> inherited = IntStream.range(group + 1, archive.groups())
                .filter(other -> archive.layout().ancestry(other).contains(group))
                .boxed()
                .flatMap(other -> of(lineage, archive, other, firstMillis).gaps().stream());
        return new ArchiveInspection(
                bounded(Stream.concat(own.gaps.stream(), inherited).toList()), own.changeFiles, own.newestCopyMillis);
    }

    /** Returns whether the store lacks an object that a group's part of a backup needs; blocks. */
    public static boolean isDamaged(ObjectStore store, Archive archive, int group, long atMillis) {
        if (!archive.hasUndoLog()) {
            return of(store, archive, group, atMillis).gaps.stream().anyMatch(gap -> gap.overlaps(atMillis, atMillis));
        }
        GroupLineage lineage = new GroupLineage(store, archive);
        List<GroupLineage.Stage> stages = lineage.of(group, atMillis);
        return stages.isEmpty()
                || !hasAllItems(lineage, stages.getFirst())
                || ChangeChain.of(stages, archive.ends(), ChangeChain.ALL).missing() != null;
    }

    private static ArchiveInspection of(GroupLineage lineage, Archive archive, int group, long firstMillis) {
        NavigableSet<Long> starts = starts(lineage, archive.layout().ancestry(group), firstMillis);
        List<ArchiveGap> gaps = new ArrayList<>();
        OptionalInt changeFiles = OptionalInt.empty();
        for (long start : starts) {
            long until = Objects.requireNonNullElse(starts.higher(start), ArchiveGap.OPEN);
            List<GroupLineage.Stage> stages = lineage.of(group, start);
            ChangeChain chain = ChangeChain.of(stages, archive.ends(), until - SECOND_MILLIS);
            if (stages.isEmpty() || !hasAllItems(lineage, stages.getFirst())) {
                gaps.add(new ArchiveGap(start, until));
            } else if (chain.missing() != null) {
                gaps.add(new ArchiveGap(Math.max(start, chain.completeMillis() + SECOND_MILLIS), until));
            } else if (until == ArchiveGap.OPEN && stages.size() == 1) {
                changeFiles = OptionalInt.of(chain.links().size());
            }
        }
        List<ArchiveFile.Copy> copies = lineage.files(group).copies();
        return new ArchiveInspection(
                bounded(gaps),
                changeFiles,
                copies.isEmpty() ? 0 : copies.getLast().firstMillis());
    }

    /** From each of these recovery points up to the next, restores start from the same full copy. */
    private static NavigableSet<Long> starts(GroupLineage lineage, List<Integer> ancestry, long firstMillis) {
        NavigableSet<Long> starts = new TreeSet<>(Set.of(firstMillis));
        for (int group : ancestry) {
            lineage.files(group).copies().forEach(copy -> starts.add(Math.max(firstMillis, copy.firstMillis())));
        }
        return starts;
    }

    private static boolean hasAllItems(GroupLineage lineage, GroupLineage.Stage first) {
        // If the manifest is unreadable, a restore fails as well.
        return PoolFiles.unlessDamaged(
                () -> new CopiedItems(lineage.directory(first.group()), first.copy(), KeyCodec.hashes(0, 0))
                        .isFullyListedIn(first.files()),
                false);
    }

    private static List<ArchiveGap> bounded(List<ArchiveGap> found) {
        List<ArchiveGap> gaps = new ArrayList<>(ArchiveGap.merged(found));
        while (gaps.size() > GAPS_MAX) {
            gaps.addFirst(new ArchiveGap(
                    gaps.removeFirst().fromMillis(), gaps.removeFirst().untilMillis()));
        }
        return List.copyOf(gaps);
    }
}
