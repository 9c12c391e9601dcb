package dev.tepui.storage.model.pool;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which group owns which hashes, and how that has come. A pool begins with groups that own consecutive, equally large
 * ranges (sizes differ by one at most), in order. A group that is divided keeps the lower part of its hashes; a new
 * one, with the next number, gets the upper part. Immutable; equal to another with the same history.
 */
public final class GroupLayout {
    /** Hashes go from 0 to one below this. */
    public static final int HASHES = 1 << 16;

    /** The most groups that a pool can have. */
    public static final int GROUPS_MAX = 1_024;

    /**
     * That a group was divided.
     *
     * @param parent the group that was divided, and keeps its number
     * @param child the group that has been made
     * @param firstHash the first hash of the child; its last one is what was the parent's
     * @param index the entry of the parent's log with which it took place: the child's log begins after it
     * @param atMillis when, epoch milliseconds
     */
    public record Split(int parent, int child, int firstHash, long index, long atMillis) {}

    private final int initial;
    private final List<Split> splits;

    /** By group. */
    private final int[] first;

    private final int[] last;

    /** The groups in the order of their hashes, and where each begins. */
    private final int[] owners;

    private final int[] starts;

    private GroupLayout(int initial, List<Split> splits) {
        if (initial < 1 || initial > HASHES) {
            throw new IllegalArgumentException("a pool has 1 to " + HASHES + " groups, not " + initial);
        }
        this.initial = initial;
        this.splits = List.copyOf(splits);
        int count = initial + splits.size();
        first = new int[count];
        last = new int[count];
        for (int group = 0; group < initial; group++) {
            first[group] = evenly(group);
            last[group] = evenly(group + 1) - 1;
        }
        for (int i = 0; i < splits.size(); i++) {
            Split split = splits.get(i);
            int child = initial + i;
            if (split.child() != child || split.parent() < 0 || split.parent() >= child || !isInside(split)) {
                throw new IllegalArgumentException("group " + split.parent() + " cannot be divided by " + split);
            }
            first[child] = split.firstHash();
            last[child] = last[split.parent()];
            last[split.parent()] = split.firstHash() - 1;
        }
        owners = IntStream.range(0, count)
                .boxed()
                .sorted(Comparator.comparing(group -> first[group]))
                .mapToInt(Integer::intValue)
                .toArray();
        starts = Arrays.stream(owners).map(group -> first[group]).toArray();
    }

    private int evenly(int group) {
        return (int) (((long) group * HASHES + initial - 1) / initial);
    }

    private boolean isInside(Split split) {
        return split.firstHash() > first[split.parent()] && split.firstHash() <= last[split.parent()];
    }

    /** That of a new pool with so many groups. */
    public static GroupLayout of(int count) {
        return new GroupLayout(count, List.of());
    }

    /**
     * That of a pool whose groups have been divided.
     *
     * @param initial how many groups it began with
     * @param splits in the order in which they took place
     * @throws IllegalArgumentException when that is not possible
     */
    public static GroupLayout of(int initial, List<Split> splits) {
        return new GroupLayout(initial, splits);
    }

    /**
     * With one more group.
     *
     * @throws IllegalArgumentException when the parent cannot be divided there
     */
    public GroupLayout with(Split split) {
        List<Split> all = new ArrayList<>(splits);
        all.add(split);
        return new GroupLayout(initial, all);
    }

    /** How many groups there are; their numbers are those from 0 to below this. */
    public int count() {
        return first.length;
    }

    /** How many groups the pool began with. */
    public int initial() {
        return initial;
    }

    /** How groups were divided, in the order in which that took place. */
    public List<Split> splits() {
        return splits;
    }

    /** The group that owns {@code hash}. */
    public int groupOf(int hash) {
        if (hash < 0 || hash >= HASHES) {
            throw new IllegalArgumentException("not a hash: " + hash);
        }
        int found = Arrays.binarySearch(starts, hash);
        return owners[found >= 0 ? found : -found - 2];
    }

    /** The first hash that a group owns. */
    public int firstHash(int group) {
        return first[checked(group)];
    }

    /** The last hash that a group owns. */
    public int lastHash(int group) {
        return last[checked(group)];
    }

    private int checked(int group) {
        if (group < 0 || group >= first.length) {
            throw new IllegalArgumentException("not a group: " + group);
        }
        return group;
    }

    /** How a group came to be; empty for those with which the pool began. */
    public Optional<Split> origin(int group) {
        return checked(group) < initial ? Optional.empty() : Optional.of(splits.get(group - initial));
    }

    /** A group, the group that it was split from, that group's parent, and so on. */
    public List<Integer> ancestry(int group) {
        return Stream.iterate(
                        group,
                        Objects::nonNull,
                        child -> origin(child).map(Split::parent).orElse(null))
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof GroupLayout layout && initial == layout.initial && splits.equals(layout.splits);
    }

    @Override
    public int hashCode() {
        return 31 * initial + splits.hashCode();
    }

    @Override
    public String toString() {
        return initial + " groups" + (splits.isEmpty() ? "" : ", then " + splits);
    }
}
