package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** A damaged file, or a replica that differs from the majority. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PoolDamage(
        @JsonPropertyDescription("The name of the pod.") String member,

        @JsonPropertyDescription(
                "The damaged file in its data directory. Absent for a replica that differs from the majority.")
        String file,

        @JsonPropertyDescription("The affected replication groups, if they are known.")
        List<Integer> groups,

        @JsonPropertyDescription("Up to 10 of the affected tables.")
        List<String> tables,

        @JsonPropertyDescription("What found the damage, such as `request`, `scrub` or `comparison`.")
        String foundBy,

        @JsonPropertyDescription("The time at which the damage was found.")
        String foundAt,

        @JsonPropertyDescription("`Repairing`, `Waiting`, `NoOtherCopy` or `Repaired`.")
        String state,

        @JsonPropertyDescription("What the repair is waiting for.")
        String obstacle,

        @JsonPropertyDescription("The time at which the repair finished.")
        String repairedAt,

        @JsonPropertyDescription("The time since which the member has been unreachable during the repair.")
        String unreachableSince) {

    public PoolDamage {
        groups = groups == null ? List.of() : List.copyOf(groups);
        tables = tables == null ? List.of() : List.copyOf(tables);
    }

    /** Damage on a member that is reachable. */
    public PoolDamage(
            String member,
            String file,
            List<Integer> groups,
            List<String> tables,
            String foundBy,
            String foundAt,
            String state,
            String obstacle,
            String repairedAt) {
        this(member, file, groups, tables, foundBy, foundAt, state, obstacle, repairedAt, null);
    }

    /** Returns a copy with that time. */
    public PoolDamage withUnreachableSince(String time) {
        return new PoolDamage(member, file, groups, tables, foundBy, foundAt, state, obstacle, repairedAt, time);
    }
}
