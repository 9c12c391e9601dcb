package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** A Raft log entry that repeatedly fails to apply, and at which members have stopped a replication group. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolPoisonEntry(
        @JsonPropertyDescription("The number of the replication group. The catalogue has the number -1.")
        Integer group,

        @JsonPropertyDescription("The entry's index in the group's Raft log.")
        Long index,

        @JsonPropertyDescription("The entry's operation, such as `UpdateItem`.")
        String operation,

        @JsonPropertyDescription("The tables that the entry names, if any.")
        List<String> tables,

        @JsonPropertyDescription("The members that have stopped the group at this entry.")
        List<String> members,

        @JsonPropertyDescription("To reject exactly this entry, set the annotation `tepui.dev/reject-entries` to this"
                + " value. Separate several tokens with commas.")
        String token,

        @JsonPropertyDescription("A member that has applied the entry, and from which the stopped replicas are being"
                + " rebuilt. The entry cannot be rejected then.")
        String rebuildingFrom,

        @JsonPropertyDescription("What prevents the rejection or the rebuild. Absent if nothing does.")
        String obstacle) {

    /** Whether a rejection needs only an administrator's confirmation. */
    public boolean canBeRejected() {
        return rebuildingFrom == null && obstacle == null;
    }
}
