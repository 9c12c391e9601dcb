package dev.tepui.storage.node;

import dev.tepui.storage.background.sink.destination.Destination;
import dev.tepui.storage.background.sink.destination.SendOutcome;
import dev.tepui.storage.background.sink.lambda.FunctionDestinations;
import dev.tepui.storage.background.sink.lambda.FunctionDispatcher;
import dev.tepui.storage.background.sink.lambda.FunctionTokens;
import dev.tepui.storage.background.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.placement.Scheduler;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires function sinks, and serves the Lambda Runtime API if its port is configured. A member without the port still
 * passes its batches to the instances that are connected to other members.
 */
final class LambdaPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LambdaPort.class);
    private static final SendOutcome NOT_SERVED = new SendOutcome.Waiting(
            "the standalone server does not serve the Lambda Runtime API; use url with format Lambda instead");

    private final Configuration configuration;
    private final FunctionDispatcher dispatcher;
    private final FunctionTokens tokens;

    /** Null until the port is listening. */
    private volatile RuntimeApiServer listening;

    /** Registers the member messages, and does not start listening. */
    LambdaPort(Configuration configuration, PoolMember pool, Scheduler scheduler, ExternalCredentials credentials) {
        this.configuration = configuration;
        tokens = FunctionTokens.of(pool.locals()::catalogue, credentials);
        dispatcher = new FunctionDispatcher(
                pool.self().address(),
                () -> pool.placements().get().members().members().stream()
                        .map(Member::address)
                        .toList(),
                pool.consensus().messenger(),
                scheduler);
        dispatcher.registerHandlers(pool.messages());
        dispatcher.start();
    }

    /** Returns the factory for the destinations of function sinks. */
    Destination.Factory destinations() {
        return configuration.isStandalone()
                ? (table, sink) -> (from, changes) -> CompletableFuture.completedFuture(NOT_SERVED)
                : new FunctionDestinations(dispatcher, tokens, configuration.region());
    }

    /** Starts listening if the port is configured. */
    CompletionStage<Void> start(Vertx vertx) {
        int port = configuration.ports().lambda();
        if (port == 0 || configuration.isStandalone()) {
            return CompletableFuture.completedFuture(null);
        }
        RuntimeApiServer server = new RuntimeApiServer(
                new RuntimeApiServer.Parts(dispatcher, tokens, configuration.region(), System::currentTimeMillis),
                configuration.listenAddress(),
                port);
        return PortException.withPortName(
                        configuration,
                        "Lambda",
                        port,
                        vertx.deployVerticle(server).toCompletionStage())
                .thenAccept(deployed -> {
                    listening = server;
                    LOG.info("serving the Lambda Runtime API without TLS port={}", port);
                });
    }

    /** See {@link RuntimeApiServer#drain}. Call it once the Service no longer routes to this member. */
    CompletionStage<Void> drain() {
        RuntimeApiServer server = listening;
        return server == null ? CompletableFuture.completedFuture(null) : server.drain();
    }

    @Override
    public void close() {
        dispatcher.close();
    }
}
