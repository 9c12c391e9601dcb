package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Quantity;

/** The volume of each member. An absent size becomes {@link #DEFAULT_SIZE}, as the schema's default does. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolStorage(
        @Default(DEFAULT_SIZE)
        @JsonPropertyDescription("The size of each member's volume, such as `50Gi`. Increasing it expands the"
                + " existing volumes, which requires a StorageClass with `allowVolumeExpansion`. Decreasing"
                + " it replaces the members one at a time, if their data fits. Defaults to `10Gi`.")
        Quantity size,

        @JsonPropertyDescription("The StorageClass of the volumes. Defaults to the cluster's default StorageClass."
                + " Naming another class replaces the members one at a time. Removing the name keeps the volumes,"
                + " or undoes a change that is in progress.")
        String storageClassName,

        @Default(RETAIN)
        @JsonPropertyDescription("Controls whether the volumes of members that are removed by scaling in are kept"
                + " (`Retain`) or deleted (`Delete`). The pool no longer needs their data. Defaults to"
                + " `Retain`.")
        String whenScaled,

        @Default(REBUILD)
        @JsonPropertyDescription("Controls what happens if a member's volume is lost or bound to a deleted node"
                + " while all other members are serving. `Rebuild` deletes the PVC after a delay (chart value"
                + " `lostVolumeAfter`), so that the member gets a new volume in its zone and is rebuilt from"
                + " the other zones. With `Wait`, you delete the PVC and the pod yourself. Defaults to"
                + " `Rebuild`.")
        String whenLost,

        @JsonPropertyDescription("Enables automatic volume expansion. Disabled by default.")
        PoolStorageGrowth growth) {

    /** Volumes are kept. */
    public static final String RETAIN = "Retain";

    /** Volumes are deleted. */
    public static final String DELETE = "Delete";

    /** A member whose volume is lost gets a new one. */
    public static final String REBUILD = "Rebuild";

    /** The default size of a member's volume. */
    public static final String DEFAULT_SIZE = "10Gi";

    public PoolStorage {
        size = size == null ? new Quantity("10", "Gi") : size;
        whenScaled = whenScaled == null ? RETAIN : whenScaled;
        whenLost = whenLost == null ? REBUILD : whenLost;
    }
}
