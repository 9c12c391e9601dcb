package dev.tepui.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.PortForward;
import dev.tepui.cli.kubernetes.SlowRequestReader;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.ObservedPool;
import dev.tepui.cli.view.PoolScreen;
import dev.tepui.cli.view.PoolView;
import dev.tepui.cli.view.SlowRequest;
import dev.tepui.cli.view.SlowRequestsScreen;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads the content of a support bundle from the cluster. It reads no Secret, and no log of a sidecar. */
public final class BundleCollector {
    private static final String CORE = "/api/v1";
    private static final String APPS = "/apis/apps/v1";
    private static final String TEPUI = "/apis/tepui.dev/v1alpha1";
    private static final String OPERATOR = "app.kubernetes.io/part-of=tepui,app.kubernetes.io/component=operator";
    private static final String OPERATOR_CONTAINER = "operator";
    private static final int THREAD_DUMP_SECONDS = 20;

    private final Cluster cluster;
    private final SupportBundle bundle;
    private final int logLines;

    /** The resources in the bundle, as kind and name. Only their events are included. */
    private final Set<String> collected = new HashSet<>();

    /** @param logLines how many of the last lines of each log to read */
    public BundleCollector(Cluster cluster, SupportBundle bundle, int logLines) {
        this.cluster = cluster;
        this.bundle = bundle;
        this.logLines = logLines;
    }

    /** Adds the versions of the plugin and of Kubernetes. */
    public void addVersions(String plugin) throws IOException {
        bundle.addText(
                "versions.txt",
                () -> plugin + "\nKubernetes "
                        + cluster.client().getKubernetesVersion().getGitVersion());
    }

    /** Adds a pool, its members, and the Tepui resources of its namespace. */
    public void addPool(ObservedPool observed) throws IOException {
        String namespace = cluster.namespace();
        String pool = Names.POOL_LABEL + "=" + Names.of(observed.pool());
        bundle.addText("status.txt", () -> PoolScreen.of(PoolView.of(observed)));
        for (String type : List.of("storagepools", "tables", "globaltables", "backups", "backupschedules")) {
            addResources("resources/", path(TEPUI, namespace, type), "");
        }
        for (String type : List.of("pods", "services", "configmaps", "persistentvolumeclaims")) {
            addResources("resources/", path(CORE, namespace, type), pool);
        }
        addResources("resources/", path(APPS, namespace, "statefulsets"), pool);
        addResources("resources/", path("/apis/policy/v1", namespace, "poddisruptionbudgets"), pool);
        addResources("resources/", path("/apis/networking.k8s.io/v1", namespace, "networkpolicies"), pool);
        addEvents("events.yaml", namespace);
        bundle.addText("slow-requests.txt", () -> slowRequests(observed.pods()));
        for (Pod member : observed.pods()) {
            String directory = "members/" + Names.of(member) + "/";
            addLogs(directory, member, Names.MEMBER_CONTAINER);
            bundle.addText(directory + "metrics.txt", () -> PortForward.metrics(cluster, member));
            bundle.addText(directory + "threads.txt", () -> threadDump(member, Names.MEMBER_CONTAINER));
        }
    }

    private String slowRequests(List<Pod> members) {
        List<String> lines = new ArrayList<>();
        List<SlowRequest> records = SlowRequestReader.read(cluster, members, Duration.ofDays(1), lines::add);
        lines.add(SlowRequestsScreen.of(records));
        records.forEach(request -> lines.add(request.time() + " " + request.member() + " " + request.facts()));
        return String.join("\n", lines);
    }

    /** Adds the operator's Deployment, pods, events and logs. */
    public void addOperator(String namespace) throws IOException {
        addResources("operator/", path(APPS, namespace, "deployments"), OPERATOR);
        List<Pod> pods = new ArrayList<>();
        bundle.addResources("operator/pods.yaml", () -> {
            JsonNode found = list(path(CORE, namespace, "pods"), OPERATOR, item -> true);
            if (found.isEmpty()) {
                throw new CommandException(
                        "The namespace " + namespace + " has no operator pod. Use --operator-namespace.");
            }
            found.forEach(pod ->
                    pods.add(cluster.client().getKubernetesSerialization().convertValue(pod, Pod.class)));
            return found;
        });
        addEvents("operator/events.yaml", namespace);
        for (Pod pod : pods) {
            addLogs("operator/" + Names.of(pod) + "/", pod, OPERATOR_CONTAINER);
        }
    }

    private void addResources(String directory, String path, String selector) throws IOException {
        String type = path.substring(path.lastIndexOf('/') + 1);
        bundle.addResources(directory + type + ".yaml", () -> list(path, selector, item -> true));
    }

    private void addEvents(String name, String namespace) throws IOException {
        bundle.addResources(
                name,
                () -> list(path(CORE, namespace, "events"), "", event -> {
                    JsonNode subject = event.path("involvedObject");
                    return collected.contains(subject.path("kind").asText() + "/"
                            + subject.path("name").asText());
                }));
    }

    private JsonNode list(String path, String selector, Predicate<JsonNode> wanted) {
        JsonNode list = cluster.json(path + "?labelSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8))
                .orElseThrow(() -> new CommandException("The cluster does not have this resource type."));
        String kind = list.path("kind").asText().replaceFirst("List$", "");
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        for (JsonNode item : list.path("items")) {
            if (wanted.test(item)) {
                items.add(item);
                collected.add(kind + "/" + item.at("/metadata/name").asText());
            }
        }
        return items;
    }

    private static String path(String api, String namespace, String type) {
        return api + "/namespaces/" + namespace + "/" + type;
    }

    private void addLogs(String directory, Pod pod, String name) throws IOException {
        bundle.addLines(
                directory + "current.log",
                () -> container(pod, name).tailingLines(logLines).getLogReader());
        for (ContainerStatus status : pod.getStatus().getContainerStatuses()) {
            if (status.getName().equals(name) && status.getRestartCount() > 0) {
                bundle.addLines(
                        directory + "previous.log",
                        () -> container(pod, name)
                                .terminated()
                                .tailingLines(logLines)
                                .getLogReader());
            }
        }
    }

    private String threadDump(Pod pod, String name) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (ExecWatch jcmd =
                container(pod, name).writingOutput(output).writingError(output).exec("jcmd", "1", "Thread.print")) {
            Integer code = jcmd.exitCode()
                    .exceptionally(failure -> null)
                    .completeOnTimeout(null, THREAD_DUMP_SECONDS, TimeUnit.SECONDS)
                    .join();
            String text = output.toString(StandardCharsets.UTF_8);
            if (code == null || code != 0) {
                throw new CommandException("jcmd did not print a thread dump. "
                        + text.lines()
                                .map(Redaction::ofLine)
                                .reduce((first, second) -> second)
                                .orElse(""));
            }
            return text;
        }
    }

    private ContainerResource container(Pod pod, String name) {
        return cluster.client()
                .pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(Names.of(pod))
                .inContainer(name)
                .withReadyWaitTimeout(0);
    }
}
