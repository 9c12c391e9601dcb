package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;

/** Controls the NetworkPolicy of a pool's members. An absent field takes its default, as in the schema. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolNetworkPolicy(
        @Default("true")
        @JsonPropertyDescription("Controls whether the operator creates the NetworkPolicy. If false, it deletes the"
                + " policy, and you must restrict access to the replication port 8010 yourself. Defaults to"
                + " true.")
        Boolean enabled) {
    public PoolNetworkPolicy {
        enabled = !Boolean.FALSE.equals(enabled);
    }

    /** Whether a pool should have its NetworkPolicy. */
    public static boolean isEnabled(StoragePool pool) {
        return pool.getSpec().networkPolicy == null
                || pool.getSpec().networkPolicy.enabled();
    }
}
