package dev.tepui.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.e2e.kube.api.KubeApiServer;
import dev.tepui.e2e.kube.controller.GarbageCollector;
import dev.tepui.e2e.kube.controller.NamespacedObjects;
import dev.tepui.e2e.kube.server.KubernetesApi;
import dev.tepui.e2e.kube.server.TestApiServer;
import dev.tepui.e2e.pool.FakePool;
import dev.tepui.e2e.process.Metrics;
import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.BindException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the packaged operator as a process against a Kubernetes API and a {@link FakePool}. {@link TestApiServer}
 * selects the API server. Tables and pools are refreshed every second.
 */
final class OperatorUnderTest implements AutoCloseable {
    static final String NAMESPACE = "shop";
    static final String TABLES = "/apis/tepui.dev/v1alpha1/namespaces/shop/tables/";
    static final String POOL = "/apis/tepui.dev/v1alpha1/namespaces/shop/storagepools/default";

    /** The manifest of a small table. Further spec lines can be appended. */
    static final String ORDERS = """
            apiVersion: tepui.dev/v1alpha1
            kind: Table
            metadata:
              name: orders
              namespace: shop
            spec:
              tableName: orders
              billingMode: PAY_PER_REQUEST
              attributeDefinitions:
                - attributeName: customer
                  attributeType: S
              keySchema:
                - attributeName: customer
                  keyType: HASH
            """;

    private static final ProjectFiles PROJECT = ProjectFiles.find();
    private static final Path LOGS = Path.of("target", "operator-process-test");
    private static final int NETWORK_COUNT = 250;
    /**
     * Each instance gets its own network, to avoid connections of the previous instance or of another build on this
     * machine.
     */
    private static final AtomicInteger NETWORKS =
            new AtomicInteger((int) (ProcessHandle.current().pid() % NETWORK_COUNT));

    private final List<String> namespaces = new ArrayList<>();
    private final RequestLog requests = new RequestLog();
    private final KubernetesApi server;
    /** Bypasses the request log. */
    private final KubernetesClient client;

    private final Optional<GarbageCollector> garbageCollector;
    private final ApiClient api;
    private final FakePool pool;
    private final Path hosts;
    private final ProcessBuilder program;
    private Process process;
    private final String address;
    /** Kept after the test, for diagnosing failures. */
    private final Path log;

    /** @param directory a directory for files that may be deleted after the test */
    OperatorUnderTest(Path directory) throws IOException, InterruptedException {
        this(directory, Map.of());
    }

    /** Starts the operator with {@code settings} added to its environment. */
    OperatorUnderTest(Path directory, Map<String, String> settings) throws IOException, InterruptedException {
        server = TestApiServer.start(KubeApiServer.Options.inMemory().withFilter(requests));
        server.requireNoNodes();
        client = server.client();
        api = new ApiClient(
                Config.fromKubeconfig(server.kubeconfig()).getMasterUrl().replaceAll("/$", ""));
        installDefinitions();
        garbageCollector = server.collectsGarbage() ? Optional.empty() : Optional.of(new GarbageCollector(client));
        createNamespace(NAMESPACE);
        pool = fakePool(NAMESPACE);
        hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n" + pool.hosts());
        address = pool.network() + ".9";
        log = Files.createDirectories(LOGS).resolve(pool.network() + ".log");
        program = program(directory, hosts, settings);
        process = program.start();
    }

    /**
     * Installs the CRDs and waits until every kind is served. Until then, kube-apiserver responds with status 429.
     * Fabric8 then closes the connection, which another thread's request may already be using.
     */
    void installDefinitions() throws IOException, InterruptedException {
        List<String> kinds = List.of("storagepools", "tables", "globaltables", "backups", "backupschedules");
        for (String kind : kinds) {
            String yaml = Files.readString(PROJECT.root().resolve("crds/" + kind + ".tepui.dev-v1.yaml"));
            api.apply("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + kind + ".tepui.dev", yaml);
        }
        for (String kind : kinds) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> api.get("/apis/tepui.dev/v1alpha1/" + kind).has("items"));
        }
    }

    /** Creates a namespace that is cleaned before and after the test. */
    void createNamespace(String name) throws IOException, InterruptedException {
        api.apply("/api/v1/namespaces/" + name, "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: " + name + "\n");
        namespaces.add(name);
        removeWhatIsLeft(name);
    }

    /**
     * Creates a namespace with a fake pool of its own, so that tests can share the operator. The caller closes the
     * pool.
     */
    FakePool createNamespaceWithPool(String name) throws IOException, InterruptedException {
        createNamespace(name);
        FakePool added = fakePool(name);
        Files.writeString(hosts, added.hosts(), StandardOpenOption.APPEND);
        return added;
    }

    /** Deletes all objects of a namespace, so that the operator stops reconciling them. */
    void clearNamespace(String name) {
        NamespacedObjects.deleteAll(client, name);
    }

    /** A shared API server would expose leftover objects to the next test. */
    private void removeWhatIsLeft(String namespace) {
        if (server.isShared()) {
            NamespacedObjects.deleteAll(client, namespace);
        }
    }

    private FakePool fakePool(String namespace) throws IOException {
        while (true) {
            int network = Math.floorMod(NETWORKS.getAndIncrement(), NETWORK_COUNT);
            try {
                return new FakePool("127.80." + network, namespace, client);
            } catch (BindException taken) {
                // The network is in use by a test run of another checkout, so try the next one.
                continue;
            }
        }
    }

    private ProcessBuilder program(Path directory, Path hosts, Map<String, String> settings) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), server.kubeconfig());
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(PROJECT.operatorOptions());
        command.addAll(List.of(
                "-Djdk.net.hosts.file=" + hosts, "-jar", PROJECT.operatorJar().toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .putAll(Map.of(
                        "KUBECONFIG", kubeconfig.toString(),
                        "QUARKUS_HTTP_HOST", address,
                        "QUARKUS_HTTP_PORT", "8080",
                        "TEPUI_DEFAULT_POOL_ZONES", "a,b,c",
                        "TEPUI_DEFAULT_POOL_AFTER", "0s",
                        "TEPUI_POOL_REFRESH", "1s",
                        "TEPUI_TABLE_REFRESH", "1s"));
        // Most tests that delete a Table are not renaming it.
        builder.environment().put("TEPUI_TABLE_RENAMING", "0s");
        // The fake pool has a version that cannot keep deleted tables.
        builder.environment().put("TEPUI_UNDO_PERIOD", "0s");
        builder.environment().put("TEPUI_BACKUP_REFRESH", "1s");
        builder.environment().put("TEPUI_PROVISIONING_TLS_URL", tlsUrl());
        builder.environment().put("QUARKUS_HTTP_SSL_PORT", "8443");
        builder.environment().putAll(settings);
        return builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    }

    /** Stops the operator and starts it again. */
    void restart() throws IOException, InterruptedException {
        end();
        process = program.start();
    }

    private void end() throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS))
                .as("the operator ends")
                .isTrue();
    }

    /** Stops the operator, runs its binary with an argument, and returns the exit code. */
    int runInstead(String argument) throws IOException, InterruptedException {
        end();
        List<String> command = new ArrayList<>(program.command());
        command.add(argument);
        Process once = program.command(command).start();
        try {
            assertThat(once.waitFor(60, TimeUnit.SECONDS))
                    .as(argument + " ends")
                    .isTrue();
            return once.exitValue();
        } finally {
            once.destroyForcibly();
        }
    }

    /** Everything that the operator has logged. */
    String log() throws IOException {
        return Files.readString(log);
    }

    ApiClient api() {
        return api;
    }

    FakePool pool() {
        return pool;
    }

    /** The requests sent to the Kubernetes API. */
    RequestLog requests() {
        return requests;
    }

    /** Waits until the operator has reconciled each unpaused Table this often, on average. */
    void awaitTableReconciliations(int times) throws IOException, InterruptedException {
        long active = api.get("/apis/tepui.dev/v1alpha1/tables")
                .get("items")
                .valueStream()
                .filter(table ->
                        !table.at("/metadata/annotations/tepui.dev~1paused").asBoolean())
                .count();
        double enough = tableReconciliations() + times * active;
        await().atMost(Duration.ofMinutes(5)).until(() -> tableReconciliations() >= enough);
    }

    private double tableReconciliations() throws IOException {
        try (InputStream metrics = URI.create(url() + "/q/metrics").toURL().openStream()) {
            return Metrics.parse(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
                    .sum("operator_sdk_controllers_execution_reconcile_seconds_count", "controller=\"table\"");
        }
    }

    /** The URL at which storage nodes of TLS-enabled pools call the operator. */
    String tlsUrl() {
        return "https://" + address + ":8443";
    }

    /** The operator's HTTP endpoint, without a trailing slash. */
    String url() {
        return "http://" + address + ":8080";
    }

    void awaitReady(String path) {
        await().atMost(Duration.ofSeconds(150))
                .failFast("the operator ended", () -> !process.isAlive())
                .until(() -> condition(path, "Ready").path("status").asText(), "True"::equals);
    }

    void awaitReason(String path, String type, String reason) {
        await().atMost(Duration.ofSeconds(90))
                .until(() -> condition(path, type).path("reason").asText(), reason::equals);
    }

    void awaitGone(String path) {
        await().atMost(Duration.ofSeconds(90))
                .until(() -> api.get(path).path("code").asInt() == 404);
    }

    /** Returns a condition of an object, or a missing node if it has none of that type. */
    JsonNode condition(String path, String type) throws IOException, InterruptedException {
        for (JsonNode condition : api.get(path).at("/status/conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        pool.close();
        garbageCollector.ifPresent(GarbageCollector::close);
        namespaces.forEach(this::removeWhatIsLeft);
        client.close();
        server.close();
    }
}
