package dev.tepui.operator.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The zones and constraints that keep the members of each cell apart, when the zones of a pool select any node. */
public final class CellSpreading {
    public static final int ZONES = 3;

    private static final String REQUIRED = "DoNotSchedule";
    private static final String CONSTRAINTS = "/podTemplate/spec/topologySpreadConstraints";
    private static final ObjectMapper JSON = new ObjectMapper();

    private CellSpreading() {}

    static List<PoolZone> onAnyNode(int zones) {
        return Stream.of("a", "b", "c")
                .limit(zones)
                .map(name -> new PoolZone(name, Map.of()))
                .toList();
    }

    /** Whether a pool has the zone that the operator gives a single member. */
    public static boolean hasSingleZone(StoragePool pool) {
        return pool.getSpec().zones.equals(onAnyNode(1));
    }

    /**
     * The merge patch of the spec that adds two zones, which are also spread over the cluster's zones if it has three.
     */
    public static ObjectNode toThreeZones(StoragePool pool, boolean hasClusterZones) {
        ObjectNode patch = patchOf(pool, ZONES);
        spread(patch, Labels.HOSTNAME, PoolNames.of(pool));
        if (hasClusterZones) {
            spread(patch, Labels.TOPOLOGY_ZONE, PoolNames.of(pool));
        }
        return patch;
    }

    /** The merge patch that reverts {@link #toThreeZones}. */
    public static ObjectNode toOneZone(StoragePool pool) {
        ObjectNode patch = patchOf(pool, 1);
        List<JsonNode> own = List.of(
                constraint(Labels.HOSTNAME, PoolNames.of(pool)), constraint(Labels.TOPOLOGY_ZONE, PoolNames.of(pool)));
        patch.withArray(CONSTRAINTS).removeIf(own::contains);
        return patch;
    }

    private static ObjectNode patchOf(StoragePool pool, int zones) {
        ObjectNode patch = JSON.createObjectNode();
        patch.set("zones", JSON.valueToTree(onAnyNode(zones)));
        patch.withArray(CONSTRAINTS)
                .addAll(JSON.<ObjectNode>valueToTree(pool.getSpec()).withArray(CONSTRAINTS));
        return patch;
    }

    /** Adds a constraint to a spec, unless it has its own rule for that label. */
    static void spread(ObjectNode spec, String label, PoolNames names) {
        ArrayNode constraints = spec.withArray(CONSTRAINTS);
        boolean hasOwnRule = constraints
                .valueStream()
                .anyMatch(rule -> label.equals(rule.path("topologyKey").asText())
                        && REQUIRED.equals(rule.path("whenUnsatisfiable").asText()));
        if (!hasOwnRule) {
            constraints.add(constraint(label, names));
        }
    }

    /** An anti-affinity could not select the pod's own cell before Kubernetes 1.31. */
    private static JsonNode constraint(String label, PoolNames names) {
        return JSON.valueToTree(new TopologySpreadConstraintBuilder()
                .withTopologyKey(label)
                .withMaxSkew(1)
                .withMinDomains(ZONES)
                .withWhenUnsatisfiable(REQUIRED)
                .withNewLabelSelector()
                .withMatchLabels(Labels.selectorOfPool(names))
                .endLabelSelector()
                .withMatchLabelKeys("apps.kubernetes.io/pod-index")
                .build());
    }
}
