package dev.tepui.storage.api.stream;

import java.util.function.LongSupplier;

/**
 * The retention period of stream records.
 *
 * @param epochMillis a clock that is never ahead, because readers skip a shard that is no longer listed
 */
public record StreamRetention(LongSupplier epochMillis, long millis) {
    /** Records before this time may have been trimmed. */
    long oldestMillis() {
        return epochMillis.getAsLong() - millis;
    }
}
