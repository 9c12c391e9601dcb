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
 * The assignment of hash ranges to replication groups, with the history of splits. A pool starts with groups that own
 * consecutive ranges of equal size (differing by at most one), in order. A split group keeps the lower part of its
 * range, and a new group with the next number gets the upper part. Immutable; layouts with the same history are equal.
 */
public final class GroupLayout {
    /** The number of hashes, which range from 0 to one below this. */
    public static final int HASHES = 1 << 16;

    /** The most groups that a pool can have. */
    public static final int GROUPS_MAX = 1_024;

    /**
     * A completed split of a group.
     *
     * @param parent the group that was split, which keeps its number
     * @param child the new group
     * @param firstHash the child's first hash; its last hash is the parent's former last hash
     * @param index the index of the split entry in the parent's log; the child's log begins after it
     * @param atMillis the time of the split, epoch milliseconds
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
                throw new IllegalArgumentException(
                        "group " + split.parent() + " cannot be split as specified: " + split);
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

    /** Returns the layout of a new pool with {@code count} groups. */
    public static GroupLayout of(int count) {
        return new GroupLayout(count, List.of());
    }

    /**
     * Returns the layout of a pool after splits.
     *
     * @param initial the initial number of groups
     * @param splits the splits in chronological order
     * @throws IllegalArgumentException if the splits are invalid
     */
    public static GroupLayout of(int initial, List<Split> splits) {
        return new GroupLayout(initial, splits);
    }

    /**
     * Returns the layout after another split.
     *
     * @throws IllegalArgumentException if the parent cannot be split at that hash
     */
    public GroupLayout with(Split split) {
        List<Split> all = new ArrayList<>(splits);
        all.add(split);
        return new GroupLayout(initial, all);
    }

    /** The number of groups, which are numbered from 0. */
    public int count() {
        return first.length;
    }

    /** How many groups the pool began with. */
    public int initial() {
        return initial;
    }

    /** The splits in chronological order. */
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

    /** Returns the number of hashes that a group owns. */
    public int width(int group) {
        return lastHash(group) - firstHash(group) + 1;
    }

    /** Returns the split that created a group; empty for an initial group. */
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
