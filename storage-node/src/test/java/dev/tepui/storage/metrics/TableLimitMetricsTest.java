package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the metrics for the capacity limits that clients have set on tables. */
class TableLimitMetricsTest {
    private static final String KEY = """
            "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"}],
            "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}]""";

    private final TestServer server = new TestServer();
    private final SortedMap<String, ScalableTarget> scaling = new TreeMap<>();
    private final CollectorRegistry registry = new CollectorRegistry();

    @AfterEach
    void stop() {
        server.close();
    }

    private void scale(String index, Units units, long max) {
        ScalableDimension of = new ScalableDimension("orders", index, units);
        scaling.put(
                of.text(),
                new ScalableTarget(
                        of,
                        "id",
                        1,
                        max,
                        ScalableTarget.Suspended.NOTHING,
                        0,
                        null,
                        new TreeMap<>(),
                        new TreeMap<>(),
                        List.of(),
                        null));
    }

    private void watch() {
        new TableLimitMetrics(() -> {
                    Catalogue now = server.pool().current();
                    return new Catalogue(now.version(), now.tables())
                            .withBackups(now.backups())
                            .withJobs(now.jobs())
                            .withScaling(scaling)
                            .withAttributeLists(now.attributeLists())
                            .withPlacement(now.placement())
                            .withPoolVersion(now.poolVersion())
                            .withSettings(new Catalogue.Settings(now.sweeps(), now.quotas(), Tenants.NONE));
                })
                .register(registry);
    }

    private Double sample(Metric metric, String... values) {
        return registry.getSampleValue(metric.id(), metric.labels(), values);
    }

    @Test
    void shouldReportProvisionedUnitsAndAutoscalingBounds() {
        server.call("CreateTable", """
                {"TableName":"orders","ProvisionedThroughput":{"ReadCapacityUnits":50,"WriteCapacityUnits":10},%s,
                 "GlobalSecondaryIndexes":[{"IndexName":"again","KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}],
                   "Projection":{"ProjectionType":"KEYS_ONLY"},
                   "ProvisionedThroughput":{"ReadCapacityUnits":7,"WriteCapacityUnits":8}}]}""".formatted(KEY));
        scale(null, Units.WRITE, 400);
        scale("again", Units.READ, 70);
        watch();

        assertThat(sample(Metric.PROVISIONED_READ_UNITS, "orders", "")).isEqualTo(50);
        assertThat(sample(Metric.PROVISIONED_WRITE_UNITS, "orders", "")).isEqualTo(10);
        assertThat(sample(Metric.PROVISIONED_READ_UNITS, "orders", "again")).isEqualTo(7);
        assertThat(sample(Metric.PROVISIONED_WRITE_UNITS, "orders", "again")).isEqualTo(8);
        assertThat(sample(Metric.MAX_READ_UNITS, "orders", "")).isNull();
        assertThat(sample(Metric.MAX_WRITE_UNITS, "orders", "")).isEqualTo(400);
        assertThat(sample(Metric.MAX_READ_UNITS, "orders", "again")).isEqualTo(70);
    }

    @Test
    void shouldReportOnlyTheMaximumForOnDemandTables() {
        server.call("CreateTable", """
                {"TableName":"orders","BillingMode":"PAY_PER_REQUEST",%s,
                 "OnDemandThroughput":{"MaxReadRequestUnits":300}}""".formatted(KEY));
        scale(null, Units.WRITE, 400);
        watch();

        assertThat(sample(Metric.PROVISIONED_READ_UNITS, "orders", "")).isNull();
        assertThat(sample(Metric.MAX_READ_UNITS, "orders", "")).isEqualTo(300);
        assertThat(sample(Metric.MAX_WRITE_UNITS, "orders", "")).isNull();
    }

    @Test
    void shouldAddUpTheTablesThatHaveNoLabelOfTheirOwn() {
        String throughput = "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":5,\"WriteCapacityUnits\":2}";
        for (int i = 0; i < TableLabels.TABLES_MAX + 3; i++) {
            server.call("CreateTable", "{\"TableName\":\"table-%03d\",%s,%s}".formatted(i, throughput, KEY));
        }
        watch();

        assertThat(sample(Metric.PROVISIONED_READ_UNITS, "table-000", "")).isEqualTo(5);
        assertThat(sample(Metric.PROVISIONED_READ_UNITS, TableLabels.OTHER_TABLES, ""))
                .isEqualTo(15);
    }
}
