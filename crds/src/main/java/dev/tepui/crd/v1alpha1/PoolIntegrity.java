package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The verification and repair of a pool's data. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PoolIntegrity(
        @JsonPropertyDescription("Every volume and every replication group has been verified at or after this"
                + " time. Absent until the first pass has finished.")
        String verifiedAt,

        @JsonPropertyDescription("The replication groups. Of more than 256, those with a problem and the least"
                + " recently verified ones are listed.")
        List<Group> groups,

        @JsonPropertyDescription("The volumes of the members.")
        List<Volume> volumes,

        @JsonPropertyDescription("Up to 20 cases of unrepaired damage, and the latest 10 repairs.")
        List<PoolDamage> damage,

        @JsonPropertyDescription("Up to 1,000 tables with damage of which the pool has no intact copy.")
        List<String> tablesToRestore,

        @JsonPropertyDescription("The pass that the annotation `tepui.dev/verification-requested-at` has requested.")
        Request request) {

    public PoolIntegrity {
        groups = groups == null ? List.of() : List.copyOf(groups);
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
        damage = damage == null ? List.of() : List.copyOf(damage);
        tablesToRestore = tablesToRestore == null ? List.of() : List.copyOf(tablesToRestore);
    }

    /** The comparison of a group's replicas. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Group(
            @JsonPropertyDescription("The number of the replication group. The catalogue has the number -1.")
            Integer group,

            @JsonPropertyDescription("The start of the last complete comparison of its replicas, or of the last"
                    + " complete scrub in a pool with one zone.")
            String verifiedAt,

            @JsonPropertyDescription("True if the replicas differ and no majority of them agrees.")
            Boolean diverged) {}

    /** The scrub of a member's volume. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Volume(
            @JsonPropertyDescription("The name of the pod.") String member,

            @JsonPropertyDescription("The start of the last complete scrub, which checks every file.")
            String verifiedAt,

            @JsonPropertyDescription("True if the volume has been damaged repeatedly.")
            Boolean failing) {}

    /** A pass that a user has requested. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Request(
            @JsonPropertyDescription("The value of the annotation.")
            String requestedAt,

            @JsonPropertyDescription("The time at which the operator accepted the request.")
            String startedAt,

            @JsonPropertyDescription(
                    "The progress. It is 100 only when everything has been verified since `startedAt`.")
            Integer progressPercent,

            @JsonPropertyDescription("What the pass is waiting for, if anything.")
            String obstacle) {

        /** The progress of a finished pass. */
        public static final int FINISHED = 100;

        public boolean hasFinished() {
            return progressPercent == FINISHED;
        }
    }
}
