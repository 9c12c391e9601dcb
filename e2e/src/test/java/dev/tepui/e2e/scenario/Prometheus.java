package dev.tepui.e2e.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.Ports;
import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Runs a private Prometheus server that scrapes the given targets and discards its data when it is closed. */
final class Prometheus implements AutoCloseable {
    /** Short, so that rates are available soon, but long enough for slow scrapes on a busy machine. */
    static final String INTERVAL = "2s";

    /** The value that Grafana would use for {@code $__rate_interval}, or slightly more. */
    static final String RATE_INTERVAL = "20s";

    static final String OPERATOR_NAMESPACE = "tepui-system";
    static final String OPERATOR_JOB = "tepui-operator";

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ALERTS = ProjectFiles.find().root().resolve("helm/tepui/alerts/tepui.yaml");

    private final HttpClient http = HttpClient.newHttpClient();
    private final ChildProcess process;
    private final int port;

    /**
     * A scrape target.
     *
     * @param job the job name; all targets of a job have the same path
     * @param address the host and port
     * @param labels the labels that service discovery and relabelling would add
     */
    private record Target(String job, String address, String path, Map<String, String> labels) {}

    private Prometheus(ChildProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Starts Prometheus with its files in the directory, and waits until it responds. It scrapes all Tepui components.
     */
    static Prometheus start(Path directory, TestCluster cluster) {
        return start(directory, targets(cluster));
    }

    /**
     * Storage nodes with the labels that the PodMonitor gives their samples, the operator with the ServiceMonitor's.
     */
    private static List<Prometheus.Target> targets(TestCluster cluster) {
        List<Prometheus.Target> targets = new ArrayList<>();
        for (Pod pod : cluster.members(TestCluster.POOL)) {
            Map<String, String> labels = Map.of(
                    "namespace", pod.getMetadata().getNamespace(),
                    "pod", pod.getMetadata().getName(),
                    "container", "storage-node",
                    "endpoint", "admin",
                    "tepui_dev_pool", pod.getMetadata().getLabels().get("tepui.dev/pool"),
                    "tepui_dev_zone", pod.getMetadata().getLabels().get("tepui.dev/zone"));
            targets.add(new Target(
                    OPERATOR_NAMESPACE + "/tepui-storage-nodes",
                    pod.getStatus().getPodIP() + ":8020",
                    "/metrics",
                    labels));
        }
        URI operator = cluster.cluster().operatorEndpoint();
        targets.add(new Target(
                OPERATOR_JOB,
                operator.getAuthority(),
                "/q/metrics",
                Map.of(
                        "namespace", OPERATOR_NAMESPACE,
                        "pod", "tepui-operator-0",
                        "container", "operator",
                        "endpoint", "http",
                        "service", "tepui-operator")));
        return targets;
    }

    private static Prometheus start(Path directory, List<Target> targets) {
        int port = Ports.allocate();
        try {
            Path configuration = directory.resolve("prometheus.yml");
            // JSON is YAML.
            Files.writeString(configuration, JSON.writeValueAsString(configuration(targets, rules(directory))));
            ChildProcess process = ChildProcess.start(
                    List.of(
                            "prometheus",
                            "--config.file=" + configuration,
                            "--storage.tsdb.path=" + directory.resolve("data"),
                            "--web.listen-address=127.0.0.1:" + port),
                    Map.of(),
                    directory,
                    directory.resolve("prometheus.log"));
            Prometheus prometheus = new Prometheus(process, port);
            process.awaitUntil("Prometheus is ready", prometheus::isReady, PATIENCE);
            return prometheus;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The chart's rules, and those that a platform team adds. */
    private static List<String> rules(Path directory) throws IOException {
        Path prices = directory.resolve("prices.yaml");
        YAMLMapper yaml = new YAMLMapper();
        yaml.writeValue(
                prices.toFile(),
                yaml.readTree(ProjectFiles.find().example("prices.yaml").toFile())
                        .path("spec"));
        return List.of(ALERTS.toString(), prices.toString());
    }

    private static Map<String, Object> configuration(List<Target> targets, List<String> rules) {
        List<Map<String, Object>> jobs = targets.stream()
                .map(Target::job)
                .distinct()
                .map(job -> job(
                        job,
                        targets.stream()
                                .filter(target -> target.job().equals(job))
                                .toList()))
                .toList();
        return Map.of(
                "global",
                Map.of("scrape_interval", INTERVAL, "scrape_timeout", INTERVAL, "evaluation_interval", INTERVAL),
                "rule_files",
                rules,
                "scrape_configs",
                jobs);
    }

    private static Map<String, Object> job(String name, List<Target> targets) {
        List<Map<String, Object>> configs = targets.stream()
                .map(target -> Map.<String, Object>of("targets", List.of(target.address()), "labels", target.labels()))
                .toList();
        return Map.of("job_name", name, "metrics_path", targets.getFirst().path(), "static_configs", configs);
    }

    private boolean isReady() {
        try {
            return get("/-/ready").statusCode() == OK;
        } catch (UncheckedIOException notListening) {
            return false;
        }
    }

    /**
     * The number of series with a numeric value that a query currently returns.
     *
     * @throws IllegalArgumentException if Prometheus rejects the query
     */
    long series(String query) {
        return read("/api/v1/query?query=" + encode(query))
                .path("result")
                .valueStream()
                .filter(sample -> !sample.path("value").path(1).asText().equals("NaN"))
                .count();
    }

    /** Whether the expression of one of the chart's alerts is true, so that the alert would fire if it persisted. */
    boolean isPending(String alert) {
        try {
            String expression = new YAMLMapper()
                    .readTree(ALERTS.toFile())
                    .at("/groups/0/rules")
                    .valueStream()
                    .filter(rule -> rule.path("alert").asText().equals(alert))
                    .map(rule -> rule.path("expr").asText())
                    .findFirst()
                    .orElseThrow();
            return series(expression) > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Evaluates Grafana's {@code label_values(selector, label)}. */
    Set<String> labelValues(String selector, String label) {
        Set<String> values = new TreeSet<>();
        read("/api/v1/label/" + label + "/values?match[]=" + encode(selector))
                .valueStream()
                .forEach(value -> values.add(value.asText()));
        return values;
    }

    private JsonNode read(String path) {
        HttpResponse<String> response = get(path.replace("[]", "%5B%5D"));
        if (response.statusCode() != OK) {
            throw new IllegalArgumentException(response.body());
        }
        try {
            return JSON.readTree(response.body()).path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<String> get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(PATIENCE)
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while Prometheus was asked", e);
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        http.close();
        process.stop(GRACE);
    }
}
