package dev.tepui.operator.desired;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds the default StoragePool for a namespace in which only a Table was applied. The pool has no owner reference: it
 * outlives that Table, and users may change it as if they had created it.
 */
public final class DefaultPool {
    private static final int ZONES = 3;
    private static final int ZONE_NAME_MAX_CHARS = 20;
    private static final String REQUIRED = "DoNotSchedule";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The model's annotations ignore unknown fields, and this mapper overrides them. */
    private static final ObjectMapper STRICT = new ObjectMapper()
            .setAnnotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated type) {
                    return super.findPropertyIgnoralByName(config, type).withoutIgnoreUnknown();
                }
            });

    private DefaultPool() {}

    /**
     * Combines the operator's settings for default pools.
     *
     * @param json a spec, which may omit the zones
     * @param zones the zone names for a spec that has none; empty to use the cluster's zones
     * @param objectStore for a spec that has none; may be null
     * @throws IllegalArgumentException if the spec has an unknown field, because a misspelled one could leave pools
     *     unencrypted
     */
    public static StoragePoolSpec template(String json, List<String> zones, PoolObjectStore objectStore) {
        StoragePoolSpec spec;
        try {
            spec = STRICT.readValue(json, StoragePoolSpec.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "the template for default pools is invalid: " + e.getOriginalMessage(), e);
        }
        if (spec.getZones() == null && !zones.isEmpty()) {
            spec.setZones(zones.stream().map(name -> new PoolZone(name, null)).toList());
        }
        if (spec.getObjectStore() == null) {
            spec.setObjectStore(objectStore);
        }
        return spec;
    }

    /**
     * If the template has no zones, uses three zones of the cluster, or else three of its nodes, or else one member.
     * Two replicas would tolerate no more failures than one.
     *
     * @param clusterZones the cluster's zones, in order of preference
     */
    public static StoragePool of(
            String namespace, StoragePoolSpec template, List<String> clusterZones, int clusterNodes) {
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(PoolNames.DEFAULT_POOL)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .build());
        ObjectNode fields = JSON.valueToTree(template);
        if (template.getZones() == null) {
            List<PoolZone> zones = clusterZones.stream()
                    .limit(ZONES)
                    .sorted()
                    .map(DefaultPool::zone)
                    .toList();
            if (zones.stream().map(PoolZone::name).distinct().count() == ZONES) {
                fields.putPOJO("zones", zones);
            } else if (clusterNodes >= ZONES) {
                fields.putPOJO("zones", onAnyNode("a", "b", "c"));
                spreadOverNodes(fields.withArray("/podTemplate/spec/topologySpreadConstraints"), PoolNames.of(pool));
            } else {
                fields.putPOJO("zones", onAnyNode("a"));
            }
        }
        StoragePoolSpec spec = JSON.convertValue(fields, StoragePoolSpec.class);
        if (spec.getObjectStore() != null) {
            spec.setObjectStore(ObjectStoreAccess.confined(spec.getObjectStore(), namespace));
        }
        pool.setSpec(spec);
        pool.setStatus(null);
        return pool;
    }

    private static List<PoolZone> onAnyNode(String... zones) {
        return Stream.of(zones).map(name -> new PoolZone(name, Map.of())).toList();
    }

    /**
     * Keeps the members of each cell on different nodes, unless the template has its own rule for that. An
     * anti-affinity could not select the pod's own cell before Kubernetes 1.31.
     */
    private static void spreadOverNodes(ArrayNode constraints, PoolNames names) {
        boolean hasOwnRule = constraints
                .valueStream()
                .anyMatch(rule -> Labels.HOSTNAME.equals(
                                rule.path("topologyKey").asText())
                        && REQUIRED.equals(rule.path("whenUnsatisfiable").asText()));
        if (!hasOwnRule) {
            constraints.addPOJO(new TopologySpreadConstraintBuilder()
                    .withTopologyKey(Labels.HOSTNAME)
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

    private static PoolZone zone(String label) {
        String name = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String cut = name.substring(Math.max(0, name.length() - ZONE_NAME_MAX_CHARS));
        String clean = cut.replaceAll("^-+|-+$", "");
        return new PoolZone(clean, clean.equals(label) ? null : Map.of(Labels.TOPOLOGY_ZONE, label));
    }
}
