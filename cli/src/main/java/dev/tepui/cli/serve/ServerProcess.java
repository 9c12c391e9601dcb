package dev.tepui.cli.serve;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.ExitCode;
import dev.tepui.storage.node.standalone.DeclaredTable;
import dev.tepui.storage.node.standalone.StandaloneServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The life cycle of the process that runs the standalone server: its output, signals, temporary directory and exit
 * code. The main thread starts and stops the server; other threads only request the stop.
 */
final class ServerProcess {
    /** A server that is stuck may not be able to stop. */
    private static final long STOP_MAX_SECONDS = 30;

    /** The exit code for invalid manifests, as for a wrong option. */
    private static final int INVALID_INPUT = 2;

    private final PrintStream out = System.out;
    private final CompletableFuture<Integer> stopRequested = new CompletableFuture<>();
    private final CompletableFuture<Integer> stopped = new CompletableFuture<>();

    /** Redirects all other output, so it must be called before the first logger is created. */
    ServerProcess() {
        System.setOut(System.err);
        if (System.getenv("TEPUI_LOG_LEVEL") == null) {
            System.setProperty("TEPUI_LOG_LEVEL", "WARN");
        }
        if (System.getenv("TEPUI_AUDIT_LOG_LEVEL") == null) {
            System.setProperty("TEPUI_AUDIT_LOG_LEVEL", "WARN");
        }
        // The Raft transport otherwise warns that it uses our logging setup.
        System.setProperty("sofa.middleware.log.internal.level", "ERROR");
        // Otherwise Vert.x creates a cache directory that a killed process leaves behind.
        System.setProperty("vertx.disableFileCPResolving", "true");
    }

    /** Prints a message for the user to standard error. */
    static void report(String message) {
        System.err.println("tepui serve: " + message);
    }

    void stopWhenStdinCloses() {
        Thread.ofPlatform().daemon().name("stdin").start(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                report("stopping because standard input is unreadable: " + FailureText.of(e));
            }
            stopRequested.complete(ExitCode.STOPPED);
        });
    }

    /**
     * Serves until a stop is requested, and returns the exit code.
     *
     * @param dataOrNull null for a temporary directory
     * @param settings the settings for a data directory
     */
    int run(
            Path dataOrNull,
            Function<Path, StandaloneServer.Settings> settings,
            CompletableFuture<List<DeclaredTable>> tables) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAndHalt, "stop"));
        int code = ExitCode.UNEXPECTED;
        try (TemporaryDirectory temporary = dataOrNull == null ? TemporaryDirectory.create() : null) {
            code = serve(settings.apply(dataOrNull == null ? temporary.data() : dataOrNull), tables);
        } catch (IOException | RuntimeException failure) {
            code = reportFailure(failure);
        } finally {
            stopped.complete(code);
        }
        return code;
    }

    /** The JVM would otherwise exit with the signal's code even after a clean stop. */
    private void stopAndHalt() {
        stopRequested.complete(ExitCode.STOPPED);
        Runtime.getRuntime()
                .halt(stopped.completeOnTimeout(ExitCode.UNEXPECTED, STOP_MAX_SECONDS, TimeUnit.SECONDS)
                        .join());
    }

    private int serve(StandaloneServer.Settings settings, CompletableFuture<List<DeclaredTable>> tables) {
        try (StandaloneServer server = new StandaloneServer(settings, tables)) {
            server.failure().thenAccept(reason -> {
                report("the server has failed: " + reason);
                stopRequested.complete(ExitCode.UNEXPECTED);
            });
            CompletableFuture.anyOf(server.start().toCompletableFuture(), stopRequested)
                    .join();
            if (!stopRequested.isDone()) {
                announce(server, settings.address());
            }
            return stopRequested.join();
        }
    }

    private void announce(StandaloneServer server, InetAddress address) {
        if (!address.isLoopbackAddress()) {
            report("any client that can reach " + address.getHostAddress() + " can read, change and reset all data");
        }
        String host = urlHost(address);
        OptionalInt dax = server.daxPort();
        out.println("Tepui is serving at http://" + host + ":" + server.port()
                + (dax.isPresent() ? " and dax://" + host + ":" + dax.getAsInt() : ""));
        out.flush();
    }

    /** A client cannot connect to the wildcard address, which includes the loopback address. */
    private static String urlHost(InetAddress address) {
        if (address.isAnyLocalAddress()) {
            return "127.0.0.1";
        }
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }

    private static int reportFailure(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return reportFailure(failure.getCause());
        }
        if (failure instanceof DeclaredTable.RejectedException) {
            report(failure.getMessage());
            return INVALID_INPUT;
        }
        report(FailureText.of(failure));
        int code = ExitCode.of(failure);
        if (code == ExitCode.UNEXPECTED) {
            failure.printStackTrace(System.err);
        }
        return code;
    }
}
