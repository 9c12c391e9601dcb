package dev.tepui.storage.feature.region;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.region.api.GlobalTableOperations;
import dev.tepui.storage.feature.region.replication.RegionWork;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.prometheus.client.CollectorRegistry;
import java.util.List;

/**
 * Global tables. Pools in several regions replicate asynchronously, the last writer wins, and anti-entropy repairs
 * divergence.
 *
 * <p>Hooks: operations, a worker, change consumers, the member's status, a table's state and metrics. The package
 * {@code link} implements the core's {@link RegionLink}, and serves the region port.
 */
public final class RegionFeature {
    private RegionFeature() {}

    /**
     * Returns what the region port serves.
     *
     * @param compareMillis the anti-entropy interval for each table
     * @param awayMillis how long changes are retained for a region before all items are resent to it instead
     */
    public static RegionWork register(Core core, TableDefinitionJson definitions, long compareMillis, long awayMillis) {
        PoolMember pool = core.pool();
        RegionLink link = core.operations().environment().regions().link();
        core.operations().add(GlobalTableOperations.of(pool.tables(), core.region()));

        CollectorRegistry registry = core.metrics().registry();
        RegionMetrics metrics = new RegionMetrics(registry);
        core.metrics().onCleanup(metrics::retainTables);
        metrics.watch(
                () -> contacts(link),
                core.work().deliveries()::statuses,
                core.runner().machine()::epochMillis,
                registry);
        registry.register(new AntiEntropyMetrics(pool.tables()::current));

        RegionWork regions = core.work()
                .add(new RegionWork(
                        pool,
                        core.runner(),
                        core.work().deliveryThreads(),
                        new RegionWork.Dependencies(
                                core.region(),
                                link,
                                core.provisioning(),
                                definitions,
                                metrics,
                                compareMillis,
                                awayMillis)));
        core.work().addConsumers(regions::consumers);
        core.admin().status().add(status -> status.put("regions", describe(contacts(link))));
        core.admin().tableStates().add(ReplicaStates.section(pool.router()));
        return regions;
    }

    private static List<RegionContact> contacts(RegionLink link) {
        return link.others().stream().map(link::contact).toList();
    }

    /** The links to other regions; null if there are none. */
    public static List<NodeStatus.Region> describe(List<RegionContact> contacts) {
        return contacts.isEmpty()
                ? null
                : contacts.stream()
                        .map(contact -> new NodeStatus.Region(
                                contact.region(),
                                contact.reachable(),
                                AdminJson.seconds(contact.lastMillis() - contact.lastMillis() % 1_000),
                                contact.clockAheadMillis(),
                                contact.failure()))
                        .toList();
    }
}
