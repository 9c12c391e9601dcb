package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds, in constant memory, the keys of the target that the source may lack. Keys fall into slices by their digests.
 * The source's keys are added to a slice's sum and the target's are subtracted, so a slice whose sum is zero has the
 * same keys in both. Digests are odd, so a single extra key always shows, and several cancel out with a probability of
 * one in two billion. Checkpoints store the sums, so their computation never changes. Immutable. Pure.
 */
final class KeySums {
    private static final int SLICE_BITS = 16;

    static final KeySums ZERO = new KeySums(new int[1 << SLICE_BITS]);

    private final int[] sums;

    private KeySums(int[] sums) {
        this.sums = sums;
    }

    static long[] digests(Stream<Bytes> positions) {
        ContentDigest digest = new ContentDigest();
        return positions.mapToLong(position -> digest.of(position.array())).toArray();
    }

    /** Adds the digests of some pages of the source. */
    KeySums plus(List<long[]> pages) {
        return add(pages, 1);
    }

    /** Subtracts the digests of some pages of the target. */
    KeySums minus(List<long[]> pages) {
        return add(pages, -1);
    }

    private KeySums add(List<long[]> pages, int sign) {
        int[] next = sums.clone();
        pages.stream().flatMapToLong(Arrays::stream).forEach(digest -> next[slice(digest)] += sign * (int) digest);
        return new KeySums(next);
    }

    /** Returns a test of whether a key's slice differs. The test is not thread-safe. */
    Predicate<Bytes> differing() {
        ContentDigest digest = new ContentDigest();
        return position -> sums[slice(digest.of(position.array()))] != 0;
    }

    private static int slice(long digest) {
        return (int) (digest >>> Long.SIZE - SLICE_BITS);
    }

    /** Appends a bitmap of the slices whose sums are not zero, and then those sums: at most 264 KiB. */
    void put(BinaryWriter out) {
        BitSet used = new BitSet();
        IntStream.range(0, sums.length).filter(slice -> sums[slice] != 0).forEach(used::set);
        out.putBytes(used.toByteArray());
        used.stream().forEach(slice -> out.putInt(sums[slice]));
    }

    static KeySums get(BinaryReader in) {
        int[] sums = ZERO.sums.clone();
        BitSet.valueOf(in.getBytes()).stream().forEach(slice -> sums[slice] = in.getInt());
        return new KeySums(sums);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeySums that && Arrays.equals(sums, that.sums);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sums);
    }
}
