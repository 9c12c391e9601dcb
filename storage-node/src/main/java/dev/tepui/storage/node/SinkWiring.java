package dev.tepui.storage.node;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.sink.Poster;
import dev.tepui.storage.background.sink.SinkConsumers;
import dev.tepui.storage.background.sink.SinkObserver;
import dev.tepui.storage.background.sink.destination.Destination;
import dev.tepui.storage.background.sink.kafka.KafkaDestinations;
import dev.tepui.storage.model.identity.ExternalCredentials;
import java.security.SecureRandom;
import java.util.function.LongSupplier;

/** Connects stream sinks to their HTTP, function and Kafka destinations. */
record SinkWiring(
        BackgroundRunner runner, Poster poster, Destination.Factory functions, ExternalCredentials credentials) {
    SinkConsumers consumers(String region, LongSupplier epochMillis, SinkObserver observer) {
        Destination.Factory kafka = new KafkaDestinations(runner, credentials, region, epochMillis);
        return new SinkConsumers(new SinkConsumers.Parts(
                poster, credentials, functions, kafka, region, epochMillis, new SecureRandom(), observer));
    }
}
