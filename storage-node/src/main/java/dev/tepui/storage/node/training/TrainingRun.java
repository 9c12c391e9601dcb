package dev.tepui.storage.node.training;

import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.node.Node;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.node.NodeOpener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a pool of three members under load, so that a JVM with {@code -XX:AOTCacheOutput} records the classes and method
 * profiles of leaders and followers. The members share one JVM, whose compiler then finishes three times as fast. The
 * class is part of the product because an AOT cache is valid only for the class path of its training run. Linux only.
 */
public final class TrainingRun {
    private static final Logger LOG = LoggerFactory.getLogger(TrainingRun.class);
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final int CONNECTIONS_PER_MEMBER = 8;

    /** The cache marks a method for the optimizing compiler only if the training run has compiled it. */
    private static final Duration DURATION = Duration.ofSeconds(60);

    private final Path directory;
    private final int apiPort;
    private final int raftPort;
    private final int adminPort;
    private final int apiTlsPort;
    private final int adminTlsPort;
    private final SocketFactory tlsSockets;

    private TrainingRun(Path directory) throws IOException, InterruptedException, GeneralSecurityException {
        this.directory = directory;
        tlsSockets = TrainingCertificate.create(
                directory.resolve("tls"),
                ZONES.stream().map(TrainingRun::address).toList());
        InetAddress first = InetAddress.getByName(address(ZONES.getFirst()));
        try (ServerSocket api = new ServerSocket(0, 1, first);
                ServerSocket raft = new ServerSocket(0, 1, first);
                ServerSocket admin = new ServerSocket(0, 1, first);
                ServerSocket apiTls = new ServerSocket(0, 1, first);
                ServerSocket adminTls = new ServerSocket(0, 1, first)) {
            apiPort = api.getLocalPort();
            raftPort = raft.getLocalPort();
            adminPort = admin.getLocalPort();
            apiTlsPort = apiTls.getLocalPort();
            adminTlsPort = adminTls.getLocalPort();
        }
    }

    /** The arguments are an empty directory for the data and, optionally, the duration of the load in seconds. */
    public static void main(String[] arguments) {
        try {
            Duration duration = arguments.length > 1 ? Duration.ofSeconds(Long.parseLong(arguments[1])) : DURATION;
            new TrainingRun(Path.of(arguments[0])).run(duration);
        } catch (IOException
                | InterruptedException
                | ExecutionException
                | GeneralSecurityException
                | RuntimeException
                | Error failure) {
            LOG.error("the training run failed", failure);
            Runtime.getRuntime().halt(1);
        }
        // The JVM writes the cache when it exits.
        System.exit(0);
    }

    /** Each process has loopback addresses of its own, so concurrent builds cannot collide. */
    private static String address(String zone) {
        long process = ProcessHandle.current().pid();
        return "127.%d.%d.%d".formatted(200 + process / 256 % 50, process % 256, 1 + ZONES.indexOf(zone));
    }

    private void run(Duration duration) throws IOException, InterruptedException, ExecutionException {
        Files.createDirectories(directory.resolve("objects"));
        Files.writeString(directory.resolve("access.json"), TrainingRequests.ACCESS_FILE);
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Files.write(
                Files.createDirectories(directory.resolve("keys")).resolve("key-1"),
                Base64.getEncoder().encode(key));
        List<Node> nodes = ZONES.stream()
                .map(zone -> Configuration.from(environment(zone)))
                .map(configuration -> NodeOpener.open(configuration, NodeExtension.NONE))
                .toList();
        nodes.forEach(Node::start);
        for (String zone : ZONES) {
            awaitSuccess(zone, adminPort, TrainingRequests.admin("POST /v1/form", "{\"poolId\": \"training\"}"));
        }
        for (String zone : ZONES) {
            for (String route : List.of("/ready", "/v1/status", "/metrics")) {
                awaitSuccess(zone, adminPort, TrainingRequests.admin("GET " + route, ""));
            }
        }
        TrainingRequests requests = TrainingRequests.load();
        for (String request : requests.setUp()) {
            awaitSuccess(ZONES.getFirst(), apiPort, request);
        }
        LOG.info("the training run completed requests={}", sendLoad(requests.workload(), duration));
        // Members that stop together need not wait for a quorum.
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Object> stopped : threads.invokeAll(
                    nodes.stream().map(node -> Executors.callable(node::close)).toList())) {
                stopped.get();
            }
        }
    }

    private Map<String, String> environment(String zone) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "TEPUI_POOL", "training",
                "TEPUI_ZONE", zone,
                "TEPUI_ADDRESS", address(zone),
                "TEPUI_MEMBERS",
                        ZONES.stream().map(each -> each + "/" + address(each)).collect(Collectors.joining(",")),
                "TEPUI_FORM", "operator",
                "TEPUI_DATA_DIR", directory.resolve(zone).toString(),
                "TEPUI_OBJECT_STORE", directory.resolve("objects").toUri().toString(),
                "TEPUI_PORT_API", Integer.toString(apiPort),
                "TEPUI_PORT_RAFT", Integer.toString(raftPort),
                "TEPUI_PORT_ADMIN", Integer.toString(adminPort)));
        // Transactions across groups have their own code.
        environment.put("TEPUI_GROUPS", "3");
        // The disk of a build machine may have less free space than a tenth.
        environment.put("TEPUI_DISK_RESERVE_BYTES", Long.toString(1L << 30));
        environment.put("TEPUI_ENCRYPTION_DIR", directory.resolve("keys").toString());
        // One member has neither authentication nor TLS, so that the profiles cover both modes.
        if (!zone.equals(ZONES.getLast())) {
            environment.put(
                    "TEPUI_ACCESS_FILE", directory.resolve("access.json").toString());
            environment.put("TEPUI_TLS_DIR", directory.resolve("tls").toString());
            environment.put("TEPUI_MEMBER_TLS_DIR", directory.resolve("tls").toString());
            environment.put("TEPUI_PORT_API_TLS", Integer.toString(apiTlsPort));
            environment.put("TEPUI_PORT_ADMIN_TLS", Integer.toString(adminTlsPort));
        }
        return environment;
    }

    private TrainingConnection connect(String zone, int port) throws IOException {
        SocketFactory sockets = port == apiTlsPort ? tlsSockets : SocketFactory.getDefault();
        return new TrainingConnection(sockets, new InetSocketAddress(address(zone), port));
    }

    private void awaitSuccess(String zone, int port, String request) throws IOException {
        try (TrainingConnection connection = connect(zone, port)) {
            connection.sendUntilSuccess(request);
        }
    }

    /** Returns the number of requests. */
    private long sendLoad(List<String> workload, Duration duration) throws InterruptedException, ExecutionException {
        long end = System.nanoTime() + duration.toNanos();
        int connections = ZONES.size() * CONNECTIONS_PER_MEMBER;
        List<Callable<Long>> clients = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            String zone = ZONES.get(i % ZONES.size());
            int port = zone.equals(ZONES.getFirst()) ? apiTlsPort : apiPort;
            int first = i * workload.size() / connections;
            clients.add(() -> sendInTurn(connect(zone, port), workload, first, end));
        }
        long sent = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Long> client : threads.invokeAll(clients)) {
                sent += client.get();
            }
        }
        return sent;
    }

    private static long sendInTurn(TrainingConnection connection, List<String> workload, int first, long endNanos)
            throws IOException {
        int sent = 0;
        try (connection) {
            while (System.nanoTime() - endNanos < 0) {
                connection.sendUntilSuccess(workload.get((first + sent++) % workload.size()));
            }
        }
        return sent;
    }
}
