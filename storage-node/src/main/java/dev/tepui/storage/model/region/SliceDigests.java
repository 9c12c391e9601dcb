package dev.tepui.storage.model.region;

import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Per-slice digests of a table's keys and version timestamps. Two regions compare them during anti-entropy to find
 * where they diverge without listing items. An item's slice depends only on its key, so it is the same in all regions.
 * Not thread-safe.
 *
 * <p>Digests are sent to pools of other versions, so their computation must never change.
 */
public final class SliceDigests {
    /** The number of slices. */
    public static final int COUNT = 4_096;

    private final long[] sums;
    private final MessageDigest digest = Digests.sha256();

    /** Creates the digests of an empty table. */
    public SliceDigests() {
        sums = new long[COUNT];
    }

    /**
     * Creates the digests of a part of a table.
     *
     * @param sums the digests, as returned by {@link #sums}
     */
    public SliceDigests(long[] sums) {
        if (sums.length != COUNT) {
            throw new IllegalArgumentException(sums.length + " slices, not " + COUNT);
        }
        this.sums = sums.clone();
    }

    /** Returns the zero-based slice of a key. */
    public static int of(Bytes key) {
        int hash = Arrays.hashCode(key.array()) * 0x9E3779B1;
        return (hash ^ hash >>> 15) & COUNT - 1;
    }

    /** Adds an item version to the digest of its slice. */
    public void add(Bytes key, VersionTimestamp stamp) {
        digest.update(ByteBuffer.allocate(16)
                .putInt(key.array().length)
                .putLong(stamp.millis())
                .putInt(stamp.counter())
                .flip());
        digest.update(key.array());
        digest.update(stamp.region().getBytes(StandardCharsets.UTF_8));
        sums[of(key)] += ByteBuffer.wrap(digest.digest()).getLong();
    }

    /** Counts an item together with its content, see {@link ContentDigest}. */
    public void add(Bytes key, VersionTimestamp stamp, long contentDigest) {
        if (contentDigest != ContentDigest.NONE) {
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(contentDigest).flip());
        }
        add(key, stamp);
    }

    /** Adds the digests of another part of the same table. */
    public void add(SliceDigests part) {
        for (int slice = 0; slice < COUNT; slice++) {
            sums[slice] += part.sums[slice];
        }
    }

    /** Returns the slices whose digests differ. */
    public BitSet differingFrom(SliceDigests other) {
        BitSet differing = new BitSet(COUNT);
        for (int slice = 0; slice < COUNT; slice++) {
            if (sums[slice] != other.sums[slice]) {
                differing.set(slice);
            }
        }
        return differing;
    }

    /** Returns one digest per slice. */
    public long[] sums() {
        return sums.clone();
    }
}
