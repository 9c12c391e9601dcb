package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.kube.server.KubernetesPrograms;
import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.MissingToolException;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.e2e.project.Terminal;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A real Kubernetes cluster with a kubelet in each of the zones a, b and c, which runs the images of this checkout. The
 * operator is installed as described in the manual. Example test:
 *
 * <pre>{@code
 * class PowerCutTest {
 *     @KubernetesTest
 *     void shouldLoseNothing(RealCluster cluster) throws InterruptedException {
 *         String namespace = cluster.newPool("power-cut");   // "default", with the table "orders"
 *         try (DynamoDbClient client = cluster.dynamoDb(namespace); Ledger ledger = new Ledger(client, "orders")) {
 *             cluster.cutPower("c");
 *             …
 *             ledger.stop();
 *             ledger.assertNothingLost();
 *         }
 *         cluster.deleteNamespace(namespace);
 *     }
 * }
 * }</pre>
 *
 * <p>All tests share one cluster, so leave it as you found it: with all nodes running and your namespace deleted.
 * {@code make test-one} builds the images first.
 */
final class RealCluster implements AutoCloseable {
    /** The address at which pods reach the tests, unless the cluster has only IPv6. */
    static final String HOST = "10.111.0.254";

    private static final String VERSION = "0.1.0";

    /** Three times as long as it usually takes. */
    private static final Duration START = Duration.ofSeconds(150);
    /** Only one cluster can run at a time, and another build may be using it. */
    private static final Duration TURN = Duration.ofMinutes(21);
    /** The exit code of {@code e2e/kubernetes/up} if this machine lacks a prerequisite. */
    private static final int NOT_POSSIBLE = 69;

    private static final ProjectFiles PROJECT = ProjectFiles.find();

    private final ChildProcess kubernetes;
    private final Terminal terminal;

    private RealCluster(ChildProcess kubernetes, Path directory) {
        this.kubernetes = kubernetes;
        this.terminal = new Terminal(directory.resolve("env"));
    }

    /**
     * Starts Kubernetes and installs the operator.
     *
     * @throws MissingPrerequisiteException when there are no images, or this machine cannot run it
     */
    static RealCluster start() {
        List<Path> images = PROJECT.images();
        if (images.isEmpty()) {
            throw new MissingToolException("the images are not built, or older than the programs: make images");
        }
        Path directory = PROJECT.root().resolve("e2e/target/kubernetes");
        try {
            Files.createDirectories(directory);
            List<String> command = new ArrayList<>(
                    List.of(PROJECT.root().resolve("e2e/kubernetes/up").toString(), directory.toString()));
            images.forEach(image -> command.add(image.toString()));
            Map<String, String> environment = KubernetesPrograms.find()
                    .map(programs ->
                            Map.of("TEPUI_KUBERNETES", programs.getParent().toString()))
                    .orElse(Map.of());
            RealCluster cluster = startKubernetes(command, environment, directory);
            try {
                cluster.run(ManualCommands.of("docs/install.md", "Install").getFirst());
                return cluster;
            } catch (RuntimeException | Error e) {
                cluster.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start Kubernetes", e);
        }
    }

    private static RealCluster startKubernetes(List<String> command, Map<String, String> environment, Path directory)
            throws IOException {
        Path log = Files.createTempFile("kubernetes", ".log");
        RealCluster cluster = new RealCluster(ChildProcess.start(command, environment, directory, log), directory);
        try {
            cluster.awaitStart(log);
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private void awaitStart(Path log) {
        try {
            kubernetes.awaitUntil("no other cluster runs", () -> read(log).contains("starting"), TURN);
            kubernetes.awaitUntil("Kubernetes is ready", () -> read(log).contains("ready: "), START);
        } catch (IllegalStateException e) {
            if (!kubernetes.isAlive() && kubernetes.exitCode() == NOT_POSSIBLE) {
                String reason = read(log).strip();
                throw reason.contains("Missing: the program")
                        ? new MissingToolException(reason)
                        : new MissingPrerequisiteException(reason);
            }
            throw new IllegalStateException(e.getMessage() + ": " + read(log), e);
        }
    }

    /** Runs a shell command in the project directory, with kubectl and helm available, and returns its output. */
    String run(String command) {
        return terminal.run(command);
    }

    /**
     * Creates a namespace for one test, with a ready table {@code orders} and its pool {@code default}, which has one
     * member on each node.
     *
     * @param manifests are applied first, and may specify the pool
     * @return the name of the namespace
     */
    String newPool(String purpose, String... manifests) {
        String namespace = newTable(purpose, manifests);
        awaitAllMembersReady(namespace);
        return namespace;
    }

    /** Like {@link #newPool}, for a pool with any zones. */
    String newTable(String purpose, String... manifests) {
        String namespace = purpose + "-" + UUID.randomUUID().toString().substring(0, 8);
        run("kubectl create namespace " + namespace);
        apply(namespace, Manifests.credentials("default"));
        List.of(manifests).forEach(manifest -> apply(namespace, manifest));
        apply(namespace, Manifests.table("orders"));
        run("kubectl wait --for=condition=Ready --timeout=180s --namespace " + namespace + " table.tepui.dev/orders");
        return namespace;
    }

    void apply(String namespace, String manifest) {
        terminal.run("kubectl apply --namespace " + namespace + " -f -", manifest);
    }

    /** Deletes a namespace with its tables and pool, regardless of deletion protection, and waits for completion. */
    void deleteNamespace(String namespace) {
        run("kubectl delete namespace " + namespace);
    }

    /** Waits until all members of a pool run and are ready, also those of a node that has just booted. */
    void awaitAllMembersReady(String namespace) {
        await("all members in " + namespace + " are ready")
                .atMost(Duration.ofSeconds(180))
                .ignoreExceptions()
                .until(() -> {
                    List.of("a", "b", "c").forEach(zone -> process(namespace, "default-" + zone + "-0"));
                    return run("kubectl get storagepool default --namespace " + namespace
                                    + " -o jsonpath='{.status.zones[*].readyMembers}'")
                            .equals("1 1 1");
                });
    }

    /** A client of the pool of a namespace, by the address of its Service; the caller closes it. */
    DynamoDbClient dynamoDb(String namespace) {
        return DynamoDbClients.of(endpoint(namespace));
    }

    URI endpoint(String namespace) {
        String address =
                run("kubectl get service default --namespace " + namespace + " -o jsonpath='{.spec.clusterIP}'");
        return URI.create("http://" + (address.contains(":") ? "[" + address + "]" : address) + ":8000");
    }

    /** The process of a pod's only container, to be killed or frozen. */
    ProcessHandle process(String namespace, String pod) {
        String container = run("kubectl get pod " + pod + " --namespace " + namespace
                        + " -o jsonpath='{.status.containerStatuses[0].containerID}'")
                .replace("containerd://", "");
        return ProcessHandle.allProcesses()
                .filter(process -> !container.isEmpty() && groups(process).contains(container))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no process of " + pod + " runs"));
    }

    /** Kills the operator, and deletes its pod, because the kubelet delays each restart of a container for longer. */
    void killOperator() {
        String pod = run("kubectl get pods --namespace tepui-system --selector app.kubernetes.io/component=operator"
                + " -o jsonpath='{.items[0].metadata.name}'");
        process("tepui-system", pod).destroyForcibly();
        run("kubectl delete pod --namespace tepui-system " + pod);
    }

    private static String groups(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"));
        } catch (IOException e) {
            return "it has ended meanwhile";
        }
    }

    /** Simulates a sudden power failure of a zone's node: its processes are killed and it no longer responds. */
    void cutPower(String zone) {
        node("lose", zone);
    }

    /** Starts the node of a zone again, with its disks. */
    void boot(String zone) {
        node("boot", zone);
    }

    /** Partitions a zone's node and pods from the other zones, in both directions. The pods keep running. */
    void partition(String zone) {
        node("part", zone);
    }

    /** Undoes {@link #partition}. */
    void connect(String zone) {
        node("join", zone);
    }

    /** Adds a tag to the storage node image on all nodes, as a target for upgrades. */
    void nameStorageNodeImage(String tag) {
        tag("storage-node", VERSION, tag);
    }

    /** Loads the images of another build, which have the same version as this one, under a tag. */
    void loadImages(Path directory, String tag) {
        for (String image : List.of("operator", "storage-node")) {
            tag(image, VERSION, "present");
            run("e2e/kubernetes/node load " + directory + "/*" + image + "*.tar");
            tag(image, VERSION, tag);
            tag(image, "present", VERSION);
        }
    }

    private void tag(String image, String from, String to) {
        run("e2e/kubernetes/node tag docker.io/tepui/%s:%s docker.io/tepui/%1$s:%s".formatted(image, from, to));
    }

    private void node(String action, String zone) {
        run("e2e/kubernetes/node " + action + " " + zone);
    }

    @Override
    public void close() {
        kubernetes.stop(Duration.ofSeconds(30));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
