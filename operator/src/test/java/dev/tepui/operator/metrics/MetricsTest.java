package dev.tepui.operator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleSpec;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.operator.nodeclient.NodeResponse;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private static Table table(String ready) {
        TableStatus status = new TableStatus();
        status.conditions = List.of(
                new ConditionBuilder().withType("Ready").withStatus(ready).build());
        Table table = new Table();
        table.setStatus(status);
        return table;
    }

    private double resources(String kind, String ready) {
        return registry.get("tepui.operator.resources")
                .tags("kind", kind, "ready", ready)
                .gauge()
                .value();
    }

    @Test
    void shouldCountCurrentResourcesByKindAndReadiness() {
        List<HasMetadata> tables = new ArrayList<>(List.of(table("True"), table("False"), new Table()));
        ResourceMetrics.register(registry, "Table", tables::stream);
        StoragePool hibernated = pool("shop", "True");
        hibernated.getSpec().hibernated = true;
        ResourceMetrics.register(registry, "StoragePool", () -> List.of(pool("lab", null), hibernated).stream());
        assertThat(resources("Table", "True")).isEqualTo(1);
        assertThat(resources("Table", "False")).isEqualTo(1);
        assertThat(resources("Table", "Unknown")).isEqualTo(1);
        assertThat(resources("StoragePool", "Unknown")).isEqualTo(1);
        assertThat(resources("StoragePool", "Hibernated")).isEqualTo(1);

        tables.replaceAll(table -> table("True"));
        assertThat(resources("Table", "True")).isEqualTo(3);
        assertThat(resources("Table", "False")).isZero();
    }

    @Test
    void shouldKeepOneReadinessSeriesForEachPoolThatIsNotHibernated() {
        List<StoragePool> pools = new ArrayList<>(List.of(pool("shop", "True"), pool("lab", "False")));
        ResourceMetrics.register(registry, "StoragePool", pools::stream);
        assertThat(scrapePools()).isEqualTo(Map.of("shop/default", 1.0, "lab/default", 0.0));

        pools.set(0, pool("shop", "False"));
        pools.get(1).getSpec().hibernated = true;
        pools.add(pool("new", null));
        assertThat(scrapePools()).isEqualTo(Map.of("shop/default", 0.0, "new/default", 0.0));

        pools.clear();
        assertThat(scrapePools()).isEmpty();
    }

    @Test
    void shouldReportLostDataOnlyForThatReason() {
        StoragePool lost = pool("shop", "False");
        lost.getStatus().conditions.getFirst().setReason("DataLost");
        StoragePool starting = pool("lab", "False");
        starting.getStatus().conditions.getFirst().setReason("Forming");

        ResourceMetrics.register(registry, "StoragePool", () -> Stream.of(lost, starting, pool("new", null)));

        assertThat(scrapePools("tepui.operator.pool.data.lost"))
                .isEqualTo(Map.of("shop/default", 1.0, "lab/default", 0.0, "new/default", 0.0));
    }

    @Test
    void shouldReportOpenPools() {
        StoragePool open = pool("shop", "True");
        open.getSpec().authentication = "Observe";

        ResourceMetrics.register(registry, "StoragePool", () -> Stream.of(open, pool("new", null)));

        assertThat(scrapePools("tepui.operator.pool.open")).isEqualTo(Map.of("shop/default", 1.0, "new/default", 0.0));
    }

    private Map<String, Double> scrapePools() {
        return scrapePools("tepui.operator.pool.ready");
    }

    private Map<String, Double> scrapePools(String metric) {
        registry.forEachMeter(meter -> meter.measure().forEach(Measurement::getValue));
        return registry.find(metric).gauges().stream()
                .collect(Collectors.toMap(
                        gauge -> gauge.getId().getTag("pool_namespace") + "/"
                                + gauge.getId().getTag("pool"),
                        Gauge::value));
    }

    private static StoragePool pool(String namespace, String readyOrNull) {
        StoragePool pool = new StoragePool();
        pool.getMetadata().setNamespace(namespace);
        pool.getMetadata().setName("default");
        pool.setSpec(new StoragePoolSpec());
        if (readyOrNull != null) {
            pool.setStatus(new StoragePoolStatus());
            pool.getStatus().conditions = table(readyOrNull).getStatus().conditions;
        }
        return pool;
    }

    @Test
    void shouldReportWhetherBackupsAndSchedulesAreReady() {
        Backup backup = new Backup();
        backup.setStatus(new BackupStatus());
        backup.getStatus().conditions = table("True").getStatus().conditions;
        BackupSchedule schedule = schedule(null);
        schedule.getStatus().conditions = table("False").getStatus().conditions;
        ResourceMetrics.register(registry, "Backup", () -> Stream.of(backup));
        ResourceMetrics.register(registry, "BackupSchedule", () -> Stream.of(schedule));

        assertThat(resources("Backup", "True")).isEqualTo(1);
        assertThat(resources("BackupSchedule", "False")).isEqualTo(1);
    }

    @Test
    void shouldReportTheMaximumAgeOfEachSchedulesNewestBackup() {
        Clock clock = Clock.fixed(Instant.parse("2026-11-23T12:00:00Z"), ZoneOffset.UTC);
        BackupSchedule nightly = schedule("2026-11-23T02:30:00Z");
        BackupSchedule forgotten = schedule("2026-11-20T12:00:00Z");
        List<BackupSchedule> schedules = new ArrayList<>(List.of(nightly, forgotten));
        BackupMetrics.registerSchedules(registry, schedules::stream, clock);

        assertThat(age("made")).isEqualTo(Duration.ofDays(3).toSeconds());
        assertThat(age("verified")).isZero();

        forgotten.getSpec().suspend = true;
        nightly.getSpec().verify = true;
        assertThat(age("made")).isEqualTo(Duration.ofMinutes(570).toSeconds());
        assertThat(age("verified"))
                .as("never verified since its creation")
                .isEqualTo(Duration.ofDays(22).toSeconds());
    }

    @Test
    void shouldCountSchedulesWhoseVerificationFailed() {
        BackupSchedule failing = schedule(null);
        failing.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("BackupsVerified")
                .withStatus("False")
                .build());
        BackupMetrics.registerSchedules(registry, () -> Stream.of(schedule(null), failing), Clock.systemUTC());

        assertThat(registry.get("tepui.operator.backup.schedules.unproved")
                        .gauge()
                        .value())
                .isEqualTo(1);
    }

    private static BackupSchedule schedule(String lastBackup) {
        BackupSchedule schedule = new BackupSchedule();
        schedule.getMetadata().setCreationTimestamp("2026-11-01T12:00:00Z");
        schedule.setSpec(new BackupScheduleSpec());
        schedule.setStatus(new BackupScheduleStatus());
        schedule.getStatus().lastBackupDateTime = lastBackup;
        return schedule;
    }

    private double age(String event) {
        return registry.get("tepui.operator.backup.schedules.age")
                .tags("event", event)
                .gauge()
                .value();
    }

    @Test
    void shouldCountBackupsByTheirStatus() {
        Backup available = new Backup();
        available.setStatus(new BackupStatus());
        available.getStatus().backupStatus = "AVAILABLE";
        BackupMetrics.register(registry, () -> Stream.of(available, available, new Backup()));

        assertThat(registry.get("tepui.operator.backups")
                        .tags("status", "AVAILABLE")
                        .gauge()
                        .value())
                .isEqualTo(2);
        assertThat(registry.get("tepui.operator.backups")
                        .tags("status", "PENDING")
                        .gauge()
                        .value())
                .isEqualTo(1);
    }

    @Test
    void shouldTimeCallsToNodesByTheirOutcome() {
        NodeCallMetrics calls = new NodeCallMetrics(registry);
        calls.called("GET", "status", new NodeResponse.Ok<>(1), Duration.ofMillis(5));
        calls.called("GET", "status", new NodeResponse.Unreachable<>("connection refused"), Duration.ofMillis(1));
        calls.called("GET", "status", new NodeResponse.Unreachable<>("connection refused"), Duration.ofMillis(2));

        var failed = registry.get("tepui.operator.node.calls")
                .tags("method", "GET", "resource", "status", "outcome", "unreachable")
                .timer();
        assertThat(failed.count()).isEqualTo(2);
        assertThat(failed.totalTime(TimeUnit.MILLISECONDS)).isEqualTo(3);
    }

    @Test
    void shouldExportTheBoundsOfAPoolAndTheProgressOfABackfill() {
        KubernetesSerialization yaml = new KubernetesSerialization();
        StoragePool pool = yaml.unmarshal("""
                metadata: {namespace: shop, name: default}
                spec:
                  zones: [{name: a}, {name: b}, {name: c}]
                  autoscaling: {minCells: 1, maxCells: 8}
                  storage: {size: 10Gi, growth: {limit: 100Gi}}
                """, StoragePool.class);
        Table table = yaml.unmarshal("""
                metadata: {namespace: shop, name: orders}
                status:
                  restoreSummary: {restoreInProgress: false, progressPercent: 100}
                  globalSecondaryIndexesDescriptions:
                    - {indexName: ready}
                    - {indexName: new, backfillPercent: 40, estimate: {itemsPerSecond: 9000, secondsLeft: 70}}
                """, Table.class);

        ResourceMetrics.register(registry, "StoragePool", () -> Stream.of(pool));
        ResourceMetrics.register(registry, "Table", () -> Stream.of(table));

        assertThat(registry.get("tepui.operator.pool.capacity.bytes").gauge().value())
                .isEqualTo(2_400.0 * (1 << 30));
        assertThat(registry.get("tepui.operator.table.load.progress.percent").gauges())
                .extracting(gauge -> gauge.getId().getTag("index") + " " + gauge.value())
                .containsExactly("new 40.0");
        assertThat(registry.get("tepui.operator.table.load.remaining.seconds")
                        .gauge()
                        .value())
                .isEqualTo(70);
    }
}
