package dev.tepui.operator.metrics;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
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
        // Micrometer has no callback for the start of a scrape, so the counting gauges refresh the per-pool series.
        Runnable onScrape = kind.equals(HasMetadata.getKind(StoragePool.class))
                ? perPool(registry, () -> resources.get().map(StoragePool.class::cast))
                : () -> {};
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
                MultiGauge.builder("tepui.operator.pool.ready")
                        .description("1 if a StoragePool is Ready, otherwise 0. Hibernated pools have no series."
                                + " Changes can appear one scrape late.")
                        .register(registry),
                pool -> HIBERNATED.equals(ready(pool))
                        ? Optional.empty()
                        : Optional.of(TRUE.equals(ready(pool)) ? 1L : 0L));
        PoolGauge progress = new PoolGauge(
                MultiGauge.builder("tepui.operator.pool.change.progress.timestamp.seconds")
                        .description("When a pool's change of zones or volumes last made progress, in Unix time. Only"
                                + " changes that have left the phase Pending have a series.")
                        .register(registry),
                pool -> Optional.ofNullable(pool.getStatus())
                        .map(StoragePoolStatus::getMembership)
                        .filter(change -> change.phase() != Phase.Pending)
                        .map(PoolMembership::lastProgressTime)
                        .map(time -> Instant.parse(time).getEpochSecond()));
        List<PoolGauge> gauges =
                Stream.concat(Stream.of(ready, progress), protection(registry)).toList();
        return () -> {
            List<StoragePool> all = pools.get().toList();
            gauges.forEach(gauge -> gauge.refresh(all));
        };
    }

    private static Stream<PoolGauge> protection(MeterRegistry registry) {
        return Stream.of(
                new PoolGauge(
                        MultiGauge.builder("tepui.operator.pool.data.lost")
                                .description("1 if all members of a pool that held data are empty, otherwise 0. The"
                                        + " condition Ready then has the reason DataLost.")
                                .register(registry),
                        pool -> Optional.of(hasLostData(pool) ? 1L : 0L)),
                new PoolGauge(
                        MultiGauge.builder("tepui.operator.pool.open")
                                .description("1 if a pool admits unauthenticated clients, otherwise 0.")
                                .register(registry),
                        pool -> Optional.of(AuthenticationMode.isOpen(pool) ? 1L : 0L)),
                new PoolGauge(
                        MultiGauge.builder("tepui.operator.pool.copies")
                                .description("The number of zones, and so of copies, of a pool that has bootstrapped.")
                                .register(registry),
                        pool -> PoolShape.recorded(pool)
                                .map(PoolMembership::zones)
                                .map(zones -> (long) zones.size())),
                new PoolGauge(
                        MultiGauge.builder("tepui.operator.pool.object.store.configured")
                                .description("1 if a pool that has bootstrapped has an object store, otherwise 0.")
                                .register(registry),
                        pool -> Optional.ofNullable(pool.getSpec())
                                .filter(any -> Member.areBootstrapped(pool))
                                .map(spec -> spec.getObjectStore() == null ? 0L : 1L)),
                new PoolGauge(
                        MultiGauge.builder("tepui.operator.pool.growth.blocked")
                                .description("1 while a pool has the condition GrowthBlocked, with its reason.")
                                .register(registry),
                        pool -> growthBlocked(pool).map(any -> 1L),
                        pool -> Tags.of(
                                "reason",
                                growthBlocked(pool).map(Condition::getReason).orElse(""))));
    }

    private static boolean hasLostData(StoragePool pool) {
        return Conditions.find(conditions(pool), ConditionType.READY)
                .filter(ready -> ConditionReason.DATA_LOST.value().equals(ready.getReason()))
                .isPresent();
    }

    private static Optional<Condition> growthBlocked(StoragePool pool) {
        return Conditions.find(conditions(pool), ConditionType.GROWTH_BLOCKED);
    }

    private static long count(Stream<? extends HasMetadata> resources, String ready) {
        return resources.filter(resource -> ready.equals(ready(resource))).count();
    }

    private static String ready(HasMetadata resource) {
        if (resource instanceof StoragePool pool
                && pool.getSpec() != null
                && Boolean.TRUE.equals(pool.getSpec().getHibernated())) {
            return HIBERNATED;
        }
        return Conditions.find(conditions(resource), ConditionType.READY)
                .map(Condition::getStatus)
                .orElse(UNKNOWN);
    }

    private static List<Condition> conditions(HasMetadata resource) {
        return switch (resource) {
            case Table table when table.getStatus() != null -> table.getStatus().getConditions();
            case GlobalTable global
            when global.getStatus() != null -> global.getStatus().getConditions();
            case StoragePool pool
            when pool.getStatus() != null -> pool.getStatus().getConditions();
            case Backup backup
            when backup.getStatus() != null -> backup.getStatus().getConditions();
            case BackupSchedule schedule
            when schedule.getStatus() != null -> schedule.getStatus().getConditions();
            default -> List.of();
        };
    }
}
