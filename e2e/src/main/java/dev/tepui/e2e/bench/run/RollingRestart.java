package dev.tepui.e2e.bench.run;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.system.ReplicatedTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Restarts each member of a target in turn under a steady load. As behind a Kubernetes Service, a member receives no
 * new requests from shortly before it stops until it is ready again.
 */
public final class RollingRestart {
    /** The time for a member's requests in flight to complete before it is stopped. */
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final ReplicatedTarget cluster;
    private final Duration pause;
    private volatile List<InetSocketAddress> endpoints;

    /** {@code pause} is the time for which a restarted member serves requests before the next one stops. */
    public RollingRestart(ReplicatedTarget cluster, Duration pause) {
        this.cluster = cluster;
        this.pause = pause;
        this.endpoints = cluster.target().addresses();
    }

    /** Returns the latencies and the number of failed requests. Blocks until all members have been restarted. */
    public LoadGenerator.Result run(Requests requests, int connections, double perSecond) throws IOException {
        LoadGenerator generator = new LoadGenerator(() -> endpoints, requests, requests.first());
        CompletableFuture<Void> restarts = CompletableFuture.runAsync(
                this::restartAll,
                task -> Thread.ofPlatform().name("rolling-restart").start(task));
        try {
            return generator.runWithFailover(Load.paced(connections, LONGEST, perSecond), restarts::isDone);
        } finally {
            restarts.join();
        }
    }

    private void restartAll() {
        List<InetSocketAddress> all = cluster.target().addresses();
        for (int member = 0; member < all.size(); member++) {
            List<InetSocketAddress> others = new ArrayList<>(all);
            others.set(member, all.get((member + 1) % all.size()));
            endpoints = others;
            LockSupport.parkNanos(DRAIN.toNanos());
            cluster.restart().accept(member);
            endpoints = all;
            LockSupport.parkNanos(pause.toNanos());
        }
    }
}
