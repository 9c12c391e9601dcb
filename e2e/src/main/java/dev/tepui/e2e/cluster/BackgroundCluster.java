package dev.tepui.e2e.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A handle to a local cluster that runs as a background process, either newly started or already running. It prints
 * progress for the user.
 */
final class BackgroundCluster implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int CALL_TIMEOUT_MS = 2000;
    private static final String NAMESPACE = "default";

    private final ClusterHome home;
    private final ProcessHandle process;

    /** Ctrl-C during startup stops the background process, unless it was already running. */
    private final Optional<Thread> onInterrupt;

    private KubernetesClient client;

    /** Starts the cluster unless it is already running. */
    BackgroundCluster(ClusterHome home) {
        this.home = home;
        BackgroundProcess background = new BackgroundProcess(home);
        Optional<ProcessHandle> present = background.find();
        if (present.isPresent()) {
            System.out.println("The local cluster is already running");
        }
        process = present.orElseGet(background::start);
        onInterrupt = present.isPresent() ? Optional.empty() : Optional.of(new Thread(() -> background.stop(process)));
        onInterrupt.ifPresent(Runtime.getRuntime()::addShutdownHook);
    }

    /** Keeps the cluster running after this process exits for any reason. */
    void keep() {
        onInterrupt.ifPresent(Runtime.getRuntime()::removeShutdownHook);
    }

    /** Returns the region of the default pool. */
    String region() {
        return home.region();
    }

    /** Returns a client with full permissions; available once the cluster has started. */
    KubernetesClient client() {
        return client;
    }

    /** Prints the background process's progress until it is ready. */
    void awaitStart() {
        Instant deadline = Instant.now().plus(START_TIMEOUT);
        int reported = 0;
        while (Instant.now().isBefore(deadline)) {
            List<String> lines = lines(home.progressFile());
            for (String line : lines.subList(reported, lines.size())) {
                if (line.equals(RunCommand.READY)) {
                    client = connect(home);
                    return;
                }
                if (line.startsWith(RunCommand.FAILED)) {
                    throw new IllegalStateException(line.substring(RunCommand.FAILED.length()));
                }
                System.out.println(line);
            }
            reported = lines.size();
            if (BackgroundProcess.awaitEnd(process, Instant.now().plus(POLL_INTERVAL))
                    && reported == lines(home.progressFile()).size()) {
                throw new IllegalStateException("the background process exited; see " + home.clusterLog());
            }
        }
        throw new IllegalStateException(
                "the background process did not start within " + START_TIMEOUT.toSeconds() + " seconds");
    }

    /** Returns only complete lines; a partial line is picked up by the next poll. */
    private static List<String> lines(Path file) {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KubernetesClient connect(ClusterHome home) {
        try {
            return new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(Files.readString(home.kubeconfig())))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies the resources of a file, and waits until they are ready. */
    void apply(Path example) {
        submit(example).forEach(this::awaitReady);
    }

    /** Applies the resources of an example without waiting, and returns them. */
    List<HasMetadata> submit(Path example) {
        System.out.println("Applying examples/" + example.getFileName());
        try (var stream = Files.newInputStream(example)) {
            return submit(client.load(stream).items());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + example, e);
        }
    }

    /** Applies the resources of a manifest, and waits until they are ready. */
    void apply(String manifest) {
        submit(client.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8)))
                        .items())
                .forEach(this::awaitReady);
    }

    private List<HasMetadata> submit(List<HasMetadata> resources) {
        for (HasMetadata resource : resources) {
            if (resource.getMetadata().getNamespace() == null) {
                resource.getMetadata().setNamespace(NAMESPACE);
            }
            client.resource(resource).forceConflicts().serverSideApply();
        }
        return resources;
    }

    /**
     * Waits until the default pool accepts requests, and writes its endpoint and access key to the environment file.
     */
    void awaitPool() {
        URI endpoint = QuickstartOutput.endpoint(home);
        awaitResponse(endpoint);
        awaitOperator();
        QuickstartOutput.writeEnvironment(home, endpoint, key());
    }

    /**
     * CreateTable needs the operator too. Waits until it has reconciled the pool since the start and found it ready.
     */
    private void awaitOperator() {
        String request = Instant.now().toString();
        var pool = client.genericKubernetesResources("tepui.dev/v1alpha1", "StoragePool")
                .inNamespace(NAMESPACE)
                .withName("default");
        pool.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"tepui.dev/reconcile-requested-at\":\"" + request + "\"}}}");
        AtomicReference<String> last = new AtomicReference<>();
        pool.waitUntilCondition(
                now -> now != null && request.equals(now.get("status", "lastHandledReconcileAt")) && isReady(now, last),
                READY_TIMEOUT.toSeconds(),
                TimeUnit.SECONDS);
    }

    /**
     * Returns the access key of the default pool. For a pool created by an earlier release, the operator may still be
     * creating it.
     */
    private Map<String, String> key() {
        Map<String, String> key = new TreeMap<>();
        client.secrets()
                .inNamespace(NAMESPACE)
                .withName("default-credentials")
                .waitUntilCondition(
                        secret -> secret != null && secret.getData() != null,
                        READY_TIMEOUT.toSeconds(),
                        TimeUnit.SECONDS)
                .getData()
                .forEach((name, value) ->
                        key.put(name, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return key;
    }

    void awaitReady(HasMetadata resource) {
        String name = resource.getKind() + " " + resource.getMetadata().getName();
        AtomicReference<String> last = new AtomicReference<>("no condition yet");
        System.out.println("Waiting until " + name + " is ready");
        try {
            client.genericKubernetesResources(resource.getApiVersion(), resource.getKind())
                    .inNamespace(resource.getMetadata().getNamespace())
                    .withName(resource.getMetadata().getName())
                    .waitUntilCondition(current -> isReady(current, last), READY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (KubernetesClientTimeoutException e) {
            throw new IllegalStateException(
                    name + " did not become ready within " + READY_TIMEOUT.toSeconds() + " seconds: " + last.get(), e);
        }
    }

    /** A restarted cluster has stale conditions, so only a response from the endpoint proves readiness. */
    private void awaitResponse(URI endpoint) {
        Instant deadline = Instant.now().plus(READY_TIMEOUT);
        while (Instant.now().isBefore(deadline)) {
            if (responds(endpoint)) {
                return;
            }
            if (BackgroundProcess.awaitEnd(process, Instant.now().plus(POLL_INTERVAL))) {
                throw new IllegalStateException("the background process exited; see " + home.clusterLog());
            }
        }
        throw new IllegalStateException(endpoint + " did not respond within " + READY_TIMEOUT.toSeconds() + " seconds");
    }

    /** Only ready pods receive requests, so any response is sufficient. */
    private static boolean responds(URI endpoint) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) endpoint.resolve("/").toURL().openConnection();
            connection.setConnectTimeout(CALL_TIMEOUT_MS);
            connection.setReadTimeout(CALL_TIMEOUT_MS);
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isReady(GenericKubernetesResource resource, AtomicReference<String> last) {
        List<Map<String, Object>> conditions = resource == null ? null : resource.get("status", "conditions");
        if (conditions == null) {
            return false;
        }
        for (Map<String, Object> condition : conditions) {
            if ("Ready".equals(condition.get("type"))) {
                String now = condition.get("reason") + ": " + condition.get("message");
                if (!"True".equals(condition.get("status")) && !now.equals(last.getAndSet(now))) {
                    System.out.println("  " + now);
                }
                return "True".equals(condition.get("status"));
            }
        }
        return false;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
