package dev.tepui.storage.feature.sink;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.sink.consumer.Poster;
import dev.tepui.storage.feature.sink.consumer.SinkConsumers;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.kafka.KafkaDestinations;
import dev.tepui.storage.feature.sink.lambda.FunctionDestinations;
import dev.tepui.storage.feature.sink.lambda.FunctionDispatcher;
import dev.tepui.storage.feature.sink.lambda.FunctionTokens;
import dev.tepui.storage.feature.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.PoolMember;
import java.util.function.UnaryOperator;

/**
 * Stream sinks, which deliver the changes of a table to HTTP endpoints, Lambda functions and Kafka topics.
 *
 * <p>Hooks: change consumers, member messages and a table's state. The core's delivery metrics count their changes.
 */
public final class SinkFeature {
    private SinkFeature() {}

    /** Returns what the Lambda Runtime API serves. {@code decorate} may replace the destinations of function sinks. */
    public static RuntimeApiServer.Parts register(
            Core core, Poster poster, ExternalCredentials credentials, UnaryOperator<Destination.Factory> decorate) {
        PoolMember pool = core.pool();
        BackgroundRunner runner = core.runner();
        String region = core.region();
        FunctionTokens tokens = FunctionTokens.of(pool.locals()::catalogue, credentials);
        FunctionDispatcher dispatcher = new FunctionDispatcher(
                pool.self().address(),
                () -> pool.placements().get().allMembers().stream()
                        .map(Member::address)
                        .toList(),
                pool.consensus().messenger(),
                runner);
        dispatcher.registerHandlers(pool.messages());
        dispatcher.start();
        core.closing().accept(dispatcher::close);

        SinkConsumers sinks = new SinkConsumers(new SinkConsumers.Parts(
                poster,
                credentials,
                decorate.apply(new FunctionDestinations(dispatcher, tokens, region)),
                new KafkaDestinations(runner, credentials, region, pool.clock()),
                region,
                pool.clock(),
                runner.machine().random(),
                core.metrics().deliveries(),
                () -> pool.locals().catalogue().tenants()));
        core.work().addConsumers(sinks::of);
        core.admin().tableStates().add(SinkStates.section(pool.router()));
        return new RuntimeApiServer.Parts(dispatcher, tokens, region, runner.machine()::epochMillis);
    }
}
