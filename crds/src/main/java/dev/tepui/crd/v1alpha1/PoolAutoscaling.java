package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;

/** The autoscaling bounds of a pool's cell count. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolAutoscaling(
        @Required @Min(1) @Max(64) @JsonPropertyDescription("The minimum number of cells.")
        Integer minCells,

        @Required @Min(1) @Max(64) @JsonPropertyDescription("The maximum number of cells. Must be at least `minCells`.")
        Integer maxCells,

        @JsonPropertyDescription(
                "Makes the pool safe to leave alone, as a default pool is. It adds a cell as soon as its"
                        + " data needs one, needs no CPU limit, keeps the `cells` that you set with `kubectl"
                        + " scale`, and puts"
                        + " repairs and upgrades before new members that cannot start. Defaults to false.")
        Boolean selfManaged,

        @Min(3)
        @Max(3)
        @JsonPropertyDescription("Gives a pool of one member three zones as soon as the cluster has three nodes. The"
                + " operator removes this field afterwards. Requires `selfManaged`.")
        Integer zones) {

    public static boolean isSelfManaged(StoragePool pool) {
        PoolAutoscaling autoscaling = pool.getSpec().autoscaling;
        return autoscaling != null && Boolean.TRUE.equals(autoscaling.selfManaged());
    }
}
