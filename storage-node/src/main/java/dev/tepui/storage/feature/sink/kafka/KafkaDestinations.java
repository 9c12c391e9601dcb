package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.request.placement.PoolTime;

/**
 * Opens the destinations of Kafka sinks. The Kafka client is not loaded before the first one is opened.
 *
 * @param region the region in records
 */
public record KafkaDestinations(
        BackgroundRunner runner, ExternalCredentials credentials, String region, PoolTime poolTime)
        implements Destination.Factory {
    @Override
    public Destination open(Table table, TableSink sink) {
        return new KafkaDestination(this, table, sink.sink(), TransactionalProducer::new);
    }
}
