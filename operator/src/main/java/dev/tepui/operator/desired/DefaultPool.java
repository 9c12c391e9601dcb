package dev.tepui.operator.desired;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the default StoragePool for a namespace in which only a Table was applied. The pool has no owner reference: it
 * outlives that Table, and users may change it as if they had created it.
 */
public final class DefaultPool {
    private static final int ZONE_NAME_MAX_CHARS = 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The model's annotations ignore unknown fields, and this mapper overrides them. */
    private static final ObjectMapper STRICT = new ObjectMapper()
            .setAnnotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated type) {
                    return super.findPropertyIgnoralByName(config, type).withoutIgnoreUnknown();
                }
            });

    /**
     * The operator's separate settings for default pools, which the fields of the template override.
     *
     * @param zones empty to use the cluster's zones
     * @param growth empty if the pools do not manage themselves
     */
    public record Settings(
            List<String> zones,
            Optional<PoolObjectStore> objectStore,
            Optional<String> region,
            Optional<DefaultGrowth> growth) {}

    private DefaultPool() {}

    /**
     * Combines the operator's settings for default pools.
     *
     * @param json a spec, which may omit the zones
     * @throws IllegalArgumentException if the spec has an unknown field, because a misspelled one could leave pools
     *     unencrypted
     */
    public static StoragePoolSpec template(String json, Settings settings) {
        StoragePoolSpec spec;
        JsonNode given;
        try {
            given = JSON.readTree(json);
            spec = STRICT.readValue(json, StoragePoolSpec.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "the template for default pools is invalid: " + e.getOriginalMessage(), e);
        }
        if (spec.zones == null && !settings.zones().isEmpty()) {
            spec.zones = settings.zones().stream()
                    .map(name -> new PoolZone(name, null))
                    .toList();
        }
        if (spec.objectStore == null) {
            spec.objectStore = settings.objectStore().orElse(null);
        }
        if (!given.has("region")) {
            settings.region().ifPresent(value -> spec.region = value);
        }
        settings.growth()
                .ifPresent(growth -> growth.addTo(spec, given.path("storage").has("whenScaled")));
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
        ObjectNode fields = JSON.valueToTree(template);
        if (template.zones == null) {
            List<PoolZone> zones = clusterZones.stream()
                    .limit(CellSpreading.ZONES)
                    .sorted()
                    .map(DefaultPool::zone)
                    .toList();
            if (zones.stream().map(PoolZone::name).distinct().count() == CellSpreading.ZONES) {
                fields.putPOJO("zones", zones);
            } else if (clusterNodes >= CellSpreading.ZONES) {
                fields.putPOJO("zones", CellSpreading.onAnyNode(CellSpreading.ZONES));
                CellSpreading.spread(fields, Labels.HOSTNAME, new PoolNames(namespace, PoolNames.DEFAULT_POOL));
            } else {
                fields.putPOJO("zones", CellSpreading.onAnyNode(1));
                if (fields.at("/autoscaling/selfManaged").asBoolean()) {
                    fields.withObject("/autoscaling").put("zones", CellSpreading.ZONES);
                }
            }
        }
        StoragePoolSpec spec = JSON.convertValue(fields, StoragePoolSpec.class);
        if (spec.objectStore != null) {
            spec.objectStore = ObjectStoreAccess.confined(spec.objectStore, namespace);
        }
        return withSpec(namespace, spec);
    }

    /** The default pool with a complete spec, such as that of an earlier default pool. */
    public static StoragePool withSpec(String namespace, StoragePoolSpec spec) {
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(PoolNames.DEFAULT_POOL)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .build());
        pool.setSpec(spec);
        pool.setStatus(null);
        return pool;
    }

    private static PoolZone zone(String label) {
        String name = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String cut = name.substring(Math.max(0, name.length() - ZONE_NAME_MAX_CHARS));
        String clean = cut.replaceAll("^-+|-+$", "");
        return new PoolZone(clean, clean.equals(label) ? null : Map.of(Labels.TOPOLOGY_ZONE, label));
    }
}
