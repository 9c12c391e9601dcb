package dev.tepui.storage;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.node.ExitCode;
import dev.tepui.storage.node.Node;
import dev.tepui.storage.node.NodeOpener;
import dev.tepui.storage.node.egress.AddressPreference;
import dev.tepui.storage.node.training.RequestWarmUp;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a storage node and stops it on SIGTERM. Exits with an {@link ExitCode}. */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    /** A node that is stuck may not be able to stop. */
    private static final long STOP_MAX_SECONDS = 30;

    private Main() {}

    /** Runs until a signal; takes no arguments, only the environment. */
    public static void main(String[] arguments) {
        long begin = System.nanoTime();
        // The JDK keeps only five idle connections for each host, and a migration polls up to 32 shards at a time.
        System.getProperties().putIfAbsent("http.maxConnections", "64");
        // A new peer's name resolves only once its pod runs. The JDK would cache the failure for ten seconds, and its
        // security property takes precedence over any JVM flag.
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        try {
            AddressPreference.apply(Path.of("/proc/net"), System.getProperties());
            Configuration configuration = Configuration.from(System.getenv());
            configuration.egress().install();
            LOG.info(
                    "starting member={} pool={} version={}",
                    configuration.node(),
                    configuration.pool(),
                    Node.version());
            Node node = NodeOpener.open(configuration, RequestWarmUp.of(configuration));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node), "stop"));
            // The shutdown needs the thread that has requested it.
            node.restartRequired().thenAccept(reason -> new Thread(() -> abort(reason), "abort").start());
            node.start();
            node.serving().toCompletableFuture().get();
            LOG.info("started durationMillis={}", (System.nanoTime() - begin) / 1_000_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (Throwable failure) {
            Throwable cause = failure;
            while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                    && cause.getCause() != null) {
                cause = cause.getCause();
            }
            exit(cause);
        }
    }

    private static void exit(Throwable failure) {
        int code = ExitCode.of(failure);
        if (code == ExitCode.UNEXPECTED) {
            LOG.error("cannot start because of an unexpected error", failure);
        } else {
            LOG.error("cannot start reason={}", FailureText.of(failure));
        }
        // Not exit(): a half-started node must not wait for its own graceful stop.
        Runtime.getRuntime().halt(code);
    }

    /** Exits, gracefully if still possible, so that the process is restarted. */
    private static void abort(String reason) {
        LOG.error("exiting because a restart is required reason={}", reason);
        CompletableFuture.delayedExecutor(STOP_MAX_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(ExitCode.UNEXPECTED));
        Runtime.getRuntime().exit(ExitCode.UNEXPECTED);
    }

    private static void stop(Node node) {
        LOG.info("stopping");
        long begin = System.nanoTime();
        int code = node.restartRequired().toCompletableFuture().isDone() ? ExitCode.UNEXPECTED : ExitCode.STOPPED;
        try {
            node.close();
            LOG.info("stopped durationMillis={}", (System.nanoTime() - begin) / 1_000_000);
        } catch (RuntimeException failure) {
            LOG.error("cannot stop gracefully", failure);
            code = ExitCode.UNEXPECTED;
        }
        // The JVM would otherwise exit with the signal's code (143) even after a clean stop.
        Runtime.getRuntime().halt(code);
    }
}
