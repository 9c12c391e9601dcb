package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.testing.ProjectFiles;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Benchmarks the chart's shared pool with many namespaces, each with one Table, against the same pool with few. */
public final class TenantCountScaling {
    private static final int TIMED = 5;
    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final String POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {namespace: default, name: shared}
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
              authentication: Required
              objectStore: {volumeClaim: {claimName: objects}}
              sharing: {namespaceSelector: {}, quota: {tables: 20, storage: 1Gi, writeCapacityUnits: 500}}
            """;

    private final LocalCluster cluster;
    private final String table;
    private int tenants;

    private TenantCountScaling(LocalCluster cluster) throws IOException {
        this.cluster = cluster;
        table = Files.readString(ProjectFiles.find().example("orders.yaml"));
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        try (LocalCluster cluster = targets.cluster(Map.of("TEPUI_DEFAULT_POOL_SHARED", "default/shared"))) {
            cluster.client().resource(POOL).create();
            return new TenantCountScaling(cluster).compare(size.items().getFirst());
        }
    }

    private String compare(long added) throws IOException {
        add(TIMED);
        Map<String, Double> few = measure();
        int before = tenants;
        double seconds = add(added - TIMED);
        Map<String, Double> many = measure();
        MarkdownTable results = new MarkdownTable("figure", before + " tenants", tenants + " tenants", "per tenant");
        few.forEach((figure, value) -> results.add(
                "%s | %,.0f | %,.0f | %.1f", figure, value, many.get(figure), (many.get(figure) - value) / added));
        results.add("%d namespaces at once until Ready, s | | %.0f |", added - TIMED, seconds);
        return results.toString();
    }

    private Map<String, Double> measure() throws IOException {
        List<Double> millis = Stream.generate(() -> 1_000 * add(1)).limit(TIMED).toList();
        long member = ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().commandLine().orElse("").contains("storage-node"))
                .mapToLong(ProcessHandle::pid)
                .max()
                .orElseThrow();
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("First Table until Ready, median ms", Measurement.median(millis));
        figures.put("First Table until Ready, maximum ms", Collections.max(millis));
        figures.put("Live heap of a member, KiB", liveKib(member));
        figures.put(
                "Live heap of the operator, KiB", liveKib(cluster.operatorPid().orElseThrow()));
        return figures;
    }

    /** The histogram follows a full collection. Resident memory would mostly show what the JIT has compiled. */
    private static double liveKib(long pid) throws IOException {
        Process jcmd = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/jcmd", Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = LIVE_BYTES.matcher(histogram);
        if (!total.find()) {
            throw new IOException("jcmd has failed: " + histogram);
        }
        return Long.parseLong(total.group(1)) / 1024.0;
    }

    /** Creates namespaces with a Table, and returns the seconds until all of them are Ready. */
    private double add(long count) {
        long start = System.nanoTime();
        List<String> namespaces =
                Stream.generate(() -> "team-" + tenants++).limit(count).toList();
        for (String namespace : namespaces) {
            cluster.client()
                    .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + namespace + "}")
                    .create();
            cluster.client().resource(table).inNamespace(namespace).create();
        }
        var tables = cluster.client().genericKubernetesResources("tepui.dev/v1alpha1", "Table");
        namespaces.forEach(namespace -> tables.inNamespace(namespace)
                .withName("orders")
                .waitUntilCondition(TenantCountScaling::isReady, 5, TimeUnit.MINUTES));
        return (System.nanoTime() - start) / 1e9;
    }

    private static boolean isReady(GenericKubernetesResource table) {
        List<Map<String, Object>> conditions = table == null ? null : table.get("status", "conditions");
        return conditions != null
                && conditions.stream()
                        .anyMatch(condition ->
                                "Ready".equals(condition.get("type")) && "True".equals(condition.get("status")));
    }
}
