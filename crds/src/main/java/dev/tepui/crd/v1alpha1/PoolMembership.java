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
        List<Request> requests,

        @JsonPropertyDescription("The phase of the change. Absent if there is no change.")
        Phase phase,

        @JsonPropertyDescription("The number of replication groups that have yet to move in this phase.")
        Integer groupsLeft,

        @JsonPropertyDescription("When the change last made progress, in RFC 3339 format.")
        String lastProgressTime,

        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription("The class that the volumes had before the change of the class in progress. They"
                + " return to it if you remove `spec.storage.storageClassName`.")
        String formerStorageClassName) {

    /** The phases of a change. The names are the API's values. */
    public enum Phase {
        /** Waits for an upgrade, scaling, a rolling restart or an unavailable member. */
        Pending,
        /** Needs a confirmation, a correction or volumes. */
        Blocked,
        /** Waits for the members that receive the replicas. */
        Starting,
        /** Moves the replicas to the new zones or to the stand-in. */
        Moving,
        /** Deletes a member's PVC, so that it gets a new one. */
        ReplacingVolume,
        /** Moves the replicas back, to the member's new volume or because the edit was reverted. */
        Returning,
        /** Removes what is no longer used, and waits until all members are ready. */
        Finishing
    }

    public PoolMembership {
        zones = zones == null ? List.of() : List.copyOf(zones);
        nextZones = nextZones == null ? List.of() : List.copyOf(nextZones);
        requests = requests == null ? List.of() : List.copyOf(requests);
    }

    /** Returns a copy without the fields that only report the progress. */
    public PoolMembership withoutProgress() {
        return new PoolMembership(
                zones,
                nextZones,
                replacing,
                null,
                storageClassName,
                size,
                requests,
                null,
                null,
                null,
                formerStorageClassName);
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
