package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import java.util.Objects;

/** Names the StoragePool that holds a table. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolReference(
        @Required @JsonPropertyDescription("The name of a StoragePool.") @Size(min = 1, max = 40)
        String name,

        @JsonPropertyDescription("The namespace of a shared StoragePool. Defaults to that of this resource.")
        @Size(min = 1, max = 63)
        String namespace) {
    /** The annotation with the shared pool that a resource uses instead of the default pool, as namespace/name. */
    public static final String SHARED_POOL = "tepui.dev/shared-pool";

    /** What an absent reference means. */
    public static final PoolReference DEFAULT = new PoolReference("default");

    /** Names a pool in the same namespace. */
    public PoolReference(String name) {
        this(name, null);
    }

    /**
     * The pool of a resource with the given {@code poolRef}. The result has a namespace. It takes no Kubernetes type,
     * because the standalone server loads this class without them.
     */
    public static PoolReference of(
            String namespace, Map<String, String> annotationsOrNull, PoolReference referenceOrNull) {
        PoolReference given = Objects.requireNonNullElse(referenceOrNull, DEFAULT);
        Map<String, String> annotations = Objects.requireNonNullElse(annotationsOrNull, Map.of());
        String[] shared = annotations.getOrDefault(SHARED_POOL, "").split("/");
        if (given.equals(DEFAULT) && shared.length == 2) {
            return new PoolReference(shared[1], shared[0]);
        }
        return new PoolReference(given.name, given.namespace == null ? namespace : given.namespace);
    }
}
