package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.manifest.Names;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One connection to a port of a pod, through the WebSocket protocol of the Kubernetes API. Unlike the pod proxy, it
 * also passes NetworkPolicies and the firewalls of managed clusters.
 *
 * <p>The library's own port forwarding does not wait for a message to be sent. The JDK's WebSocket rejects the next
 * message until then, so large requests would fail on a slow network.
 */
public final class PortForward implements WebSocket.Listener {
    static final String HOST = "127.0.0.1";

    private static final int ADMIN_PORT = 8020;
    private static final String METRICS_KEY = "tepui.dev/metrics-key";
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MESSAGE_MAX_BYTES = 32 * 1024;
    private static final long SEND_POLL_NANOS = 200_000;
    private static final int NORMAL_CLOSURE = 1000;
    private static final Pattern SUCCESS = Pattern.compile("(?is)HTTP/1.1 200 .*\ncontent-length: (\\d{1,9})\r");

    /** The first byte of a message is its channel. The other channel reports an error before the connection ends. */
    private static final byte DATA_CHANNEL = 0;

    /** The other end of the caller's socket. */
    private final Socket local;

    /** The first message of the data channel is the port number. */
    private boolean portReceived;

    private volatile boolean ended;

    private PortForward(Socket local) {
        this.local = local;
    }

    /**
     * Returns a socket that is connected to the pod. Closing it ends the forwarding.
     *
     * @throws CommandException if Kubernetes does not forward the port
     */
    static Socket connect(Cluster cluster, Pod pod, int port) throws IOException {
        try (ServerSocket pair = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            Socket socket = new Socket(HOST, pair.getLocalPort());
            Socket local = pair.accept();
            try {
                if (!local.getRemoteSocketAddress().equals(socket.getLocalSocketAddress())) {
                    throw new IOException("another process has connected to the local port");
                }
                socket.setTcpNoDelay(true);
                local.setTcpNoDelay(true);
                PortForward forward = new PortForward(local);
                WebSocket remote = forward.open(cluster, pod, port);
                Thread.ofPlatform().daemon().start(() -> forward.send(remote));
                return socket;
            } catch (IOException | RuntimeException e) {
                socket.close();
                local.close();
                throw e;
            }
        }
    }

    /** Reads the metrics of a member in the Prometheus text format. The pod's key adds those of tenants. */
    public static String metrics(Cluster cluster, Pod member) {
        try (Socket socket = connect(cluster, member, ADMIN_PORT)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            String key = URLEncoder.encode(
                    member.getMetadata().getAnnotations().getOrDefault(METRICS_KEY, ""), StandardCharsets.UTF_8);
            socket.getOutputStream()
                    .write(("GET /metrics?key=" + key + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return readBody(new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            throw new CommandException(
                    "Cannot read the metrics of " + Names.of(member) + ": " + FailureText.of(e) + ".");
        }
    }

    private static String readBody(InputStream response) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = response.read();
            if (next < 0) {
                throw new IOException("the connection was closed");
            }
            head.append((char) next);
        }
        Matcher success = SUCCESS.matcher(head);
        if (!success.lookingAt()) {
            throw new IOException("the response was " + head.substring(0, head.indexOf("\r")));
        }
        int length = Integer.parseInt(success.group(1));
        byte[] body = response.readNBytes(length);
        if (body.length < length) {
            throw new IOException("the response was incomplete");
        }
        return new String(body, StandardCharsets.UTF_8);
    }

    private WebSocket open(Cluster cluster, Pod pod, int port) {
        String url = URLUtils.join(
                cluster.server(), "api/v1/namespaces", cluster.namespace(), "pods", Names.of(pod), "portforward");
        try {
            return cluster.client()
                    .getHttpClient()
                    .newWebSocketBuilder()
                    .uri(URI.create(url + "?ports=" + port))
                    .subprotocol("v4.channel.k8s.io")
                    .buildAsync(this)
                    .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new CommandException(describe(e, Names.of(pod)));
        }
    }

    private static String describe(Throwable failure, String pod) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WebSocketHandshakeException handshake) {
                int code = handshake.getResponse().code();
                return code == HttpURLConnection.HTTP_FORBIDDEN
                        ? "Port forwarding is denied. You need the permissions get and create on pods/portforward."
                        : "Cannot forward a port of " + pod + ": the Kubernetes API responded with status " + code
                                + ". Check the pod and its node.";
            }
        }
        return "Cannot forward a port of " + pod + ": " + FailureText.of(failure);
    }

    private void send(WebSocket remote) {
        byte[] message = new byte[MESSAGE_MAX_BYTES];
        message[0] = DATA_CHANNEL;
        try (local) {
            InputStream in = local.getInputStream();
            int read = in.read(message, 1, message.length - 1);
            while (read > 0 && remote.send(ByteBuffer.wrap(message, 0, 1 + read))) {
                while (remote.queueSize() > 0 && !ended) {
                    LockSupport.parkNanos(SEND_POLL_NANOS);
                }
                read = in.read(message, 1, message.length - 1);
            }
        } catch (IOException closed) {
            // The caller has reset its socket.
        } finally {
            remote.sendClose(NORMAL_CLOSURE, "closed");
        }
    }

    @Override
    public void onMessage(WebSocket remote, ByteBuffer message) {
        if (message.hasRemaining() && message.get() == DATA_CHANNEL) {
            if (portReceived) {
                deliver(message);
            }
            portReceived = true;
        }
        remote.request();
    }

    private void deliver(ByteBuffer message) {
        byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        try {
            local.getOutputStream().write(bytes);
        } catch (IOException closed) {
            // The caller has closed its socket, so the sending thread ends the connection.
        }
    }

    @Override
    public void onClose(WebSocket remote, int code, String reason) {
        end();
    }

    @Override
    public void onError(WebSocket remote, Throwable failure) {
        end();
    }

    /** The caller reads what has arrived, and then the end of the stream. */
    private void end() {
        ended = true;
        try {
            local.shutdownOutput();
        } catch (IOException closed) {
            // The caller has closed its socket first.
        }
    }
}
