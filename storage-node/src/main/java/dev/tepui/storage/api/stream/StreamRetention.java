package dev.tepui.storage.api.stream;

import dev.tepui.storage.pool.placement.PoolTime;

/** The retention period of stream records. */
public record StreamRetention(PoolTime poolTime, long millis) {
    /** Records before this time may have been trimmed. */
    long oldestMillis() {
        return poolTime.millisOrZero() - millis;
    }
}
