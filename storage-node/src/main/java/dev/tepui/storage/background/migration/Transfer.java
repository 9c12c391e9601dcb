package dev.tepui.storage.background.migration;

import java.util.function.LongSupplier;

/**
 * What a copy and a verification work with.
 *
 * @param sourceCheck throws if the source has been replaced by another table
 * @param epochMillis the pool's clock
 */
record Transfer(
        SourceReader source,
        Runnable sourceCheck,
        TargetItems target,
        StreamApplier stream,
        ItemKeys keys,
        PagePermits permits,
        LongSupplier epochMillis) {}
