package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.EtcdRequests;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.process.CacheDirectory;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.SearchPath;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** An etcd cluster of local processes on the loopback interface. Every member syncs its log, as by default. */
public final class EtcdCluster {
    public static final String NAME = "etcd";

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration START_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(20);

    /** The largest quota that etcd recommends. It keeps every overwritten value until the next compaction. */
    private static final long QUOTA_BYTES = 8L << 30;

    private record Member(String name, int clientPort, int peerPort) {
        InetSocketAddress address() {
            return new InetSocketAddress(LOOPBACK, clientPort);
        }
    }

    private final Path binary;
    private final Path directory;
    private final List<Member> members = new ArrayList<>();
    private final List<ChildProcess> processes = new ArrayList<>();

    private EtcdCluster(Path binary, Path directory, int size) {
        this.binary = binary;
        this.directory = directory;
        for (int i = 0; i < size; i++) {
            members.add(new Member("etcd-" + i, Ports.allocate(), Ports.allocate()));
        }
    }

    /**
     * Returns the binary on the PATH, or else the one that {@code build/install-clients} installs with Kubernetes.
     *
     * @throws MissingToolException if there is none
     */
    public static Path binary() {
        return SearchPath.find(NAME, CacheDirectory.kubernetes().resolve("bin"))
                .orElseThrow(() -> new MissingToolException("etcd is not installed; run build/install-clients, or put"
                        + " etcd 3.4 or later on the PATH (Debian: etcd-server, conda-forge: etcd)"));
    }

    /** Returns the first line of {@code etcd --version}. */
    public static String version(Path binary) throws IOException {
        Process process = new ProcessBuilder(binary.toString(), "--version").start();
        try (BufferedReader output = process.inputReader()) {
            return Objects.requireNonNullElse(output.readLine(), "etcd Version: unknown");
        }
    }

    /** Starts a cluster and waits until every member serves linearizable reads. */
    static ReplicatedTarget start(Path binary, Path directory, int size) throws IOException {
        EtcdCluster cluster = new EtcdCluster(binary, Files.createDirectories(directory), size);
        try {
            return cluster.start();
        } catch (RuntimeException e) {
            cluster.stop();
            throw e;
        }
    }

    private ReplicatedTarget start() {
        long started = System.nanoTime();
        members.forEach(member -> processes.add(start(member)));
        for (int i = 0; i < members.size(); i++) {
            awaitReady(i);
        }
        Duration startUp = Duration.ofNanos(System.nanoTime() - started);
        List<InetSocketAddress> addresses =
                members.stream().map(Member::address).toList();
        return new ReplicatedTarget(
                new Target(NAME, addresses, List.copyOf(processes), startUp, this::stop), this::restart);
    }

    private ChildProcess start(Member member) {
        String cluster = members.stream()
                .map(each -> each.name() + "=" + url(each.peerPort()))
                .collect(Collectors.joining(","));
        List<String> command = List.of(
                binary.toString(),
                "--name=" + member.name(),
                "--data-dir=" + directory.resolve(member.name()),
                "--listen-client-urls=" + url(member.clientPort()),
                "--advertise-client-urls=" + url(member.clientPort()),
                "--listen-peer-urls=" + url(member.peerPort()),
                "--initial-advertise-peer-urls=" + url(member.peerPort()),
                "--initial-cluster=" + cluster,
                "--quota-backend-bytes=" + QUOTA_BYTES,
                // The interval at which Kubernetes compacts its etcd.
                "--auto-compaction-retention=5m",
                // A warning for every slow request would cost CPU time under load.
                "--logger=zap",
                "--log-level=error");
        return ChildProcess.start(command, Map.of(), directory, directory.resolve(member.name() + ".log"));
    }

    private static String url(int port) {
        return "http://" + LOOPBACK + ":" + port;
    }

    private void restart(int index) {
        processes.get(index).stop(STOP_WITHIN);
        processes.set(index, start(members.get(index)));
        awaitReady(index);
    }

    private void awaitReady(int index) {
        Member member = members.get(index);
        String what = member.name() + " serves reads; logs are in " + directory;
        processes.get(index).awaitUntil(what, () -> servesReads(member.address()), START_WITHIN);
    }

    private static boolean servesReads(InetSocketAddress address) {
        Requests read = EtcdRequests.get(Dataset.customers(1_000));
        try (SequentialConnection connection = new SequentialConnection(address, read.connect(address))) {
            connection.send(read.request(0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Kills the members, because a leader that stops gracefully waits for a successor. */
    private void stop() {
        processes.forEach(ChildProcess::kill);
        processes.forEach(process -> process.awaitExit(STOP_WITHIN));
    }
}
