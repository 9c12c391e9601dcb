package dev.tepui.storage.node.training;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.node.NodeExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the request paths before a member opens its client ports, so that no client waits for classes to be initialized.
 * The requests go to a temporary server, whose access key never leaves the process. A failure only ends the warm-up,
 * because a member must also start while its groups have no quorum.
 */
public final class RequestWarmUp implements NodeExtension {
    private static final Logger LOG = LoggerFactory.getLogger(RequestWarmUp.class);

    /** Leaves the CPU to the compiler, and limits the load on the leaders. */
    private static final Duration PAUSE = Duration.ofMillis(2);

    /** The requests of clients continue the warm-up for this many times its duration before the member leads. */
    private static final int LEADERSHIP_DELAY_FACTOR = 10;

    /** With little CPU, the first requests take longer than the duration. Without quorum, they never end. */
    private static final int LONGEST_FACTOR = 5;

    private final Duration duration;
    private final AtomicInteger completed = new AtomicInteger();
    private volatile NodeExtension.Host node;
    private volatile ApiServer api;
    private volatile boolean isWarm;

    private RequestWarmUp(Duration duration) {
        this.duration = duration;
    }

    /** Returns the extension of a member with this configuration. */
    public static NodeExtension of(Configuration configuration) {
        return configuration.warmUpMillis() == 0
                ? NodeExtension.NONE
                : new RequestWarmUp(Duration.ofMillis(configuration.warmUpMillis()));
    }

    @Override
    public void attach(NodeExtension.Host host) {
        node = host;
    }

    @Override
    public void attach(Api.Servers servers) {
        api = servers.api();
    }

    @Override
    public boolean isWarm() {
        return isWarm;
    }

    @Override
    public CompletionStage<Void> prepare() {
        if (node.pool().membership().isNewPool()) {
            // No other member could serve the first clients meanwhile.
            isWarm = true;
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("warm-up").start(() -> {
            try {
                sendUntil(ended);
            } catch (IOException | RuntimeException failure) {
                if (!ended.isDone()) {
                    LOG.warn("cannot warm up the request paths reason={}", FailureText.of(failure));
                }
            } finally {
                ended.complete(null);
            }
        });
        return ended.thenRun(() -> {
            LOG.info("the warm-up has ended requests={}", completed.get());
            node.api().scheduler().schedule(() -> isWarm = true, LEADERSHIP_DELAY_FACTOR * duration.toMillis());
        });
    }

    private void sendUntil(CompletableFuture<Void> ended) throws IOException {
        String secret = UUID.randomUUID().toString();
        ApiServer server = api.withParts(WarmUpApi.of(node, secret));
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                server.start().toCompletableFuture().join());
        ended.thenRun(() -> server.stop(Duration.ofSeconds(1)));
        List<String> requests = TrainingRequests.load("warm-up", secret).workload();
        ended.completeOnTimeout(null, LONGEST_FACTOR * duration.toMillis(), TimeUnit.MILLISECONDS);
        long endNanos = System.nanoTime() + duration.toNanos();
        while (!ended.isDone() && System.nanoTime() - endNanos < 0) {
            try (TrainingConnection connection = new TrainingConnection(SocketFactory.getDefault(), address)) {
                for (String request : requests) {
                    connection.sendUntilSuccess(request);
                    completed.incrementAndGet();
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }
}
