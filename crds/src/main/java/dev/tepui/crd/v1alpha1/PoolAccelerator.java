package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;

/** Controls whether a pool serves DAX clients. An absent field takes its default, as in the schema. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolAccelerator(
        @Default("true")
        @JsonPropertyDescription("Controls whether the members serve DAX clients. Defaults to true if `accelerator`"
                + " is present. A change causes a rolling restart.")
        Boolean enabled,

        @JsonPropertyDescription("Serves the eventually consistent reads of DAX clients from the members' memory."
                + " Defaults to no cache. A change causes a rolling restart.")
        PoolCache cache) {

    public PoolAccelerator {
        enabled = !Boolean.FALSE.equals(enabled);
    }

    /** Whether a pool should serve DAX clients. */
    public static boolean isWanted(StoragePool pool) {
        return pool.getSpec().accelerator != null && pool.getSpec().accelerator.enabled();
    }
}
