package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.util.List;
import java.util.Map;

/** The node labels that the zones of a pool select. */
public final class ZoneSelectors {

    private ZoneSelectors() {}

    /** An absent selector means the well-known label with the zone's name; an empty one means any node. */
    public static Map<String, String> of(PoolZone zone) {
        return zone.nodeSelector() == null ? Map.of(Labels.TOPOLOGY_ZONE, zone.name()) : zone.nodeSelector();
    }

    /** Whether one node can belong to two zones of the pool. */
    public static boolean overlap(StoragePool pool) {
        List<PoolZone> zones = PoolShape.of(pool).runningZones();
        return zones.stream()
                .anyMatch(one -> zones.stream().anyMatch(other -> !one.equals(other) && agree(of(one), of(other))));
    }

    private static boolean agree(Map<String, String> one, Map<String, String> other) {
        return one.keySet().stream()
                .filter(other::containsKey)
                .allMatch(label -> one.get(label).equals(other.get(label)));
    }
}
