package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.item.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * A list of attribute names that DAX clients refer to by number instead of sending the names with every item. The
 * number is derived from the names alone, so it is the same in every pool. Clients cache it for their lifetime, so it
 * must never change.
 *
 * @param names at least one name, in the order in which clients send the values
 */
public record AttributeList(List<String> names) {
    /**
     * This bit is set in every number. No number is therefore 0 or 1, which are reserved, and all are below 2⁵³, above
     * which JavaScript loses integer precision.
     */
    private static final long MARKER_BIT = 1L << 52;

    /** The approximate memory overhead of a list and of each name, excluding the characters. */
    private static final int LIST_BYTES = 256;

    private static final int NAME_BYTES = 64;

    /**
     * Returns 2⁵² plus the first 52 bits of the SHA-256 of all names, each prefixed with its UTF-8 length in four
     * bytes.
     */
    public long number() {
        MessageDigest digest = Digests.sha256();
        for (String name : names) {
            byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
            digest.update(bytes);
        }
        return MARKER_BIT | ByteBuffer.wrap(digest.digest()).getLong() >>> 12;
    }

    /**
     * The approximate memory that the list takes. Replicas of all releases use it for the size limit, so it must never
     * change.
     */
    public long bytes() {
        long bytes = LIST_BYTES;
        for (String name : names) {
            bytes += NAME_BYTES + name.getBytes(StandardCharsets.UTF_8).length;
        }
        return bytes;
    }
}
