package dev.tepui.storage.pool.request.placement;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A pool whose clocks all show the same time, or none. */
public record FakePoolTime(Supplier<OptionalLong> source) implements PoolTime {
    /** A time that is always known. */
    public static PoolTime of(LongSupplier millis) {
        return new FakePoolTime(() -> OptionalLong.of(millis.getAsLong()));
    }

    @Override
    public OptionalLong millis() {
        return source.get();
    }

    @Override
    public OptionalLong estimateMillis() {
        return source.get();
    }

    @Override
    public long timestampMillis() {
        return source.get().orElseThrow();
    }
}
