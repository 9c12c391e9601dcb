package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.kube.server.KubernetesApi;
import dev.tepui.e2e.pool.FakePool;
import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A simulated environment for the real operator: an in-process Kubernetes API, pods that become ready immediately, and
 * fake members that respond like an empty pool.
 */
final class FakeCluster implements AutoCloseable {
    /** The namespace whose pool holds all Tables. */
    static final String TABLES = "tables";

    /** This benchmark uses the loopback addresses that begin with 127.100 to 127.199. */
    private static final int FIRST_NETWORK = 100;

    private static final int NETWORKS = 100;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<String> poolNamespaces = new ArrayList<>();
    private final Map<String, FakePool> pools = new HashMap<>();
    private final KubernetesClient client;
    private final OperatorRun operator;

    FakeCluster(ProjectFiles project, Path work, Scale scale) throws IOException {
        try {
            KubernetesApi server = opened(KubernetesApi.inThisProcess(KubeApiServer.Options.inMemory()));
            client = opened(server.client());
            define(project);
            for (int i = 0; i < scale.namespaces(); i++) {
                poolNamespaces.add("pool-" + i);
            }
            List<String> namespaces = new ArrayList<>(poolNamespaces);
            namespaces.add(TABLES);
            namespaces.forEach(this::createNamespace);
            String network = fakePools(namespaces, work.resolve("hosts"));
            opened(new FakePods(client));
            Map<String, String> environment = Map.of(
                    "KUBECONFIG",
                    Files.writeString(work.resolve("kubeconfig"), server.kubeconfig())
                            .toString(),
                    "TEPUI_POOL_REFRESH",
                    scale.refresh().toString(),
                    "TEPUI_TABLE_REFRESH",
                    scale.refresh().toString(),
                    // Measure the cost of a deletion, not its wait for another resource.
                    "TEPUI_TABLE_RENAMING",
                    "0s",
                    "TEPUI_UNDO_PERIOD",
                    "0s");
            operator = opened(new OperatorRun(project, work, environment, network + ".255.1"));
            operator.start();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    KubernetesClient client() {
        return client;
    }

    OperatorRun operator() {
        return operator;
    }

    /** Returns the namespaces that contain only a pool. */
    List<String> poolNamespaces() {
        return List.copyOf(poolNamespaces);
    }

    /** The pool that holds all Tables. */
    FakePool poolOfTables() {
        return pools.get(TABLES);
    }

    /** Stops everything in the reverse order of its start. */
    @Override
    public void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("a part of the benchmark did not stop", e);
            }
        }
    }

    private void define(ProjectFiles project) throws IOException {
        for (Path file : project.customResourceDefinitions()) {
            try (InputStream yaml = Files.newInputStream(file)) {
                client.load(yaml)
                        .items()
                        .forEach(definition -> client.resource(definition).create());
            }
        }
    }

    private void createNamespace(String name) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    /** Starts the members of all pools, and returns the first two octets of their addresses. */
    private String fakePools(List<String> namespaces, Path hostsFile) throws IOException {
        int first = (int) (ProcessHandle.current().pid() % NETWORKS);
        BindException taken = null;
        for (int i = 0; i < NETWORKS; i++) {
            String network = "127." + (FIRST_NETWORK + (first + i) % NETWORKS);
            try {
                StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
                for (String namespace : namespaces) {
                    FakePool pool = opened(new FakePool(network + "." + pools.size(), namespace, client));
                    pools.put(namespace, pool);
                    hosts.append(pool.hosts());
                }
                Files.writeString(hostsFile, hosts);
                return network;
            } catch (BindException e) {
                // A run in another checkout has already bound the first address.
                taken = e;
            }
        }
        throw taken;
    }

    private <T extends AutoCloseable> T opened(T part) {
        open.push(part);
        return part;
    }
}
