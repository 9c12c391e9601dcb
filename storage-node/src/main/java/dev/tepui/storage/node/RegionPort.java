package dev.tepui.storage.node;

import dev.tepui.storage.feature.region.RegionCaMetrics;
import dev.tepui.storage.feature.region.api.ForwardedRequests;
import dev.tepui.storage.feature.region.link.RegionClient;
import dev.tepui.storage.feature.region.link.RegionServer;
import dev.tepui.storage.feature.region.link.RegionTls;
import dev.tepui.storage.feature.region.replication.RegionWork;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;

/** Owns a node's client and server for cross-region traffic. Neither exists if the pool has no peer regions. */
final class RegionPort implements AutoCloseable {
    private static final int THREADS = 2;

    private final Configuration configuration;
    private final Vertx vertx;
    private final PoolTime poolTime;
    private final RegionTls tls;
    private final RegionClient client;
    private final ExecutorService executor;
    private RegionServer server;

    /** Does not connect or listen until {@link #start}. */
    RegionPort(Configuration configuration, Vertx vertx, Scheduler scheduler, PoolTime poolTime) {
        this.configuration = configuration;
        this.vertx = vertx;
        this.poolTime = poolTime;
        // The queue is bounded by the number of requests that the server accepts concurrently.
        executor = scheduler.machine().newPool("region", THREADS, Integer.MAX_VALUE);
        tls = configuration.regions().open(configuration.region());
        client = tls == null
                ? null
                : new RegionClient(vertx, scheduler, configuration.region(), tls::peers, tls.key(), poolTime);
    }

    RegionLink link() {
        return client == null ? RegionLink.NONE : client;
    }

    /** Connects to the peer regions and starts the server. Completes once it is listening. */
    CompletionStage<Integer> start(Endpoints endpoints) {
        RegionWork regions = endpoints.features().regions();
        if (tls == null || regions == null) {
            return CompletableFuture.completedFuture(0);
        }
        endpoints
                .metrics()
                .register(new RegionCaMetrics(tls::peers, endpoints.scheduler().machine()::epochMillis));
        tls.watch(endpoints.scheduler());
        client.start();
        server = new RegionServer(
                tls::peers,
                tls.key(),
                poolTime,
                regions.host(),
                regions::take,
                new ForwardedRequests(endpoints.api())::execute,
                executor);
        return server.start(
                vertx, configuration.listenAddress(), configuration.regions().port());
    }

    /** Stops the server. */
    void stop() {
        if (server != null) {
            server.stop().toCompletableFuture().join();
        }
    }

    /** Closes the client. */
    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        executor.shutdown();
    }
}
