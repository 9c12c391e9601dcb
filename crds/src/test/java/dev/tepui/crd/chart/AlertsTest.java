package dev.tepui.crd.chart;

import static dev.tepui.crd.chart.Chart.kinds;
import static dev.tepui.crd.chart.Chart.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.crd.evaluation.Evaluator;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the chart's Prometheus rules with promtool. */
class AlertsTest {
    static final Path RULES = Chart.TEPUI.resolve("alerts/tepui.yaml");
    private static final Path UNIT_TESTS = Path.of("src/test/resources/alerts/tepui_test.yaml");
    private static final Path GROWTH_TESTS = UNIT_TESTS.resolveSibling("growth_test.yaml");
    private static final Path NODE_METRICS = Path.of("../docs/reference/metrics.md");
    private static final Path OPERATOR_METRICS = Path.of("../docs/reference/operator-metrics.md");
    private static final Path RUNBOOK = Path.of("../docs/monitoring.md");
    private static final Pattern METRIC = Pattern.compile("\\btepui_[a-z_]+\\b");

    /** The pod labels that the PodMonitor copies to metrics. */
    private static final Set<String> LABELS_OF_PODS = Set.of("tepui_dev_pool", "tepui_dev_zone");

    @TempDir
    private Path temporary;

    private static List<JsonNode> rules() {
        return Evaluator.yaml(RULES)
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    static List<JsonNode> alerts() {
        return rules().stream().filter(rule -> rule.has("alert")).toList();
    }

    /** Returns the metric names in the recording rules' series, without their level prefix and operation suffix. */
    private static Set<String> recorded() {
        return rules().stream()
                .filter(rule -> rule.has("record"))
                .flatMap(rule -> names(rule.path("record").asText()).stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> names(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    @SystemTest
    @Test
    void shouldPassPrometheusOwnChecksAndUnitTests() throws Exception {
        Promtool.run("check", "rules", RULES.toString());
        Promtool.run("test", "rules", UNIT_TESTS.toString(), GROWTH_TESTS.toString());
    }

    @Test
    void shouldHaveAUnitTestForEveryRule() throws IOException {
        String tests = Files.readString(UNIT_TESTS) + Files.readString(GROWTH_TESTS);
        assertThat(alerts())
                .isNotEmpty()
                .allSatisfy(rule -> assertThat(tests)
                        .contains("alertname: " + rule.path("alert").asText()));
        assertThat(rules())
                .filteredOn(rule -> rule.has("record"))
                .isNotEmpty()
                .allSatisfy(rule -> assertThat(tests)
                        .contains("expr: " + rule.path("record").asText()));
    }

    @Test
    void shouldQueryOnlyExistingMetrics() throws IOException {
        Set<String> known = knownNames();
        for (JsonNode rule : rules()) {
            assertThat(metrics(rule.path("expr").asText()))
                    .as(rule.toString())
                    .isNotEmpty()
                    .isSubsetOf(known);
        }
    }

    @Test
    void shouldDocumentOnlyExistingMetrics() throws IOException {
        assertThat(metrics(Files.readString(RUNBOOK))).hasSizeGreaterThan(10).isSubsetOf(knownNames());
    }

    /** Returns the metrics of the generated reference pages, the recording rules and the price rules. */
    static Set<String> knownNames() throws IOException {
        Set<String> known = new TreeSet<>(recorded());
        for (Path file : List.of(NODE_METRICS, OPERATOR_METRICS, PricesTest.PRICES)) {
            known.addAll(metrics(Files.readString(file)));
        }
        return known;
    }

    /** Returns the Tepui metrics in a text, without the suffixes of histograms and summaries. */
    static Set<String> metrics(String text) {
        return names(text).stream()
                .filter(name -> !name.endsWith("_") && !LABELS_OF_PODS.contains(name))
                .map(name -> name.replaceFirst("_(sum|count|bucket)$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void shouldGiveEveryAlertASeverityAndARunbook() throws IOException {
        String runbook = Files.readString(RUNBOOK);
        assertThat(alerts()).allSatisfy(rule -> {
            String alert = rule.path("alert").asText();
            assertThat(rule.at("/labels/severity").asText()).as(alert).isIn("critical", "warning");
            assertThat(rule.at("/annotations/summary").asText()).as(alert).isNotEmpty();
            assertThat(rule.at("/annotations/description").asText()).as(alert).isNotEmpty();
            assertThat(rule.at("/annotations/runbook_url").asText())
                    .isEqualTo("docs/monitoring.md#" + alert.toLowerCase(Locale.ROOT));
            assertThat(runbook).contains("\n### " + alert + "\n");
        });
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void shouldPrefixEveryRunbookUrlWithTheBaseUrl() {
        Chart chart = Chart.tepui().copyWithApi("monitoring.coreos.com/v1/PrometheusRule", temporary);

        for (String base : List.of("https://example.com/tepui", "https://example.com/tepui/")) {
            JsonNode rule = only("PrometheusRule", chart.objects("prometheusRule.runbookBaseUrl=" + base));
            assertThat(rule.findValuesAsText("runbook_url"))
                    .hasSameSizeAs(alerts())
                    .allMatch(url -> url.startsWith("https://example.com/tepui/docs/monitoring.md#tepui"));
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void shouldBeInstalledWhenPrometheusOperatorIsPresent() {
        Chart withPrometheus = Chart.tepui()
                .copyWithApi("monitoring.coreos.com/v1/PrometheusRule", temporary.resolve("rules"))
                .copyWithApi("monitoring.coreos.com/v1/PodMonitor", temporary.resolve("both"));
        List<JsonNode> objects = withPrometheus.objects();

        assertThat(only("PrometheusRule", objects).path("spec")).isEqualTo(Evaluator.yaml(RULES));
        JsonNode monitor = only("PodMonitor", objects);
        assertThat(monitor.at("/spec/selector/matchLabels/app.kubernetes.io~1name")
                        .asText())
                .isEqualTo("tepui-storage-node");
        assertThat(monitor.at("/spec/podMetricsEndpoints/0/port").asText()).isEqualTo("admin");
        assertThat(kinds(Chart.tepui().objects())).doesNotContain("PrometheusRule", "PodMonitor");
        assertThat(kinds(withPrometheus.objects("prometheusRule.enabled=false", "podMonitor.enabled=false")))
                .doesNotContain("PrometheusRule", "PodMonitor");
    }
}
