package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminServer;
import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.feature.dax.server.DaxServer;
import dev.tepui.storage.feature.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.metrics.ProcessMetrics;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.task.Stages;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The real {@link Listeners}, and the check that their threads are alive. */
final class SocketListeners implements Listeners {
    private static final Logger LOG = LoggerFactory.getLogger(SocketListeners.class);
    private static final Duration API_DRAIN = Duration.ofSeconds(10);
    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    private final Configuration configuration;
    private final Vertx vertx;
    private final RegionPort regions;
    private final Endpoints endpoints;
    private final Api.Servers servers;
    private final LivenessCheck liveness;

    /** Null for the standalone server. */
    private final AdminServer admin;

    /** Null unless the port is listening. */
    private volatile RuntimeApiServer functions;

    private volatile boolean isListening;

    /** Blocks until the admin port listens. */
    SocketListeners(Configuration configuration, Vertx vertx, NodeTls tls, RegionPort regions, Endpoints endpoints) {
        this.configuration = configuration;
        this.vertx = vertx;
        this.regions = regions;
        this.endpoints = endpoints;
        ProcessMetrics.register(endpoints.metrics());
        admin = endpoints.admin() == null ? null : openAdminPort(endpoints.admin(), tls);
        DaxServer.Parts dax = endpoints.features().dax();
        servers =
                new Api.Servers(new ApiServer(vertx, endpoints.api()), dax == null ? null : new DaxServer(vertx, dax));
        Consensus consensus = endpoints.consensus();
        // The catalogue on a stalled disk falls behind, and leaving the Service does not end open connections.
        BooleanSupplier isStale = () -> consensus.diskHealth().isStalled() && consensus.avoidsLeadership();
        servers.all().forEach(server -> server.closeConnectionsWhile(isStale));
        liveness = new LivenessCheck(endpoints.failures(), consensus::diskHealth);
        liveness.watch("scheduler", task -> endpoints.scheduler().schedule(task, 0));
        liveness.start();
    }

    private AdminServer openAdminPort(Endpoints.Admin api, NodeTls tls) {
        AdminServer server = new AdminServer(vertx, api.routes(), api.guard(), api.service());
        int port = configuration.ports().admin();
        CompletionStage<List<Integer>> listening = server.start(
                configuration.listenAddress(), port, configuration.tls().admin(tls.adminKey()));
        PortException.withPortName(configuration, "admin", port, listening)
                .toCompletableFuture()
                .join();
        return server;
    }

    Api.Servers servers() {
        return servers;
    }

    @Override
    public CompletionStage<Void> openToRegions() {
        return PortException.withPortName(
                        configuration, "region", configuration.regions().port(), regions.start(endpoints))
                .thenCompose(port -> DONE);
    }

    @Override
    public CompletionStage<Void> openToClients() {
        return openToFunctions()
                .thenCompose(ignored -> start("API", configuration.ports().api(), servers.api()))
                .thenCompose(ignored -> servers.accelerator() == null
                        ? DONE
                        : start("DAX", configuration.accelerator().port(), servers.accelerator()))
                .thenRun(() -> {
                    isListening = true;
                    LOG.info(
                            "serving the API address={} port={}",
                            configuration.address(),
                            servers.api().port());
                });
    }

    /** A member without this port still passes its batches to the functions that are connected to other members. */
    private CompletionStage<Void> openToFunctions() {
        int port = configuration.ports().lambda();
        RuntimeApiServer.Parts served = endpoints.features().functions();
        if (port == 0 || served == null) {
            return DONE;
        }
        RuntimeApiServer server = new RuntimeApiServer(served, configuration.listenAddress(), port);
        return PortException.withPortName(
                        configuration,
                        "Lambda",
                        port,
                        vertx.deployVerticle(server).toCompletionStage())
                .thenAccept(deployed -> {
                    functions = server;
                    LOG.info("serving the Lambda Runtime API without TLS port={}", port);
                });
    }

    private CompletionStage<Void> start(String name, int port, ClientServer server) {
        return PortException.withPortName(configuration, name, port, server.start())
                .thenRun(() -> server.eventLoops().forEach(loop -> liveness.watch(name, loop)));
    }

    @Override
    public boolean isListening() {
        return isListening;
    }

    @Override
    public long rejected() {
        return servers.api().rejected();
    }

    @Override
    public CompletionStage<String> restartRequired() {
        return liveness.restartRequired();
    }

    @Override
    public void windDown() {
        liveness.close();
        if (isListening) {
            servers.all().forEach(ClientServer::windDown);
        }
    }

    @Override
    public CompletionStage<Void> drain() {
        return (functions == null ? DONE : functions.drain())
                .thenCompose(drained -> Stages.all(servers.all().stream().map(server -> server.stop(API_DRAIN))));
    }

    @Override
    public void closeToRegions() {
        regions.stop();
    }

    @Override
    public void close() {
        liveness.close();
        if (admin != null) {
            admin.stop().toCompletableFuture().join();
        }
    }
}
