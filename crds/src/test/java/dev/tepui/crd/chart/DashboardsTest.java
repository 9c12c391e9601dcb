package dev.tepui.crd.chart;

import static dev.tepui.crd.chart.Chart.kinds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the structure of the Grafana dashboards against the documented JSON model. {@link DashboardQueriesTest} checks
 * the query results, and an end-to-end test checks them against a running pool.
 */
class DashboardsTest {
    private static final Path DASHBOARDS = Chart.TEPUI.resolve("dashboards");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MONITORING = "monitoring.coreos.com/v1/ServiceMonitor";
    private static final Path RUNBOOK = Path.of("../docs/monitoring.md");
    private static final String DATA_SOURCE = "${datasource}";
    private static final int GRID_COLUMNS = 24;
    /** More panels would make a dashboard unreadable. */
    private static final int PANELS_MAX = 24;

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Pattern ALERT = Pattern.compile("Runbook: (\\w+)");

    @TempDir
    private Path temporary;

    private static JsonNode dashboard(String name) throws IOException {
        return JSON.readTree(DASHBOARDS.resolve(name + ".json").toFile());
    }

    private static List<JsonNode> panels(JsonNode dashboard) {
        return dashboard.path("panels").valueStream().toList();
    }

    private static List<JsonNode> graphs(JsonNode dashboard) {
        return panels(dashboard).stream()
                .filter(panel -> !panel.path("type").asText().equals("row"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "pool", "table", "teams"})
    void shouldMatchGrafanasJsonModel(String name) throws IOException {
        JsonNode dashboard = dashboard(name);
        assertThat(dashboard.path("uid").asText()).isEqualTo("tepui-" + name);
        assertThat(dashboard.path("title").asText()).startsWith("Tepui / ");
        assertThat(dashboard.path("schemaVersion").asInt()).isGreaterThanOrEqualTo(36);
        assertThat(dashboard.has("id"))
                .as("the id is specific to one Grafana instance")
                .isFalse();
        assertThat(panels(dashboard))
                .extracting(panel -> panel.path("id").asInt())
                .doesNotHaveDuplicates()
                .doesNotContain(0);
        assertThat(graphs(dashboard)).hasSizeBetween(1, PANELS_MAX).allSatisfy(panel -> {
            assertThat(panel.path("type").asText()).isIn("stat", "bargauge", "timeseries");
            assertThat(panel.path("title").asText()).isNotEmpty();
            assertThat(panel.path("description").asText()).isNotEmpty();
            assertThat(panel.at("/fieldConfig/defaults/unit").asText()).isNotEmpty();
            assertThat(panel.at("/fieldConfig/defaults/thresholds/steps/0").has("value"))
                    .as("a base threshold")
                    .isTrue();
            assertThat(panel.path("targets")).isNotEmpty();
            assertThat(panel.path("targets").findValuesAsText("refId")).doesNotHaveDuplicates();
        });
        assertThat(graphs(dashboard))
                .extracting(panel -> panel.path("title").asText())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "pool", "table", "teams"})
    void shouldQueryTheSelectedDataSource(String name) throws IOException {
        JsonNode dashboard = dashboard(name);
        JsonNode first = dashboard.at("/templating/list/0");
        assertThat(first.path("name").asText()).isEqualTo("datasource");
        assertThat(first.path("type").asText()).isEqualTo("datasource");
        assertThat(first.path("query").asText()).isEqualTo("prometheus");
        assertThat(dashboard.findValues("datasource"))
                .hasSizeGreaterThan(panels(dashboard).size())
                .allSatisfy(source -> {
                    assertThat(source.path("uid").asText()).isEqualTo(DATA_SOURCE);
                    assertThat(source.path("type").asText()).isEqualTo("prometheus");
                });
        Set<String> variables = new HashSet<>(dashboard.at("/templating/list").findValuesAsText("name"));
        // $1 is a group of label_replace, which Grafana leaves alone.
        variables.addAll(Set.of("__rate_interval", "__range", "1"));
        assertThat(dashboard.findValuesAsText("expr"))
                .isNotEmpty()
                .allSatisfy(expression -> assertThat(
                                VARIABLE.matcher(expression).results().map(result -> result.group(1)))
                        .isNotEmpty()
                        .isSubsetOf(variables));
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "pool", "table", "teams"})
    void shouldLayOutPanelsWithoutOverlap(String name) throws IOException {
        Set<String> taken = new HashSet<>();
        for (JsonNode panel : panels(dashboard(name))) {
            JsonNode place = panel.path("gridPos");
            int right = place.path("x").asInt() + place.path("w").asInt();
            int bottom = place.path("y").asInt() + place.path("h").asInt();
            assertThat(right).isLessThanOrEqualTo(GRID_COLUMNS);
            for (int x = place.path("x").asInt(); x < right; x++) {
                for (int y = place.path("y").asInt(); y < bottom; y++) {
                    assertThat(taken.add(x + "," + y))
                            .as("%s at %d, %d", panel.path("title").asText(), x, y)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void shouldShowEveryQueryInItsOwnUnit() {
        assertThat(Panel.all())
                .allSatisfy(panel -> assertThat(panel.json().path("targets"))
                        .allSatisfy(target -> assertThat(panel.unit(target))
                                .matches(unitOf(target.path("expr").asText()))));
    }

    /** Derives the permitted Grafana units, as a regular expression, from the metric names and functions of a query. */
    private static String unitOf(String query) {
        if (query.contains("sum_over_time(")) {
            return "short";
        }
        if (query.contains("process_cpu_seconds_total") || query.contains("_cost_seconds_total")) {
            return "suffix: cores";
        }
        if (query.matches(".*(jvm_gc_collection_seconds_sum|process_cpu_usage|(stall|wait)_seconds_total).*")) {
            return "percentunit";
        }
        if (query.matches(".*_seconds(_sum|_bucket)?\\{.*")) {
            return "s";
        }
        if (query.contains(" / ") || query.contains("_share")) {
            return "percentunit";
        }
        if (query.matches(".*(rate\\(|_units).*")) {
            return "reqps|ops|suffix: \\w+/s";
        }
        if (query.contains("_percent{")) {
            return "percent";
        }
        return query.contains("_bytes") ? "bytes" : "short";
    }

    /** A misspelled metric would otherwise go unnoticed, because its panel falls back to 0. */
    @Test
    void shouldQueryOnlyExistingMetrics() throws IOException {
        Set<String> known = AlertsTest.knownNames();
        assertThat(Panel.all())
                .allSatisfy(panel -> assertThat(AlertsTest.metrics(String.join(" ", panel.queries())))
                        .isSubsetOf(known));
    }

    @Test
    void shouldReferOnlyToExistingRunbookEntries() throws IOException {
        String runbook = Files.readString(RUNBOOK);
        List<String> alerts = Stream.of("operator", "pool", "table", "teams")
                .map(name -> {
                    try {
                        return Files.readString(DASHBOARDS.resolve(name + ".json"));
                    } catch (IOException e) {
                        throw new java.io.UncheckedIOException(e);
                    }
                })
                .flatMap(text -> ALERT.matcher(text).results())
                .map((MatchResult result) -> result.group(1))
                .distinct()
                .toList();
        assertThat(alerts).isNotEmpty().allSatisfy(alert -> assertThat(runbook).contains("\n### " + alert + "\n"));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void shouldBeInstalledAsConfigMapsForTheGrafanaSidecar() throws IOException {
        Chart monitored = Chart.tepui().copyWithApi(MONITORING, temporary);
        List<JsonNode> maps = configMaps(monitored.objects("dashboards.annotations.grafana_folder=Tepui"));
        assertThat(maps)
                .extracting(map -> map.at("/metadata/name").asText())
                .containsExactlyInAnyOrder(
                        "tepui-operator-dashboard-operator",
                        "tepui-operator-dashboard-pool",
                        "tepui-operator-dashboard-table",
                        "tepui-operator-dashboard-teams");
        for (JsonNode map : maps) {
            assertThat(map.at("/metadata/labels/grafana_dashboard").asText()).isEqualTo("1");
            assertThat(map.at("/metadata/annotations/grafana_folder").asText()).isEqualTo("Tepui");
            String file = map.path("data").fieldNames().next();
            assertThat(JSON.readTree(map.path("data").path(file).asText()))
                    .isEqualTo(JSON.readTree(
                            DASHBOARDS.resolve(file.replace("tepui-", "")).toFile()));
        }
        assertThat(configMaps(monitored.objects("dashboards.enabled=false"))).isEmpty();
        assertThat(kinds(Chart.tepui().objects())).doesNotContain("ConfigMap");
    }

    private static List<JsonNode> configMaps(List<JsonNode> objects) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals("ConfigMap"))
                .collect(Collectors.toList());
    }
}
