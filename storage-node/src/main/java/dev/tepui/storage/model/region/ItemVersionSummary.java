package dev.tepui.storage.model.region;

import dev.tepui.storage.model.item.Bytes;

/**
 * The metadata of an item version in one region, without the item's content.
 *
 * @param key the key, as in {@link RegionalItem}
 * @param exists whether the item exists; false if it has been deleted
 * @param digest the digest of its content, see {@link ContentDigest}
 */
public record ItemVersionSummary(Bytes key, VersionTimestamp stamp, boolean exists, long digest) {

    /**
     * Whether a region that holds the given version timestamp is missing this version. A deletion is not missing in a
     * region that has no record of the item, because its tombstone may have been purged there.
     */
    public boolean isMissingAt(VersionTimestamp presentOrNull) {
        return presentOrNull == null ? exists : stamp.isLaterThan(presentOrNull);
    }
}
