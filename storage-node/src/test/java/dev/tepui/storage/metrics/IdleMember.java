package dev.tepui.storage.metrics;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.feature.backup.ArchiveMetrics;
import dev.tepui.storage.feature.backup.RecoveryMetrics;
import dev.tepui.storage.feature.dax.CacheMetrics;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.feature.migration.MigrationMetrics;
import dev.tepui.storage.feature.region.AntiEntropyMetrics;
import dev.tepui.storage.feature.region.RegionCaMetrics;
import dev.tepui.storage.feature.region.RegionMetrics;
import dev.tepui.storage.feature.region.link.RegionPeers;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteStalls;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.pool.LocalVectors;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.LocalReplicas;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.simulation.VirtualTime;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Runs all real collectors for a member with one on-demand table that has never received a request. */
final class IdleMember {
    private IdleMember() {}

    /** Returns all metric families, including those that have no samples yet. */
    static List<MetricFamilySamples> scrape() {
        CollectorRegistry registry = new CollectorRegistry();
        Catalogue catalogue = catalogue();
        new RequestMetrics(registry, new TableMetrics(registry));
        new AccessMetrics(registry);
        new ArchiveMetrics(registry);
        new DeliveryMetrics(registry, () -> 0).watch(List::of, registry);
        new RegionMetrics(registry).watch(List::of, List::of, () -> 0, registry);
        LocalReplicas replicas = fake(LocalReplicas.class);
        List.of(
                        new NodeMetrics(sources()),
                        writePath(),
                        indexMemory(),
                        new OwnFilesMetrics(() -> OptionalLong.of(100)),
                        new AdmissionMetrics(new Admission(new VirtualTime(), 2, () -> -1, table -> Account.OWNER)),
                        new TableSizeMetrics(new TableSizeMetrics.Sources(
                                () -> catalogue, new InMemoryPool(), group -> true, replicas, new MemoryStore())),
                        new TableLimitMetrics(() -> catalogue),
                        new TenantMetrics(() -> catalogue, () -> true, null),
                        new HotKeyMetrics(() -> catalogue, new KeyCounters(() -> catalogue, () -> 0)),
                        new RecoveryMetrics(new RecoveryMetrics.Sources(
                                () -> catalogue, () -> 1, group -> true, replicas::read, FakePoolTime.of(() -> 0))),
                        new AntiEntropyMetrics(() -> catalogue),
                        new RegionCaMetrics(() -> RegionPeers.NONE, () -> 0),
                        new CertificateMetrics(() -> new TlsState(null, null, null), () -> 0),
                        new MigrationMetrics(List::of, () -> 0),
                        new StoppedGroupMetrics(List::of),
                        integrity(),
                        cache(),
                        new TaskMetrics(List::of))
                .forEach(registry::register);
        ProcessMetrics.register(registry);
        return Collections.list(registry.metricFamilySamples());
    }

    static IntegrityMetrics integrity() {
        IntegrityState.Scrub scrub = new IntegrityState.Scrub(null, null, 0, 0);
        return new IntegrityMetrics(() -> new IntegrityState(1, 0, scrub, List.of(), List.of(), false), () -> 0);
    }

    static CacheMetrics cache() {
        return new CacheMetrics(new ResponseCache(new ResponseCache.Settings(1_000, 1), null, null, new VirtualTime()));
    }

    static IndexMemoryMetrics indexMemory() {
        return new IndexMemoryMetrics(() -> Optional.of(new NodeStatus.IndexMemory(0, 1, 1)));
    }

    static WritePathMetrics writePath() {
        return new WritePathMetrics(new WritePathMetrics.Sources(
                new LatencyHistogram(),
                new LatencyHistogram(),
                () -> Map.of(0, 0L),
                () -> new WriteStalls(0, false, 0),
                () -> DiskHealth.HEALTHY));
    }

    private static NodeMetrics.Sources sources() {
        return new NodeMetrics.Sources(
                () -> List.of(new Replica.Status(0, "LEADER", "a:1", 1, 10, 10, List.of("a:1"))),
                new NodeMetrics.Raft(() -> 0, group -> 0, group -> 0),
                fake(Store.class),
                () -> 0,
                () -> 0,
                new NodeMetrics.Recovery(() -> 0, () -> 0),
                () -> new Disk(1_000, 900, false, false),
                () -> new LocalVectors.State(0, 0, 0, 0),
                () -> true,
                () -> 3,
                new NodeMetrics.Split(() -> 1, () -> 0),
                () -> 1,
                () -> OptionalLong.of(0),
                "0.1.0");
    }

    private static Catalogue catalogue() {
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("id", KeyType.S)),
                List.of(new KeyElement("id", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        Table table = new Table(1, "id", definition, Table.Status.ACTIVE, null, 0);
        return new Catalogue(1, new TreeMap<>(Map.of("orders", table)));
    }

    /** Returns a component that holds no data. */
    private static <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "memoryBytes" -> Map.of("block_cache", 0L);
                    case "diskBytes" -> 0L;
                    default -> null;
                }));
    }
}
