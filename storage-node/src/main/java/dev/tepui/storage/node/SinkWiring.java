package dev.tepui.storage.node;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.sink.Poster;
import dev.tepui.storage.background.sink.SinkConsumers;
import dev.tepui.storage.background.sink.SinkObserver;
import dev.tepui.storage.background.sink.destination.Destination;
import dev.tepui.storage.background.sink.kafka.KafkaDestinations;
import dev.tepui.storage.background.sink.lambda.FunctionDestinations;
import dev.tepui.storage.background.sink.lambda.FunctionDispatcher;
import dev.tepui.storage.background.sink.lambda.FunctionTokens;
import dev.tepui.storage.background.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.placement.PoolTime;

/** Connects stream sinks to their HTTP, function and Kafka destinations. */
final class SinkWiring implements AutoCloseable {
    private final Configuration configuration;
    private final PoolMember pool;
    private final BackgroundRunner runner;
    private final ExternalCredentials credentials;
    private final FunctionDispatcher dispatcher;
    private final FunctionTokens tokens;

    /** Registers the member messages of function sinks. */
    SinkWiring(Configuration configuration, PoolMember pool, BackgroundRunner runner, ExternalCredentials credentials) {
        this.configuration = configuration;
        this.pool = pool;
        this.runner = runner;
        this.credentials = credentials;
        tokens = FunctionTokens.of(pool.locals()::catalogue, credentials);
        dispatcher = new FunctionDispatcher(
                pool.self().address(),
                () -> pool.placements().get().allMembers().stream()
                        .map(Member::address)
                        .toList(),
                pool.consensus().messenger(),
                runner);
        dispatcher.registerHandlers(pool.messages());
        dispatcher.start();
    }

    SinkConsumers consumers(Poster poster, SinkObserver observer, NodeExtension extension) {
        String region = configuration.region();
        PoolTime poolTime = pool.clock();
        Destination.Factory functions =
                extension.decorateFunctions(new FunctionDestinations(dispatcher, tokens, region));
        Destination.Factory kafka = new KafkaDestinations(runner, credentials, region, poolTime);
        return new SinkConsumers(new SinkConsumers.Parts(
                poster,
                credentials,
                functions,
                kafka,
                region,
                poolTime,
                runner.machine().random(),
                observer,
                () -> pool.locals().catalogue().tenants()));
    }

    /** Returns what the Lambda Runtime API serves. */
    RuntimeApiServer.Parts functions() {
        return new RuntimeApiServer.Parts(dispatcher, tokens, configuration.region(), runner.machine()::epochMillis);
    }

    @Override
    public void close() {
        dispatcher.close();
    }
}
