package dev.tepui.cli.kubernetes;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.manifest.Names;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Reaches a shared pool through a temporary pod in the tenant's namespace. A tenant must not forward the ports of
 * members, because that would also reach their replication port.
 */
final class RelayRoute implements PoolRoute {
    private static final String IMAGE = "tepui.dev/relay-image";
    private static final String ENDPOINT = "tepui.dev/endpoint";
    private static final String REGION = "tepui.dev/region";
    private static final Duration RUNNING_WITHIN = Duration.ofMinutes(3);

    /** Ends the pod of a command that was killed. */
    private static final Duration LIFETIME = Duration.ofHours(12);

    private final Cluster cluster;
    private final Service alias;
    private final Pod pod;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private RelayRoute(Cluster cluster, Service alias, Pod pod) {
        this.cluster = cluster;
        this.alias = alias;
        this.pod = pod;
    }

    /** The namespace's Service for a shared pool; {@code name} is as for {@link Cluster#pool}. */
    static Optional<Service> aliasOf(Cluster cluster, String name) {
        List<Service> aliases;
        try {
            aliases = cluster.list(Service.class).stream()
                    .filter(service -> annotation(service, IMAGE) != null)
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
        return aliases.stream()
                .filter(alias -> name == null && aliases.size() == 1 || isNamed(alias, name))
                .findFirst();
    }

    private static boolean isNamed(Service alias, String name) {
        String[] parts = (name == null ? Names.DEFAULT_POOL : name).split("/", 2);
        return parts.length == 1
                ? Names.of(alias).equals(parts[0])
                : alias.getSpec().getExternalName().startsWith(parts[1] + "." + parts[0] + ".");
    }

    private static String annotation(Service service, String key) {
        return service.getMetadata().getAnnotations().get(key);
    }

    /** Creates the pod, and waits until it runs. */
    static RelayRoute start(Cluster cluster, Service alias, Consumer<String> notes) {
        RelayRoute route = new RelayRoute(
                cluster, alias, cluster.client().resource(podFor(alias)).create());
        Runtime.getRuntime().addShutdownHook(new Thread(route::close));
        notes.accept("Starting the pod " + Names.of(route.pod) + ", which relays to the shared pool.");
        try {
            cluster.await(
                    route.pod,
                    Readiness::isPodReady,
                    RUNNING_WITHIN,
                    "The relay has not started. See why with: "
                            + Shell.command("kubectl events --for", "pod/" + Names.of(route.pod)));
        } catch (CommandException e) {
            route.close();
            throw e;
        }
        return route;
    }

    /** The pod meets the Pod Security Standard {@code restricted}. */
    static Pod podFor(Service alias) {
        URI endpoint = URI.create(annotation(alias, ENDPOINT));
        return new PodBuilder()
                .withNewMetadata()
                .withGenerateName("tepui-relay-")
                .withLabels(Map.of("app.kubernetes.io/name", "tepui-relay"))
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy("Never")
                .withActiveDeadlineSeconds(LIFETIME.toSeconds())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .addNewContainer()
                .withName("relay")
                .withImage(annotation(alias, IMAGE))
                .withArgs("relay", endpoint.getHost(), Integer.toString(endpoint.getPort()))
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity("50m"), "memory", new Quantity("128Mi")))
                .withLimits(Map.of("cpu", new Quantity("1"), "memory", new Quantity("512Mi")))
                .endResources()
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build();
    }

    @Override
    public String name() {
        return Names.of(alias);
    }

    @Override
    public String region() {
        return annotation(alias, REGION);
    }

    @Override
    public List<Pod> readyPods() {
        return List.of(pod);
    }

    @Override
    public boolean usesTls(Pod relay) {
        return annotation(alias, ENDPOINT).startsWith("https:");
    }

    /** The relay listens only on its loopback interface, which no probe can reach. */
    @Override
    public Duration startUp() {
        return Duration.ofSeconds(30);
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            cluster.client().pods().withName(Names.of(pod)).withGracePeriod(1).delete();
        }
    }
}
