package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.SinkObserver;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Creates the change consumers for a table's stream sinks, and keeps each sink's destination open while any group
 * delivers to it. Thread-safe.
 */
public final class SinkConsumers {
    /**
     * The dependencies of all sinks.
     *
     * @param credentials the credentials for HTTP receivers
     * @param region the region in the ARNs of events
     * @param random adds jitter to retries; must be thread-safe
     */
    public record Parts(
            Poster poster,
            ExternalCredentials credentials,
            Destination.Factory functions,
            Destination.Factory kafka,
            String region,
            PoolTime poolTime,
            RandomGenerator random,
            SinkObserver observer,
            Supplier<Tenants> tenants) {}

    private record Shared(OpenSink sink, int users) {}

    private final Parts parts;
    private final Map<SinkConsumer, Shared> open = new ConcurrentHashMap<>();

    public SinkConsumers(Parts parts) {
        this.parts = parts;
    }

    /** Returns one consumer for each sink of the table that can start. */
    public List<ChangeConsumer> of(Table table) {
        return table.consumers().sinks().wanted().stream()
                // Retained changes can precede a split, so a group must not start before its parent knows the sink.
                .filter(sink -> sink.start() != StreamSink.Start.TRIM_HORIZON || sink.isSettled())
                .<ChangeConsumer>map(sink -> new SinkConsumer(this, table, sink))
                .toList();
    }

    /** Each call needs one {@link #release}. */
    OpenSink open(SinkConsumer consumer, Table table, TableSink sink) {
        return open.compute(
                        consumer,
                        (key, shared) -> shared == null
                                ? new Shared(new OpenSink(parts, table, sink), 1)
                                : new Shared(shared.sink(), shared.users() + 1))
                .sink();
    }

    void release(SinkConsumer consumer) {
        open.computeIfPresent(consumer, (key, shared) -> {
            if (shared.users() > 1) {
                return new Shared(shared.sink(), shared.users() - 1);
            }
            shared.sink().close();
            return null;
        });
    }
}
