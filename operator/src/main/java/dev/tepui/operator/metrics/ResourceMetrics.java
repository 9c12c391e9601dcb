package dev.tepui.operator.metrics;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports {@code tepui_operator_resources}: the number of resources by kind and by the status of their Ready condition,
 * computed at every scrape. Hibernated pools are counted separately, because they need no attention. The number of
 * series does not depend on the number of resources.
 */
public final class ResourceMetrics {
    private static final String TRUE = "True";
    private static final String UNKNOWN = "Unknown";
    private static final String HIBERNATED = "Hibernated";
    /** The condition statuses of the Kubernetes API, plus one for hibernated pools. */
    private static final List<String> STATUSES = List.of(TRUE, "False", UNKNOWN, HIBERNATED);

    private ResourceMetrics() {}

    /**
     * Registers the gauges for one kind, including one series for each pool. {@code resources} supplies the cached
     * resources.
     */
    public static void register(
            MeterRegistry registry, String kind, Supplier<? extends Stream<? extends HasMetadata>> resources) {
        // Micrometer has no callback for the start of a scrape, so the counting gauges refresh the other series.
        Runnable onScrape = switch (kind) {
            case "StoragePool" -> perPool(registry, () -> resources.get().map(StoragePool.class::cast));
            case "Table" -> {
                JobMetrics jobs = new JobMetrics(registry);
                yield () -> jobs.refresh(resources.get().map(Table.class::cast));
            }
            default -> () -> {};
        };
        onScrape.run();
        for (String ready : STATUSES) {
            Gauge.builder("tepui.operator.resources", () -> {
                        onScrape.run();
                        return count(resources.get(), ready);
                    })
                    .description("Resources by kind and by the status of their Ready condition: True, False or"
                            + " Unknown. Hibernated pools count as Hibernated, and resources without the condition as"
                            + " Unknown. The number of series does not grow with the number of resources.")
                    .tags("kind", kind, "ready", ready)
                    .register(registry);
        }
    }

    /** Registers the gauges of pools, and returns their refresh. */
    private static Runnable perPool(MeterRegistry registry, Supplier<Stream<StoragePool>> pools) {
        PoolGauge ready = new PoolGauge(
                registry,
                "tepui.operator.pool.ready",
                "1 if a StoragePool is Ready, otherwise 0. Hibernated pools have no series."
                        + " Changes can appear one scrape late.",
                pool -> HIBERNATED.equals(ready(pool))
                        ? Optional.empty()
                        : Optional.of(TRUE.equals(ready(pool)) ? 1L : 0L));
        PoolGauge progress = new PoolGauge(
                registry,
                "tepui.operator.pool.change.progress.timestamp.seconds",
                "When a pool's change of zones or volumes last made progress, in Unix time. Only"
                        + " changes that have left the phase Pending have a series.",
                pool -> Optional.ofNullable(pool.getStatus())
                        .map(status -> status.membership)
                        .filter(change -> change.phase() != Phase.Pending)
                        .map(PoolMembership::lastProgressTime)
                        .map(time -> Instant.parse(time).getEpochSecond()));
        PoolGauge capacity = new PoolGauge(
                registry,
                "tepui.operator.pool.capacity.bytes",
                "The total size of a pool's volumes in all zones, once it has as many cells and as large volumes as"
                        + " its spec allows.",
                pool -> Optional.ofNullable(pool.getSpec())
                        .filter(spec -> spec.zones != null)
                        .map(ResourceMetrics::capacityBytes));
        List<PoolGauge> gauges = Stream.concat(Stream.of(ready, progress, capacity), protection(registry))
                .toList();
        return () -> {
            List<StoragePool> all = pools.get().toList();
            gauges.forEach(gauge -> gauge.refresh(all));
        };
    }

    private static Stream<PoolGauge> protection(MeterRegistry registry) {
        return Stream.of(
                new PoolGauge(
                        registry,
                        "tepui.operator.pool.data.lost",
                        "1 if all members of a pool that held data are empty, otherwise 0. The"
                                + " condition Ready then has the reason DataLost.",
                        pool -> Optional.of(
                                ResourceStatus.hasReason(
                                                pool.getStatus(), ConditionType.READY, ConditionReason.DATA_LOST)
                                        ? 1L
                                        : 0L)),
                new PoolGauge(
                        registry,
                        "tepui.operator.pool.open",
                        "1 if a pool admits unauthenticated clients, otherwise 0.",
                        pool -> Optional.of(AuthenticationMode.isOpen(pool) ? 1L : 0L)),
                new PoolGauge(
                        registry,
                        "tepui.operator.pool.copies",
                        "The number of zones, and so of copies, of a pool that has bootstrapped.",
                        pool -> PoolShape.recorded(pool)
                                .map(PoolMembership::zones)
                                .map(zones -> (long) zones.size())),
                new PoolGauge(
                        registry,
                        "tepui.operator.pool.object.store.configured",
                        "1 if a pool that has bootstrapped has an object store, otherwise 0.",
                        pool -> Optional.ofNullable(pool.getSpec())
                                .filter(any -> Member.areBootstrapped(pool))
                                .map(spec -> spec.objectStore == null ? 0L : 1L)),
                new PoolGauge(
                        registry,
                        "tepui.operator.pool.growth.blocked",
                        "1 while a pool has the condition GrowthBlocked, with its reason.",
                        pool -> growthBlocked(pool).map(any -> 1L),
                        pool -> Tags.of(
                                "reason",
                                growthBlocked(pool).map(Condition::getReason).orElse(""))));
    }

    private static long capacityBytes(StoragePoolSpec spec) {
        PoolStorage storage = spec.storage;
        long volume = Stream.of(
                        storage.size(),
                        storage.growth() == null
                                ? storage.size()
                                : storage.growth().limit())
                .mapToLong(size -> size.getNumericalAmount().longValue())
                .max()
                .orElseThrow();
        int cells = spec.autoscaling == null ? spec.cells : Math.max(spec.cells, spec.autoscaling.maxCells());
        return volume * cells * spec.zones.size();
    }

    private static Optional<Condition> growthBlocked(StoragePool pool) {
        return ResourceStatus.conditionOf(pool.getStatus(), ConditionType.GROWTH_BLOCKED);
    }

    private static long count(Stream<? extends HasMetadata> resources, String ready) {
        return resources.filter(resource -> ready.equals(ready(resource))).count();
    }

    private static String ready(HasMetadata resource) {
        if (resource instanceof StoragePool pool
                && pool.getSpec() != null
                && Boolean.TRUE.equals(pool.getSpec().hibernated)) {
            return HIBERNATED;
        }
        ResourceStatus status = (ResourceStatus) ((CustomResource<?, ?>) resource).getStatus();
        return ResourceStatus.conditionOf(status, ConditionType.READY)
                .map(Condition::getStatus)
                .orElse(UNKNOWN);
    }

    /** Exports {@code tepui_operator_build_info}, whose absence shows that no operator is scraped. */
    public static void registerBuildInfo(MeterRegistry registry, String version) {
        Gauge.builder("tepui.operator.build.info", () -> 1)
                .description("Always 1. The label contains the release version of the operator.")
                .tags("version", version)
                .register(registry);
    }
}
