package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.socket.Sockets;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * A plaintext endpoint on the loopback interface for the DynamoDB API of a pool. Each connection is forwarded to a
 * member that is ready at that time, so the endpoint outlives restarts of members. The tunnel adds no credentials.
 *
 * <p>If the pool accepts only TLS, the tunnel is the TLS client. It verifies the certificate chain but no host name:
 * Kubernetes has already identified the pod, and a custom certificate can have any names.
 */
public final class Tunnel implements AutoCloseable {
    private static final int API_PORT = 8000;
    static final int API_TLS_PORT = 8443;
    private static final int PROBE_TIMEOUT_MILLIS = 15_000;
    private static final Duration PROBE_PAUSE = Duration.ofMillis(250);

    private final Cluster cluster;
    private final PoolRoute route;
    private final ServerSocket listener;
    private final Consumer<String> warnings;

    /** Rotates over the members, so that a client's retry avoids a member that has just failed. */
    private final AtomicInteger turn = new AtomicInteger();

    private final Thread acceptor = Thread.ofPlatform().daemon().unstarted(this::accept);

    private Tunnel(Cluster cluster, PoolRoute route, ServerSocket listener, Consumer<String> warnings) {
        this.cluster = cluster;
        this.route = route;
        this.listener = listener;
        this.warnings = warnings;
    }

    /**
     * Starts listening, after it has verified that a member responds.
     *
     * @param port 0 for any free port
     * @param warnings receives the reason for each connection that cannot be forwarded
     */
    public static Tunnel open(Cluster cluster, PoolRoute route, int port, Consumer<String> warnings)
            throws IOException {
        Tunnel tunnel;
        try {
            ServerSocket listener = new ServerSocket(port, 0, InetAddress.getByName(PortForward.HOST));
            tunnel = new Tunnel(cluster, route, listener, warnings);
        } catch (BindException e) {
            throw new CommandException(
                    "Cannot listen on port " + port + ": " + e.getMessage() + ". Select another with --port.");
        }
        try {
            tunnel.probeMembers();
        } catch (RuntimeException e) {
            tunnel.close();
            throw e;
        }
        tunnel.acceptor.start();
        return tunnel;
    }

    public URI endpoint() {
        return URI.create("http://" + PortForward.HOST + ":" + listener.getLocalPort());
    }

    /** Blocks for as long as the tunnel accepts connections. */
    public void awaitEnd() throws InterruptedException {
        acceptor.join();
    }

    /** The pod of a failed node stays Ready for a while, so one failure does not decide. */
    private void probeMembers() {
        Instant deadline = Instant.now().plus(route.startUp());
        while (true) {
            CommandException failure = null;
            for (Pod member : route.readyPods()) {
                try {
                    exchange(member, Tunnel::probe);
                    return;
                } catch (CommandException e) {
                    failure = e;
                    turn.incrementAndGet();
                }
            }
            if (!Instant.now().isBefore(deadline)) {
                throw failure;
            }
            LockSupport.parkNanos(PROBE_PAUSE.toNanos());
        }
    }

    private static void probe(Socket member) throws IOException {
        member.setSoTimeout(PROBE_TIMEOUT_MILLIS);
        member.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        if (member.getInputStream().read() < 0) {
            throw new IOException("the connection was closed");
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofPlatform().daemon().start(() -> serve(client));
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            List<Pod> members = route.readyPods();
            exchange(members.get(Math.floorMod(turn.getAndIncrement(), members.size())), member -> {
                Thread.ofPlatform().daemon().start(() -> Sockets.relay(client, member));
                Sockets.relay(member, client);
            });
        } catch (IOException | RuntimeException e) {
            warn(e);
        }
    }

    private void warn(Exception failure) {
        if (!listener.isClosed()) {
            warnings.accept(FailureText.of(failure));
        }
    }

    private interface Exchange {
        void run(Socket member) throws IOException;
    }

    private void exchange(Pod member, Exchange exchange) {
        boolean tls = route.usesTls(member);
        try (Socket plain = PortForward.connect(cluster, member, tls ? API_TLS_PORT : API_PORT)) {
            exchange.run(tls ? secure(plain) : plain);
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandException("Cannot connect to " + Names.of(member) + ": " + FailureText.of(e) + ".");
        }
    }

    private Socket secure(Socket plain) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, CaBundle.trustManagers(caBundle()), null);
        return context.getSocketFactory().createSocket(plain, "localhost", API_TLS_PORT, true);
    }

    private String caBundle() {
        String name = route.name() + "-ca";
        ConfigMap bundle = cluster.client().configMaps().withName(name).get();
        if (bundle == null || !bundle.getData().containsKey("ca.crt")) {
            throw new CommandException("The pool accepts only TLS, but the ConfigMap " + name
                    + " has no CA certificate. Check the pool's condition TLSReady.");
        }
        return bundle.getData().get("ca.crt");
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
