package dev.tepui.storage.pool.control.region;

/**
 * This node's view of the reachability and clock skew of another region. Immutable.
 *
 * @param reachable whether the region responded to the last poll
 * @param lastMillis when it last responded, in epoch milliseconds on this node's clock; 0 if it never has
 * @param clockAheadMillis how far its pool clock is ahead of this pool's, negative if behind; null while unknown
 * @param failure a human-readable reason why it is unreachable; null if it is reachable
 */
public record RegionContact(String region, boolean reachable, long lastMillis, Long clockAheadMillis, String failure) {
    /** Returns the state of a region that has not been polled yet. */
    public static RegionContact unknown(String region) {
        return new RegionContact(region, false, 0, null, region + " has not responded yet");
    }
}
