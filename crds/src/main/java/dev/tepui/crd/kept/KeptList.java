package dev.tepui.crd.kept;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The deleted tables and backups that a pool keeps for one namespace. The operator publishes it there as a ConfigMap,
 * because a tenant can read neither the StoragePool nor the admin API.
 *
 * @param pool the pool's name; {@code namespace/name} for a tenant
 * @param entries oldest first. In the pool's own namespace, they include those of all tenants
 */
public record KeptList(String pool, List<Entry> entries) {
    /** The label of the ConfigMap. */
    public static final String LABEL = "tepui.dev/kept";

    private static final String KEY = "kept.json";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * A kept table or backup. Times are in RFC 3339 format.
     *
     * @param kind Table or Backup
     * @param name the name in the DynamoDB API
     * @param tenant the namespace that it belongs to; null for the namespace of the list
     * @param evictedAt when the pool deleted the table early to free disk space; null while it is kept
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Entry(
            String kind, String id, String name, String tenant, String deletedAt, String keptUntil, String evictedAt) {}

    public KeptList {
        Objects.requireNonNull(pool);
        entries = List.copyOf(entries);
    }

    /** Reads a ConfigMap; empty if it holds no valid list. */
    public static Optional<KeptList> in(ConfigMap map) {
        try {
            return Optional.ofNullable(JSON.readValue(map.getData().getOrDefault(KEY, "null"), KeptList.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** The list with only the selected entries. */
    public KeptList select(Predicate<Entry> selection) {
        return new KeptList(pool, entries.stream().filter(selection).toList());
    }

    public List<String> ids() {
        return entries.stream().map(Entry::id).toList();
    }

    /** Builds the ConfigMap. */
    public ConfigMap toConfigMap(String namespace) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(pool.replace('/', '.') + "-kept")
                .addToLabels(LABEL, "true")
                .endMetadata()
                .addToData(KEY, JSON.valueToTree(this).toString())
                .build();
    }
}
