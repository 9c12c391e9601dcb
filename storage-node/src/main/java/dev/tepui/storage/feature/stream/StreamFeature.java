package dev.tepui.storage.feature.stream;

import dev.tepui.storage.feature.Core;
import dev.tepui.storage.pool.PoolMember;

/**
 * DynamoDB Streams. Each group's change log is a shard.
 *
 * <p>Hooks: operations, and the table step that removes expired streams.
 */
public final class StreamFeature {
    private StreamFeature() {}

    /** {@code retentionMillis} is how long records are kept. */
    public static void register(Core core, long retentionMillis) {
        PoolMember pool = core.pool();
        StreamRetention retention = new StreamRetention(pool.clock(), retentionMillis);
        core.operations()
                .add(StreamOperations.of(pool.tables(), pool.router(), core.region(), pool.clock(), retention));
        core.work().addTableStep(new StreamExpiryStep(pool.groups(), pool.clock(), retentionMillis));
    }
}
