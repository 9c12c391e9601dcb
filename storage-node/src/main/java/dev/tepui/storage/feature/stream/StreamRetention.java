package dev.tepui.storage.feature.stream;

import dev.tepui.storage.pool.request.placement.PoolTime;

/** The retention period of stream records. */
public record StreamRetention(PoolTime poolTime, long millis) {
    /** Records before this time may have been trimmed. */
    long oldestMillis() {
        return poolTime.millisOrZero() - millis;
    }
}
