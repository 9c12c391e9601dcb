package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;

/** The zones and volumes that a pool has, and the progress of a change to them. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PoolMembership(
        @JsonPropertyDescription("The zones that hold the data. They become `spec.zones` when a change has finished.")
        List<PoolZone> zones,

        @JsonPropertyDescription("The zones to which the pool is changing.")
        List<PoolZone> nextZones,

        @JsonPropertyDescription("The pod that is being replaced while a stand-in holds its replicas.")
        String replacing,

        @JsonPropertyDescription("What the change is doing or waiting for. Absent if there is no change.")
        String message,

        @JsonPropertyDescription("The last `spec.storage.storageClassName` that has taken effect. Absent during a"
                + " change of the class.")
        String storageClassName,

        @JsonPropertyDescription("The last `spec.storage.size` that has taken effect.")
        Quantity size,

        @JsonPropertyDescription("The entries of the annotation `tepui.dev/replace-members`.")
        List<Request> requests) {

    public PoolMembership {
        zones = zones == null ? List.of() : List.copyOf(zones);
        nextZones = nextZones == null ? List.of() : List.copyOf(nextZones);
        requests = requests == null ? List.of() : List.copyOf(requests);
    }

    /** A replacement that a user has requested. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Request(
            @JsonPropertyDescription("The name of a pod, optionally followed by `@` and any word.")
            String entry,

            @JsonPropertyDescription("The UID of the PVC to replace.")
            String claimUID,

            @JsonPropertyDescription("Whether the member has become ready on a new volume.")
            boolean finished) {

        /** The pod that an entry names. */
        public static String podOf(String entry) {
            return entry.split("@", 2)[0];
        }
    }
}
