package dev.tepui.e2e.kube.server;

import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.e2e.process.MissingToolException;
import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfig;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The Kubernetes API server for a test or a local cluster. The environment selects it:
 *
 * <ol>
 *   <li>{@code TEPUI_TEST_KUBECONFIG}: the API server in this kubeconfig.
 *   <li>{@code KUBE_API_TEST_DIR}: kube-apiserver and etcd, started from this directory. These binaries and kubectl are
 *       either directly in it or in {@code k8s/<version>-<platform>}, the layout of Fabric8's kube-api-test.
 *   <li>Otherwise, this module's in-process API server.
 * </ol>
 */
public final class KubernetesApi implements AutoCloseable {
    /** Label of the nodes that the local kubelet registers. */
    private static final String LOCAL_NODE_LABEL = "tepui.dev/local-cluster";
    /** The first requests run cold code, possibly on a machine that is busy with a build. */
    private static final int REQUEST_TIMEOUT_MS = 60_000;
    /** The library's default of one minute was too short on a busy machine. */
    private static final int START_TIMEOUT_MS = 300_000;

    private static final List<String> BINARIES = List.of("kube-apiserver", "etcd", "kubectl");

    private final Origin origin;
    private final Optional<FilteringProxy> proxy;

    /**
     * The source of the API server.
     *
     * @param description a human-readable description
     * @param kubeconfig the kubeconfig as YAML text
     * @param shared whether the server already existed and outlives this object
     * @param collectsGarbage whether it deletes objects whose owners are deleted; a bare kube-apiserver does not
     * @param stop stops the processes that this class started
     */
    private record Origin(
            String description, String kubeconfig, boolean shared, boolean collectsGarbage, Runnable stop) {
        KubernetesClient client() {
            Config config = new ConfigBuilder(Config.fromKubeconfig(kubeconfig))
                    .withRequestTimeout(REQUEST_TIMEOUT_MS)
                    .build();
            return new KubernetesClientBuilder().withConfig(config).build();
        }
    }

    private KubernetesApi(Origin origin, Optional<FilteringProxy> proxy) {
        this.origin = origin;
        this.proxy = proxy;
    }

    /**
     * Starts or finds the API server.
     *
     * @param options the options of the in-process server. Other servers have their own address and storage; if there
     *     are filters, a proxy in front of the server applies them.
     */
    public static KubernetesApi start(KubeApiServer.Options options) {
        return named().map(origin -> behindFilters(origin, options)).orElseGet(() -> inThisProcess(options));
    }

    /**
     * Like {@link #start}, but uses the kube-apiserver that {@code build/install-clients} has installed instead of the
     * in-process server. That server is shared: it starts once and exits with this process.
     *
     * @throws MissingToolException if it is not installed
     */
    public static KubernetesApi startReal(KubeApiServer.Options options) {
        return named().or(Installed::origin)
                .map(origin -> behindFilters(origin, options))
                .orElseThrow(() -> new MissingToolException("kube-apiserver is not installed"));
    }

    /** The API server that the environment specifies, if any. */
    private static Optional<Origin> named() {
        return path("TEPUI_TEST_KUBECONFIG")
                .map(KubernetesApi::named)
                .or(() -> path("KUBE_API_TEST_DIR").map(binaries -> started(binaries, binaries)));
    }

    private static KubernetesApi behindFilters(Origin origin, KubeApiServer.Options options) {
        if (options.filters().isEmpty()) {
            return new KubernetesApi(origin, Optional.empty());
        }
        try {
            Config config = Config.fromKubeconfig(origin.kubeconfig);
            return new KubernetesApi(origin, Optional.of(FilteringProxy.start(config, options.filters())));
        } catch (RuntimeException e) {
            origin.stop.run();
            throw e;
        }
    }

    /** Holds the single kube-apiserver that this process shares. */
    private static final class Installed {
        private static final Optional<Origin> ORIGIN = KubernetesPrograms.find()
                .map(binaries -> started(binaries, KubernetesPrograms.etcdDirectory(binaries)))
                .map(own -> new Origin(own.description, own.kubeconfig, true, own.collectsGarbage, () -> {}));

        static Optional<Origin> origin() {
            return ORIGIN;
        }
    }

    /** Starts this module's in-process API server, regardless of the environment. */
    public static KubernetesApi inThisProcess(KubeApiServer.Options options) {
        KubeApiServer server = KubeApiServer.start(options);
        Origin origin =
                new Origin("the API server in this process", server.kubeconfigYaml(), false, true, server::close);
        return new KubernetesApi(origin, Optional.empty());
    }

    /** The kubeconfig as YAML text, for clients whose requests should pass through the filters. */
    public String kubeconfig() {
        return proxy.map(FilteringProxy::kubeconfigYaml).orElse(origin.kubeconfig);
    }

    /** Returns a new client that bypasses the proxy, if there is one. The caller closes it. */
    public KubernetesClient client() {
        return origin.client();
    }

    /** Whether the server garbage-collects orphaned objects and the contents of deleted namespaces. */
    public boolean collectsGarbage() {
        return origin.collectsGarbage;
    }

    /** Whether the server already existed and outlives this object, so that the next user sees any leftover objects. */
    public boolean isShared() {
        return origin.shared;
    }

    /** Rejects a cluster that has real nodes, because the simulated kubelet needs exclusive use of the cluster. */
    public void requireNoNodes() {
        if (!origin.shared) {
            return;
        }
        try (KubernetesClient client = client()) {
            List<String> foreign = client.nodes().list().getItems().stream()
                    .filter(node -> !isLocal(node))
                    .map(node -> node.getMetadata().getName())
                    .toList();
            if (!foreign.isEmpty()) {
                throw new IllegalStateException(
                        this + " already has the nodes " + foreign + "; use an API server without nodes");
            }
        }
    }

    private static boolean isLocal(Node node) {
        return node.getMetadata().getLabels() != null
                && node.getMetadata().getLabels().containsKey(LOCAL_NODE_LABEL);
    }

    /** Stops the processes that this object started. */
    @Override
    public void close() {
        proxy.ifPresent(FilteringProxy::close);
        origin.stop.run();
    }

    @Override
    public String toString() {
        return origin.description;
    }

    private static Optional<Path> path(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }

    private static Origin named(Path kubeconfig) {
        String yaml;
        try {
            yaml = Files.readString(kubeconfig);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the kubeconfig that TEPUI_TEST_KUBECONFIG names", e);
        }
        Origin origin = new Origin("the cluster of " + kubeconfig, yaml, true, false, () -> {});
        try (KubernetesClient client = origin.client()) {
            // kube-controller-manager, which collects garbage, puts this object into every namespace.
            boolean hasControllers = client.configMaps()
                            .inNamespace("default")
                            .withName("kube-root-ca.crt")
                            .get()
                    != null;
            return new Origin(origin.description, yaml, true, hasControllers, origin.stop);
        }
    }

    private static Origin started(Path binaries, Path etcdDirectory) {
        try {
            Path directory = Files.createTempDirectory("kube-api-test");
            KubeAPIServer server = new KubeAPIServer(configuration(linked(binaries, etcdDirectory, directory)));
            AtomicBoolean stopped = new AtomicBoolean();
            Runnable stop = () -> {
                if (stopped.compareAndSet(false, true)) {
                    server.stop();
                    DirectoryTree.delete(directory);
                }
            };
            // Both are separate processes, which would outlive a test that does not close them or is terminated.
            Runtime.getRuntime().addShutdownHook(new Thread(stop));
            server.start();
            return new Origin("kube-apiserver of " + binaries, server.getKubeConfigYaml(), false, false, stop);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start kube-apiserver", e);
        }
    }

    /** The configuration of a kube-apiserver that is not reachable from the network. */
    static KubeAPIServerConfig configuration(Path directory) {
        return KubeAPIServerConfigBuilder.anAPIServerConfig()
                .withTestDir(directory.toString())
                .withOfflineMode(true)
                .withUpdateKubeConfig(false)
                .withStartupTimeout(START_TIMEOUT_MS)
                .withApiServerFlag("--bind-address", "127.0.0.1")
                .build();
    }

    /** Links binaries from a flat directory into the layout that the library expects. */
    private static Path linked(Path binaries, Path etcdDirectory, Path directory) throws IOException {
        if (!Files.exists(binaries.resolve("kube-apiserver"))) {
            return binaries;
        }
        Path folder = Files.createDirectories(directory.resolve("k8s").resolve("1.0.0-linux-amd64"));
        for (String name : BINARIES) {
            Path binary = (name.equals("etcd") ? etcdDirectory : binaries).resolve(name);
            if (Files.exists(binary)) {
                Files.createSymbolicLink(folder.resolve(name), binary.toAbsolutePath());
            }
        }
        return directory;
    }
}
