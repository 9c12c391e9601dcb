package dev.tepui.e2e.scenario;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Tests that every panel of the chart's dashboards shows data while a table is under load. */
@SystemTest
class DashboardsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final List<String> DASHBOARDS = List.of("operator", "pool", "table", "teams");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.*), (\\w+)\\)");

    /** The panels whose metrics have no series while the system is healthy, with the reason. */
    private static final Map<String, String> EMPTY = Map.ofEntries(
            entry("operator: Failed calls to storage nodes", "only if pods started slowly or were killed"),
            entry("operator: Failed reconciliations", "no series before the first failure"),
            entry("operator: Kubernetes API errors", "only if a call was rejected or an object was not found"),
            entry("pool: Archive failures", "no series before the first failure"),
            entry("pool: DAX cache", "only with the DAX cache"),
            entry("table: Index backfill progress", "only during a backfill"),
            entry("table: Migrated items", "only during a live migration"),
            entry("table: Migration lag", "only during a live migration"),
            entry("table: Migration phase", "only during a live migration"),
            entry("table: Oldest unreplicated change", "only for global tables"),
            entry("table: System errors", "no series before the first error"),
            entry("table: Throttled requests", "no series before the first throttled request"),
            entry("table: Replication latency", "only for global tables"),
            entry("teams: Background work waiting", "only while background work exceeds its budget"),
            entry("teams: Rejections", "no series before the first rejection"),
            entry("teams: Tenant usage of capacity quotas", "only for shared pools"),
            entry("teams: Tenant usage of table and storage quotas", "only for shared pools"),
            entry("teams: Throttle events", "no series before the first throttle event"));

    @TempDir
    private Path directory;

    /** One query of a panel, with its variables substituted. */
    private record Query(String panel, String expression) {}

    @ClusterTest
    void shouldShowDataInEveryPanel(TestCluster cluster) {
        ExternalCommand.require("Prometheus", ExternalCommand.isInstalled("prometheus"));
        String table = cluster.uniqueName("watched");
        cluster.apply(Manifests.provisioned(Manifests.tableWithStreamAndIndex(table))
                + "  contributorInsights: ENABLED\n"
                + "  timeToLive: {attributeName: expires, enabled: true}\n"
                + "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n");
        cluster.awaitReady(table);
        cluster.awaitIndexesActive(table);
        try (Prometheus prometheus = Prometheus.start(directory, cluster);
                DynamoDbClient client = cluster.dynamoDb()) {
            List<Query> waiting = new ArrayList<>();
            DASHBOARDS.forEach(dashboard -> waiting.addAll(queries(dashboard, table)));
            assertThat(waiting).extracting(Query::panel).containsAll(EMPTY.keySet());

            await("every panel shows something").atMost(PATIENCE).untilAsserted(() -> {
                work(client, table);
                waiting.removeIf(query -> prometheus.series(query.expression()) > 0);
                assertThat(waiting)
                        .filteredOn(query -> !EMPTY.containsKey(query.panel()))
                        .isEmpty();
            });
            DASHBOARDS.forEach(dashboard -> assertThatVariablesOffer(dashboard, table, prometheus));

            cluster.delete(table);
            cluster.awaitGone(table);
            await("the series of a deleted table are removed")
                    .atMost(PATIENCE)
                    .until(() -> prometheus.series("{__name__=~\"tepui_.*\",table=\"" + table + "\"}") == 0);
        }
    }

    /** Sends a mix of valid and invalid requests. */
    private static void work(DynamoDbClient client, String table) {
        Map<String, AttributeValue> key = Map.of("pk", AttributeValue.fromS("item"));
        Map<String, AttributeValue> item = new TreeMap<>(key);
        item.put("digit", AttributeValue.fromS("1"));
        client.putItem(request -> request.tableName(table).item(item));
        client.getItem(request -> request.tableName(table).key(key));
        client.query(request -> request.tableName(table)
                .indexName(Manifests.BY_DIGIT)
                .keyConditionExpression("digit = :digit")
                .expressionAttributeValues(Map.of(":digit", AttributeValue.fromS("1"))));
        client.scan(request -> request.tableName(table));
        client.transactWriteItems(request -> request.transactItems(TransactWriteItem.builder()
                .update(update -> update.tableName(table).key(key).updateExpression("SET seen = pk"))
                .build()));
        item.putAll(Map.of(
                "pk", AttributeValue.fromS("expired"),
                "expires", AttributeValue.fromN(Long.toString(Instant.now().getEpochSecond() - 1))));
        client.putItem(request -> request.tableName(table).item(item));
        rejected(() -> client.putItem(
                request -> request.tableName(table).item(item).conditionExpression("attribute_exists(nothing)")));
        rejected(() ->
                client.getItem(request -> request.tableName(table).key(Map.of("pk", AttributeValue.fromN("1")))));
    }

    private static void rejected(Runnable request) {
        assertThat(catchThrowable(request::run)).isInstanceOf(DynamoDbException.class);
    }

    private static JsonNode dashboard(String name) {
        try {
            return JSON.readTree(ProjectFiles.find()
                    .root()
                    .resolve("helm/tepui/dashboards/" + name + ".json")
                    .toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Query> queries(String dashboard, String table) {
        List<Query> queries = new ArrayList<>();
        for (JsonNode panel : dashboard(dashboard).path("panels")) {
            for (JsonNode target : panel.path("targets")) {
                queries.add(new Query(
                        dashboard + ": " + panel.path("title").asText(),
                        filledIn(dashboard, target.path("expr").asText(), table)));
            }
        }
        assertThat(queries).as(dashboard).isNotEmpty();
        return queries;
    }

    /** Substitutes the values that a dashboard user would select into the query. */
    private static String filledIn(String dashboard, String query, String table) {
        String filled = query.replace("$__rate_interval", Prometheus.RATE_INTERVAL)
                // Disables the fallback to 0, so that only real series count.
                .replace("0 * group", "0 > group")
                // The test cannot wait for a sample with a five-minute step.
                .replace("$__range:5m", "1m:" + Prometheus.INTERVAL);
        for (Map.Entry<String, String> variable : chosen(dashboard, table).entrySet()) {
            filled = filled.replace("$" + variable.getKey(), variable.getValue());
        }
        return filled;
    }

    private static Map<String, String> chosen(String dashboard, String table) {
        return dashboard.equals("operator")
                ? Map.of("namespace", Prometheus.OPERATOR_NAMESPACE, "job", Prometheus.OPERATOR_JOB)
                : Map.of("namespace", TestCluster.NAMESPACE, "pool", TestCluster.POOL, "table", table);
    }

    private static void assertThatVariablesOffer(String dashboard, String table, Prometheus prometheus) {
        Set<String> offered = new TreeSet<>();
        for (JsonNode variable : dashboard(dashboard).at("/templating/list")) {
            Matcher query = LABEL_VALUES.matcher(variable.at("/query/query").asText());
            if (query.matches()) {
                String name = variable.path("name").asText();
                assertThat(prometheus.labelValues(filledIn(dashboard, query.group(1), table), query.group(2)))
                        .as(dashboard + " $" + name)
                        .contains(chosen(dashboard, table).get(name));
                offered.add(name);
            }
        }
        assertThat(offered).as(dashboard).isNotEmpty();
    }
}
