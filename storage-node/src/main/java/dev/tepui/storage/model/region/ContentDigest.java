package dev.tepui.storage.model.region;

import dev.tepui.storage.model.item.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Digests of items, by which anti-entropy finds different content under equal version timestamps. Regions of different
 * releases compare them, so the function never changes. Not thread-safe.
 */
public final class ContentDigest {
    /** Stands for a deleted item, and for a digest that was not requested. */
    public static final long NONE = 0;

    private final MessageDigest sha256 = Digests.sha256();

    /** The digest of an item in the value encoding; {@link #NONE} only for null. */
    public long of(byte[] itemOrNull) {
        return itemOrNull == null
                ? NONE
                : ByteBuffer.wrap(sha256.digest(itemOrNull)).getLong() | 1;
    }

    /** Whether the first of two contents with equal version timestamps wins. An item wins over a deletion. */
    public static boolean wins(long digest, long other) {
        return Long.compareUnsigned(digest, other) > 0;
    }
}
