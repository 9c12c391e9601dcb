package dev.tepui.crd.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Evaluates the dashboards' queries with promtool. The input series have only the target labels that the scrape
 * configuration in the manual adds.
 */
@SystemTest
class DashboardQueriesTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path MANUAL = Path.of("../docs/monitoring.md");
    private static final Path FIXTURES = Path.of("src/test/resources/dashboards");
    private static final String MEMBERS = "tepui-storage-nodes";
    private static final String OPERATOR = "tepui-operator";

    private final List<Map<String, String>> series = new ArrayList<>();
    private final List<Map<String, Object>> expectations = new ArrayList<>();

    @TempDir
    private Path temporary;

    @Test
    void shouldDocumentAValidScrapeConfiguration() throws Exception {
        // Debian builds promtool without Kubernetes service discovery.
        String withoutDiscovery = scrapeConfiguration().replaceAll(" +kubernetes_sd_configs:\n +- role: pod\n", "");
        Path file = Files.writeString(temporary.resolve("prometheus.yml"), withoutDiscovery);

        Promtool.run("check", "config", "--syntax-only", file.toString());
    }

    @Test
    void shouldShowDataForAnIdlePoolUnlessTheFeatureIsOff() throws Exception {
        for (String zone : List.of("a", "b", "c")) {
            scrapeMember(zone, fixture("idle-member.txt"));
        }
        scrape(OPERATOR, "tepui-system", "tepui-operator-0", fixture("idle-operator.txt"));

        for (Panel panel : Panel.all()) {
            expect(hasData(panel), panel.hasNoValueText() ? Map.of() : Map.of("{}", 1));
        }
        expect(Panel.named("pool: Ready members").query(), Map.of("{}", 1));
        expect(Panel.named("table: Throttled requests").query(), Map.of("{operation='none'}", 0));
        expect(Panel.named("table: Consumed read capacity").query(), Map.of("{table='orders'}", 0));
        evaluate();
    }

    @Test
    void shouldShowNoZerosWhenNothingIsScraped() throws Exception {
        Panel.all().forEach(panel -> expect(hasData(panel), Map.of()));

        evaluate();
    }

    @Test
    void shouldReplaceTheZerosWhenCountersAppear() throws Exception {
        scrapeMember("a", fixture("idle-member.txt"));
        scrapeMember(
                "a",
                List.of(
                        "tepui_requests_total{operation='PutItem',table='orders',result='ThrottlingException'} 0+60x20",
                        "tepui_consumed_read_units_total{table='orders'} 0+120x20",
                        "tepui_table_request_seconds_sum{operation='GetItem',table='orders'} 0+30x20",
                        "tepui_table_request_seconds_count{operation='GetItem',table='orders'} 0+60x20",
                        "tepui_table_request_seconds_sum{operation='Scan',table='orders'} 1x20",
                        "tepui_table_request_seconds_count{operation='Scan',table='orders'} 1x20",
                        "tepui_table_latency_seconds_bucket{operation='GetItem',table='orders',le='1.0'} 0+60x20",
                        "tepui_table_latency_seconds_bucket{operation='GetItem',table='orders',le='+Inf'} 0+60x20",
                        "tepui_provisioned_write_units{table='orders'} 5x20"));

        expect(Panel.named("table: Throttled requests").query(), Map.of("{operation='PutItem'}", 1));
        expect(Panel.named("table: System errors").query(), Map.of("{operation='none'}", 0));
        expect(Panel.named("table: Consumed read capacity").query(), Map.of("{table='orders'}", 2));
        expect(Panel.named("table: Mean latency of successful requests").query(), Map.of("{operation='GetItem'}", 0.5));
        expect(Panel.named("table: Median latency").query(), Map.of("{operation='GetItem'}", 0.5));
        expect(Panel.named("teams: Read units").query(), Map.of("{namespace='shop'}", 1_200));
        expect(hasData(Panel.named("teams: Highest capacity utilization")), Map.of("{}", 1));
        evaluate();
    }

    @Test
    void shouldTurnRedWhenAMemberIsNotReadyOrNotScraped() throws Exception {
        Panel panel = Panel.named("pool: Ready members");
        scrapeMember("a", List.of("tepui_ready{} 1x20", "tepui_pool_members{} 3x20"));
        scrapeMember("b", List.of("tepui_ready{} 0x20", "tepui_pool_members{} 3x20"));

        assertThat(panel.json().at("/fieldConfig/defaults/thresholds/steps"))
                .isEqualTo(YAML.readTree("[{color: red, value: null}, {color: green, value: 1}]"));
        expect(panel.query(), Map.of("{}", 1.0 / 3));
        evaluate();
    }

    @Test
    void shouldCountEachGroupOnceWhileItsLeaderChanges() throws Exception {
        for (String metric : List.of("tepui_table_items", "tepui_table_bytes")) {
            String scrapedTwice = metric + "{table='orders',group='0'} ";
            String notScraped = metric + "{table='orders',group='1'} ";
            scrapeMember("a", List.of(scrapedTwice + "100x17", notScraped + "20x16,stale"));
            scrapeMember("b", List.of(scrapedTwice + "_x17,100x3", notScraped + "_x18,20x2"));
            scrapeMember("c", List.of(metric + "{table='orders'} 3x20"));
        }

        expect(Panel.named("table: Item count").query(), Map.of("{}", 123));
        expect(Panel.named("table: Table size").query(), Map.of("{}", 123));
        evaluate();
    }

    @Test
    void shouldShowAWriteStallThatHasNotEnded() throws Exception {
        scrapeMember("a", List.of("tepui_store_writes_stopped{} 1x20", "tepui_store_write_stall_seconds_total{} 0x20"));
        scrapeMember(
                "b", List.of("tepui_store_writes_stopped{} 0x20", "tepui_store_write_stall_seconds_total{} 0+30x20"));

        expect(
                Panel.named("pool: Write stalls").queries().getFirst(),
                Map.of("{pod='default-a-0'}", 1, "{pod='default-b-0'}", 0.5));
        evaluate();
    }

    @Test
    void shouldNotCountMemoryThatIsChargedToTheBlockCacheTwice() throws Exception {
        scrapeMember(
                "a",
                List.of(
                        "tepui_store_memory_bytes{purpose='block_cache'} 100x20",
                        "tepui_store_memory_bytes{purpose='block_cache_pinned'} 50x20",
                        "tepui_store_memory_bytes{purpose='memtables'} 40x20",
                        "tepui_store_memory_bytes{purpose='table_readers'} 1x20"));

        expect(Panel.named("pool: Memory usage").queries().get(2), Map.of("{pod='default-a-0'}", 101));
        evaluate();
    }

    /** Returns a query whose result is 1 if the panel shows a number, and empty otherwise. NaN is not a number. */
    private static String hasData(Panel panel) {
        return panel.queries().stream()
                .map(query -> "group((" + query + ") >= 0)")
                .collect(Collectors.joining(" or ", "# " + panel.name() + "\n", ""));
    }

    private static String scrapeConfiguration() throws IOException {
        String manual = Files.readString(MANUAL);
        int start = manual.indexOf("scrape_configs:");
        return manual.substring(start, manual.indexOf("```", start));
    }

    private static List<String> fixture(String name) throws IOException {
        return Files.readAllLines(FIXTURES.resolve(name)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private void scrapeMember(String zone, List<String> lines) throws IOException {
        scrape(MEMBERS, "shop", "default-" + zone + "-0", lines);
    }

    /** Adds input series, given as {@code name{labels} value,value}, with the target labels of a job in the manual. */
    private void scrape(String job, String namespace, String pod, List<String> lines) throws IOException {
        Map<String, String> discovered = Map.of(
                "__meta_kubernetes_namespace",
                namespace,
                "__meta_kubernetes_pod_name",
                pod,
                "__meta_kubernetes_pod_label_tepui_dev_pool",
                "default",
                "__meta_kubernetes_pod_label_tepui_dev_zone",
                pod.split("-")[1]);
        StringBuilder labels = new StringBuilder("{job='%s',instance='%s',".formatted(job, pod));
        for (JsonNode config : YAML.readTree(scrapeConfiguration()).path("scrape_configs")) {
            if (config.path("job_name").asText().equals(job)) {
                for (JsonNode rule : config.findParents("target_label")) {
                    String value =
                            discovered.getOrDefault(rule.at("/source_labels/0").asText(), "");
                    labels.append("%s='%s',".formatted(rule.path("target_label").asText(), value));
                }
            }
        }
        for (String line : lines) {
            int end = line.lastIndexOf(' ');
            String values = line.substring(end + 1).replace(',', ' ');
            series.add(Map.of("series", line.substring(0, end).replace("{", labels), "values", values));
        }
    }

    /** Expects exactly the given samples, keyed by their labels. */
    private void expect(String query, Map<String, Number> samples) {
        List<Map<String, Object>> expected = samples.entrySet().stream()
                .map(sample -> Map.<String, Object>of("labels", sample.getKey(), "value", sample.getValue()))
                .toList();
        expectations.add(Map.of("expr", query, "eval_time", "17m", "exp_samples", expected));
    }

    private void evaluate() throws IOException, InterruptedException {
        Path file = temporary.resolve("panels_test.yaml");
        Map<String, Object> test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", expectations);
        YAML.writeValue(
                file.toFile(), Map.of("rule_files", List.of(AlertsTest.RULES.toString()), "tests", List.of(test)));
        Promtool.run("test", "rules", file.toString());
    }
}
