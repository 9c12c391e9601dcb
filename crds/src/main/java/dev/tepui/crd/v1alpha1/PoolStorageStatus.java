package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;

/** The observed state of a pool's volumes. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolStorageStatus(
        @JsonPropertyDescription("The size that each member's volume has or is being expanded to.")
        Quantity size,

        @JsonPropertyDescription("The PVCs that have not reached `size` yet. Absent if there are none.")
        List<String> expanding) {}
