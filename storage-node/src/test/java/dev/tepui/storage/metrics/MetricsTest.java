package dev.tepui.storage.metrics;

import static dev.tepui.storage.metrics.IdleMember.cache;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.delivery.SinkObserver;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.feature.backup.ArchiveMetrics;
import dev.tepui.storage.feature.backup.RecoveryMetrics;
import dev.tepui.storage.feature.migration.MigrationMetrics;
import dev.tepui.storage.feature.region.AntiEntropyMetrics;
import dev.tepui.storage.feature.region.RegionCaMetrics;
import dev.tepui.storage.feature.region.RegionMetrics;
import dev.tepui.storage.feature.region.link.RegionPeers;
import dev.tepui.storage.feature.region.link.RegionPeers.Endpoint;
import dev.tepui.storage.feature.region.link.RegionPeers.Peer;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.task.TaskMonitor;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.http.TrustManagers;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private static final PoolTime EPOCH = FakePoolTime.of(() -> 0);

    private final CollectorRegistry registry = new CollectorRegistry();

    private double requests(String operation, String table, String result) {
        Double value = registry.getSampleValue(
                Metric.REQUESTS.id(),
                new String[] {"operation", "table", "result"},
                new String[] {operation, table, result});
        return value == null ? 0 : value;
    }

    @Test
    void shouldCountRequestsByOperationTableAndResult() {
        RequestMetrics metrics = new RequestMetrics(registry, TableUsageObserver.NONE);
        metrics.responded("GetItem", "orders", "OK", 1_000_000);
        metrics.responded("GetItem", "orders", "OK", 3_000_000);
        metrics.responded("GetItem", null, "ResourceNotFoundException", 1_000_000);

        assertThat(requests("GetItem", "orders", "OK")).isEqualTo(2);
        assertThat(requests("GetItem", "", "ResourceNotFoundException")).isEqualTo(1);
        assertThat(registry.getSampleValue(
                        "tepui_request_seconds_count", new String[] {"operation"}, new String[] {"GetItem"}))
                .isEqualTo(3.0);
        assertThat(registry.getSampleValue(
                        "tepui_request_seconds_bucket",
                        new String[] {"operation", "le"},
                        new String[] {"GetItem", "0.001"}))
                .isEqualTo(2.0);
    }

    @Test
    void shouldBoundTheTablesThatHaveALabelOfTheirOwn() {
        RequestMetrics metrics = new RequestMetrics(registry, TableUsageObserver.NONE);
        for (int i = 0; i < 3 * TableLabels.TABLES_MAX; i++) {
            metrics.responded("PutItem", "table-" + i, "OK", 1);
            metrics.responded("PutItem", "table-" + i, "OK", 1);
        }
        assertThat(requests("PutItem", "table-0", "OK")).isEqualTo(2);
        assertThat(requests("PutItem", TableLabels.OTHER_TABLES, "OK")).isEqualTo(4.0 * TableLabels.TABLES_MAX);
    }

    private Double sample(Metric metric, String... values) {
        return registry.getSampleValue(metric.id(), metric.labels(), values);
    }

    @Test
    void shouldReportLatencyOfSuccessfulRequestsByTable() {
        RequestMetrics metrics = new RequestMetrics(registry, TableUsageObserver.NONE);
        metrics.responded("GetItem", "orders", "OK", 2_000_000);
        metrics.responded("GetItem", "orders", "OK", 4_000_000);
        metrics.responded("GetItem", "orders", "ValidationException", 9_000_000);
        metrics.responded("ListTables", null, "OK", 9_000_000);

        String[] labels = Metric.TABLE_REQUEST_SECONDS.labels();
        String id = Metric.TABLE_REQUEST_SECONDS.id();
        assertThat(registry.getSampleValue(id + "_sum", labels, new String[] {"GetItem", "orders"}))
                .isCloseTo(0.006, within(1e-9));
        assertThat(registry.getSampleValue(id + "_count", labels, new String[] {"GetItem", "orders"}))
                .isEqualTo(2.0);
        assertThat(registry.getSampleValue(id + "_count", labels, new String[] {"ListTables", ""}))
                .isNull();
    }

    @Test
    void shouldCountLoadPerTable() {
        TableMetrics metrics = new TableMetrics(registry);
        metrics.read("orders", "", 0.5);
        metrics.read("orders", "", 2);
        metrics.read("orders", "by-state", 3);
        metrics.written("orders", 4);
        metrics.returned("orders", 25);
        metrics.conflicted("orders", 2);
        metrics.expired("sessions", 7);
        metrics.throttled("orders", "by-state", "IndexWriteProvisionedThroughputExceeded");

        assertThat(sample(Metric.CONSUMED_READ_UNITS, "orders", "")).isEqualTo(2.5);
        assertThat(sample(Metric.CONSUMED_READ_UNITS, "orders", "by-state")).isEqualTo(3);
        assertThat(sample(Metric.CONSUMED_WRITE_UNITS, "orders")).isEqualTo(4);
        assertThat(sample(Metric.RETURNED_ITEMS, "orders")).isEqualTo(25);
        assertThat(sample(Metric.TRANSACTION_CONFLICTS, "orders")).isEqualTo(2);
        assertThat(sample(Metric.EXPIRED_ITEMS, "sessions")).isEqualTo(7);
        assertThat(sample(Metric.THROTTLE_EVENTS, "orders", "by-state", "IndexWriteProvisionedThroughputExceeded"))
                .isEqualTo(1);
    }

    /** Otherwise an application that creates a table per day would exhaust the memory of the node and of Prometheus. */
    @Test
    void shouldRemoveSeriesOfDroppedTablesAndReuseTheirLabelSlots() throws IOException {
        TableMetrics tables = new TableMetrics(registry);
        RequestMetrics requests = new RequestMetrics(registry, tables);
        AtomicLong now = new AtomicLong();
        DeliveryMetrics deliveries = new DeliveryMetrics(registry, now::get);
        for (int i = 0; i < TableLabels.TABLES_MAX; i++) {
            useEverything("table-" + i, requests, tables, deliveries);
        }
        Set<String> kept = Set.of("table-7", "new");
        requests.retainTables(kept);
        tables.retainTables(kept);
        deliveries.retainTables(kept);
        assertThat(sample(Metric.DROPPED_CHANGES, "table-8", "sink", "sink"))
                .as("dropped changes stay visible after the deletion")
                .isEqualTo(1);
        now.set(DeliveryMetrics.DROPPED_RETENTION_MILLIS);
        deliveries.retainTables(kept);
        useEverything("new", requests, tables, deliveries);

        StringWriter text = new StringWriter();
        TextFormat.write004(text, registry.metricFamilySamples());
        assertThat(Pattern.compile("table=\"([^\"]*)\"")
                        .matcher(text.toString())
                        .results()
                        .map(result -> result.group(1))
                        .distinct())
                .containsExactlyInAnyOrder("table-7", "new");
        assertThat(requests("GetItem", "table-7", "OK")).isEqualTo(1);
        assertThat(sample(Metric.CONSUMED_READ_UNITS, "new", "by-state")).isEqualTo(1);
    }

    private static void useEverything(
            String table, RequestMetrics requests, TableMetrics tables, DeliveryMetrics deliveries) {
        requests.responded("GetItem", table, "OK", 1);
        requests.responded("PutItem", table, "ValidationException", 1);
        tables.read(table, "by-state", 1);
        tables.written(table, 1);
        tables.throttled(table, "", "TableReadProvisionedThroughputExceeded");
        deliveries.deadLettered(table, "sink", 1);
        deliveries.dropped(table, "sink", 1);
        deliveries.indexed(table, "by-state", 1);
    }

    /**
     * Delivers two changes: a recent one from a client, and an older one that a backfill recorded only for the
     * consumer.
     */
    private void countDeliveries() {
        DeliveryMetrics deliveries = new DeliveryMetrics(registry, () -> 5_000);
        ChangeConsumer consumer = new IndexConsumer(new InMemoryPool(), deliveries, "t", "byS", "index 7", null, null);
        deliveries.delivered(
                "t", consumer, List.of(change(4_800, Change.Cause.CLIENT), change(4_000, Change.Cause.BACKFILL)));
        deliveries.failed("t", consumer);
        deliveries.indexed("t", "byS", 3);
        deliveries.watch(
                () -> List.of(
                        new DeliveryScheduler.DeliveryStatus("t", consumer, 0),
                        new DeliveryScheduler.DeliveryStatus("t", consumer, 2_000),
                        new DeliveryScheduler.DeliveryStatus("t", consumer, 3_000)),
                registry);

        String[] labels = {"table", "kind", "consumer"};
        String[] values = {"t", "index", "byS"};
        assertThat(registry.getSampleValue(
                        Metric.DELIVERY_SECONDS.id() + "_sum", new String[] {"kind"}, new String[] {"index"}))
                .isEqualTo(0.2);
        assertThat(registry.getSampleValue(Metric.DELIVERED_CHANGES.id(), labels, values))
                .isEqualTo(2.0);
        assertThat(registry.getSampleValue(Metric.DELIVERY_FAILURES.id(), labels, values))
                .isEqualTo(1.0);
        assertThat(registry.getSampleValue(Metric.DELIVERY_OLDEST_SECONDS.id(), labels, values))
                .isEqualTo(3.0);
        assertThat(sample(Metric.INDEX_WRITE_UNITS, "t", "byS")).isEqualTo(3);
    }

    /** Alerts evaluate the increase, so the series must exist before the first event. */
    @Test
    void shouldShowZerosAsSoonAsAConsumerIsServed() {
        DeliveryMetrics deliveries = new DeliveryMetrics(registry, () -> 0);
        deliveries.begun("orders", new Consumer(SinkObserver.KIND, "mail"));

        String[] labels = {"table", "kind", "consumer"};
        for (Metric metric : List.of(
                Metric.DELIVERED_CHANGES, Metric.DELIVERY_FAILURES, Metric.DEAD_LETTERS, Metric.DROPPED_CHANGES)) {
            assertThat(registry.getSampleValue(metric.id(), labels, new String[] {"orders", "sink", "mail"}))
                    .as(metric.id())
                    .isZero();
        }
    }

    /** A consumer that accepts nothing. */
    private record Consumer(String kind, String name) implements ChangeConsumer {
        @Override
        public String capture() {
            return kind + " " + name;
        }

        @Override
        public CompletionStage<Position> deliver(ChangeBatch batch) {
            return new CompletableFuture<>();
        }
    }

    private void countItemsOfRegions() {
        RegionMetrics regions = new RegionMetrics(registry);
        regions.watch(
                () -> List.of(
                        new RegionContact("eu-west-1", true, 1, -1_500L, null), RegionContact.unknown("ap-south-1")),
                () -> List.of(
                        new DeliveryScheduler.DeliveryStatus("t", new Consumer("region", "eu-west-1"), 7_000),
                        new DeliveryScheduler.DeliveryStatus("u", new Consumer("region", "eu-west-1"), 3_000),
                        new DeliveryScheduler.DeliveryStatus("t", new Consumer("sink", "eu-west-1"), 1_000)),
                () -> 10_000,
                registry);
        regions.sent("eu-west-1", 5);
        regions.taken("eu-west-1", new ItemBatch.Outcome(List.of(), 4, 3));
        regions.arrived("t", "eu-west-1", 250);
        regions.repaired("eu-west-1", 2);
        registry.register(new AntiEntropyMetrics(() -> catalogueOfTables(9_000, 8_000)));
        String[] label = {"region"};
        String[] west = {"eu-west-1"};
        assertThat(registry.getSampleValue(Metric.REGION_OLDEST_SECONDS.id(), label, west))
                .isEqualTo(7);
        assertThat(registry.getSampleValue(Metric.REGION_OLDEST_SECONDS.id(), label, new String[] {"ap-south-1"}))
                .isZero();
        assertThat(registry.getSampleValue(Metric.REGION_CLOCK_AHEAD_SECONDS.id(), label, west))
                .isEqualTo(-1.5);
        assertThat(registry.getSampleValue(Metric.REGION_LATE_ITEMS.id(), label, west))
                .isEqualTo(3);
        assertThat(registry.getSampleValue(Metric.REGION_REPAIRED_ITEMS.id(), label, west))
                .isEqualTo(2);
        assertThat(registry.getSampleValue(Metric.REGION_EQUAL_TIMESTAMP.id(), label, west))
                .isEqualTo(8);
    }

    /** A peer region that already has the next CA reports the later expiry. */
    private void watchCas() throws IOException, GeneralSecurityException {
        TestCa last = new TestCa("last", Duration.ofDays(1));
        TestCa next = new TestCa("next", Duration.ofDays(9));
        X509TrustManager both = TrustManagers.of(TestCa.bundle(next, last).getBytes(StandardCharsets.UTF_8));
        Endpoint endpoint = new Endpoint("db.example.com", 8030);
        RegionPeers peers = new RegionPeers(List.of(
                new Peer("eu-west-1", endpoint, both, null), new Peer("ap-south-1", endpoint, null, "not known")));
        long end = next.certificate().getNotAfter().getTime();
        registry.register(new RegionCaMetrics(() -> peers, () -> end - 60_000));

        String metric = Metric.REGION_AUTHORITY_EXPIRY_SECONDS.id();
        String[] label = {"region"};
        assertThat(registry.getSampleValue(metric, label, new String[] {"eu-west-1"}))
                .isEqualTo(60);
        assertThat(registry.getSampleValue(metric, label, new String[] {"ap-south-1"}))
                .isNull();
    }

    /** Builds a catalogue of global tables, each verified as in sync up to the given time. */
    private static Catalogue catalogueOfTables(long... equalMillis) {
        TableDefinition definition = new TableDefinition(
                "t",
                List.of(new AttributeDefinition("id", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        TreeMap<String, Table> tables = new TreeMap<>();
        for (long millis : equalMillis) {
            String id = "id-" + millis;
            TableReplicas replicas = new TableReplicas(
                    null,
                    false,
                    false,
                    true,
                    true,
                    true,
                    null,
                    List.of(new TableReplica("eu-west-1", id, true, TableReplica.Status.ACTIVE, null)),
                    new TombstoneWatermark(new TreeMap<>(Map.of(id, millis)), 0, 0, new TreeSet<>()));
            tables.put(id, new Table(1, id, definition, Table.Status.ACTIVE, null, 0).with(replicas));
        }
        return new Catalogue(1, tables);
    }

    private static Change change(long atMillis, Change.Cause cause) {
        return new Change(
                new Position(1, 0), atMillis, Change.Kind.INSERT, cause, 7, new Bytes(new byte[] {1}), null, null, 0);
    }

    @Test
    void shouldExportEveryDocumentedMetricWithItsUnit() throws IOException, GeneralSecurityException {
        dev.tepui.storage.group.store.Store store = (dev.tepui.storage.group.store.Store) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {dev.tepui.storage.group.store.Store.class},
                (proxy, method, arguments) -> method.getName().equals("memoryBytes")
                        ? Map.of("block_cache", 5L)
                        : (Object) (method.getReturnType() == long.class ? 7L : null));
        Replica.Status replica = new Replica.Status(3, "FOLLOWER", "b:1", 4, 10, 12, List.of("a:1", "b:1"));
        NodeMetrics.Raft raft = new NodeMetrics.Raft(() -> 11, group -> 20 + group, group -> 1_500_000_000L);
        NodeMetrics.Recovery recovery = new NodeMetrics.Recovery(() -> 2, () -> 3);
        Disk disk = new Disk(10, 2, false, true);
        new NodeMetrics(new NodeMetrics.Sources(
                        () -> List.of(replica),
                        raft,
                        store,
                        () -> 1,
                        () -> 4,
                        recovery,
                        () -> disk,
                        () -> new LocalVectors.State(7, 10, 1, 3),
                        () -> true,
                        () -> 6,
                        new NodeMetrics.Split(() -> 5, () -> 1),
                        () -> 2,
                        () -> OptionalLong.of(1_500),
                        "0.1.0"))
                .register(registry);
        new RequestMetrics(registry, new TableMetrics(registry)).responded("GetItem", "t", "OK", 1);
        Catalogue nothing = new Catalogue(0, new TreeMap<>());
        new TableSizeMetrics(new TableSizeMetrics.Sources(() -> nothing, new InMemoryPool(), group -> true, null, null))
                .register(registry);
        new RecoveryMetrics(new RecoveryMetrics.Sources(() -> nothing, () -> 1, group -> true, null, EPOCH))
                .register(registry);
        new TableLimitMetrics(() -> nothing).register(registry);
        new TenantMetrics(() -> nothing, () -> true, null).register(registry);
        new HotKeyMetrics(() -> nothing, null).register(registry);
        new ArchiveMetrics(registry).copied("t", 1);
        new AccessMetrics(registry).rejected(null, "GetItem", ApiError.unknownOperation(), true);
        TlsState.Use expiring = new TlsState.Use("", "", 90, null, List.of(), null);
        new CertificateMetrics(() -> new TlsState(expiring, null, null), () -> 30_000).register(registry);
        countDeliveries();
        countItemsOfRegions();
        watchCas();
        new TaskMetrics(List::of).register(registry);
        new OwnFilesMetrics(() -> OptionalLong.of(1)).register(registry);
        new MigrationMetrics(List::of, () -> 0).register(registry);
        List.of(IdleMember.writePath(), IdleMember.indexMemory(), cache()).forEach(registry::register);
        new AdmissionMetrics(new Admission(new VirtualTime(), 2, () -> -1, table -> Account.OWNER)).register(registry);
        List.of(new StoppedGroupMetrics(List::of), IdleMember.integrity()).forEach(registry::register);
        checkValues();
        checkDocumented();
    }

    private void checkValues() {
        assertThat(registry.getSampleValue(Metric.RAFT_LAG_ENTRIES.id(), new String[] {"group"}, new String[] {"3"}))
                .isEqualTo(2.0);
        assertThat(registry.getSampleValue(
                        Metric.RAFT_ROLE.id(), new String[] {"group", "role"}, new String[] {"3", "FOLLOWER"}))
                .isEqualTo(1.0);
        assertThat(registry.getSampleValue(Metric.RAFT_LOG_MEMORY_BYTES.id())).isEqualTo(11.0);
        assertThat(registry.getSampleValue(
                        Metric.RAFT_PROPOSALS_IN_FLIGHT.id(), new String[] {"group"}, new String[] {"3"}))
                .isEqualTo(23.0);
        assertThat(registry.getSampleValue(Metric.POOL_MEMBERS.id())).isEqualTo(6.0);
        assertThat(registry.getSampleValue(Metric.POOL_VERSION.id())).isEqualTo(2.0);
        assertThat(registry.getSampleValue(Metric.CLOCK_AHEAD_SECONDS.id())).isEqualTo(1.5);
        assertThat(registry.getSampleValue(Metric.POOL_GROUPS.id())).isEqualTo(5.0);
        assertThat(registry.getSampleValue(Metric.GROUPS_DIVIDED.id())).isEqualTo(1.0);
        assertThat(registry.getSampleValue(
                        Metric.RAFT_APPLYING_SECONDS.id(), new String[] {"group"}, new String[] {"3"}))
                .isEqualTo(1.5);
        assertThat(registry.getSampleValue(Metric.EXPIRY_LAG_SECONDS.id())).isEqualTo(4.0);
        assertThat(registry.getSampleValue(
                        Metric.CERTIFICATE_EXPIRY_SECONDS.id(), new String[] {"use"}, new String[] {"api"}))
                .isEqualTo(60.0);
    }

    @Test
    void shouldExportTheHealthOfBackgroundTasks() throws IOException {
        new TaskMetrics(() -> List.of(new TaskMonitor.Health("jobs", 1_500, 600_250, 3, 1))).register(registry);

        StringWriter text = new StringWriter();
        TextFormat.write004(text, registry.metricFamilySamples());

        assertThat(text.toString())
                .contains(
                        "tepui_background_task_last_success_age_seconds{task=\"jobs\",} 1.5",
                        "tepui_background_task_max_success_age_seconds{task=\"jobs\",} 600.25",
                        "tepui_background_task_failures_total{task=\"jobs\",kind=\"expected\",} 3.0",
                        "tepui_background_task_failures_total{task=\"jobs\",kind=\"unexpected\",} 1.0");
    }

    private void checkDocumented() throws IOException {
        StringWriter text = new StringWriter();
        TextFormat.write004(text, registry.metricFamilySamples());
        TreeSet<String> documented = new TreeSet<>();
        for (Metric metric : Metric.values()) {
            documented.add(metric.id());
            assertThat(text.toString()).contains("# HELP " + metric.id() + " ");
        }
        assertThat(documented).hasSize(Metric.values().length).allMatch(id -> id.startsWith("tepui_"));
    }
}
