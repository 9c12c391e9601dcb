package dev.tepui.operator.desired;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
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

/**
 * Builds the default StoragePool for a namespace in which only a Table was applied. The pool has no owner reference: it
 * outlives that Table, and users may change it as if they had created it.
 */
public final class DefaultPool {
    private static final int ZONES = 3;
    private static final int ZONE_NAME_MAX_CHARS = 20;
    private static final String ONLY_ZONE = "a";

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

    /** @param clusterZones the cluster's zones, in order of preference; used if the template has none */
    public static StoragePool of(String namespace, StoragePoolSpec template, List<String> clusterZones) {
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(PoolNames.DEFAULT_POOL)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .build());
        StoragePoolSpec spec = new ObjectMapper().convertValue(template, StoragePoolSpec.class);
        if (spec.getZones() == null) {
            spec.setZones(zones(clusterZones));
        }
        if (spec.getObjectStore() != null) {
            spec.setObjectStore(ObjectStoreAccess.confined(spec.getObjectStore(), namespace));
        }
        pool.setSpec(spec);
        pool.setStatus(null);
        return pool;
    }

    /** Uses three zones if available, otherwise one, because two replicas tolerate no more failures than one. */
    private static List<PoolZone> zones(List<String> cluster) {
        List<PoolZone> zones =
                cluster.stream().limit(ZONES).sorted().map(DefaultPool::zone).toList();
        long names = zones.stream().map(PoolZone::name).distinct().count();
        return names == ZONES ? zones : List.of(new PoolZone(ONLY_ZONE, Map.of()));
    }

    private static PoolZone zone(String label) {
        String name = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String cut = name.substring(Math.max(0, name.length() - ZONE_NAME_MAX_CHARS));
        String clean = cut.replaceAll("^-+|-+$", "");
        return new PoolZone(clean, clean.equals(label) ? null : Map.of(Labels.TOPOLOGY_ZONE, label));
    }
}
