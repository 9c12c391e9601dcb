package dev.tepui.storage.background.migration;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import java.util.Arrays;

/**
 * Finds, in constant memory, the keys of the target that the source may lack. Keys fall into slices by their digests.
 * The source's keys are added to a slice's sum and the target's are subtracted, so a slice whose sum is zero has the
 * same keys in both. Thread-safe.
 */
final class KeySums {
    private static final int SLICE_BITS = 16;

    private final long[] sums = new long[1 << SLICE_BITS];
    private final ContentDigest digests = new ContentDigest();

    synchronized void addSourceKey(Bytes position) {
        long digest = digests.of(position.array());
        sums[slice(digest)] += digest;
    }

    synchronized void subtractTargetKey(Bytes position) {
        long digest = digests.of(position.array());
        sums[slice(digest)] -= digest;
    }

    /** Whether the key's slice differs. */
    synchronized boolean differs(Bytes position) {
        return sums[slice(digests.of(position.array()))] != 0;
    }

    synchronized boolean anyDiffers() {
        return Arrays.stream(sums).anyMatch(sum -> sum != 0);
    }

    private static int slice(long digest) {
        return (int) (digest >>> Long.SIZE - SLICE_BITS);
    }
}
