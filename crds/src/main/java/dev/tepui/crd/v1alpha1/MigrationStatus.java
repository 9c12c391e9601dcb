package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of a live migration. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MigrationStatus(
        @JsonPropertyDescription("The phase: `Starting`, `Copying`, `Following`, `Verifying`, `Draining`, `CutOver` or"
                + " `RollingBack`. The table accepts writes only in `CutOver`.")
        String phase,

        @JsonPropertyDescription("A human-readable description of the phase.")
        String message,

        @JsonPropertyDescription("The number of items that the initial copy has read. Refreshed periodically.")
        Long itemsCopied,

        @JsonPropertyDescription("The source's estimate of its number of items.")
        Long itemsTotal,

        @JsonPropertyDescription("The number of segments of the initial copy that are complete.")
        Integer segmentsDone,

        @JsonPropertyDescription("The number of segments of the initial copy.")
        Integer segments,

        @JsonPropertyDescription(
                "The number of changes from the source's stream that have been applied. Refreshed" + " periodically.")
        Long changesApplied,

        @JsonPropertyDescription("How far this table is behind the source, in seconds. Refreshed periodically.")
        Long lagSeconds,

        @JsonPropertyDescription("How far the source is behind this table during reverse replication, in seconds."
                + " Refreshed periodically.")
        Long reverseLagSeconds,

        @JsonPropertyDescription(
                "The time of the last known write to the source, in RFC 3339 format. Refreshed" + " periodically.")
        String lastSourceWriteTime,

        @JsonPropertyDescription("True if an application writes to the source although `primary` is `Target`.")
        Boolean sourceStillWritten,

        @JsonPropertyDescription("The time of the cutover, in RFC 3339 format.")
        String cutoverTime,

        @JsonPropertyDescription("The result of the last complete verification.")
        MigrationVerification lastVerification,

        @JsonPropertyDescription("The problem that stalls the migration. Absent if no problem is known.")
        MigrationProblem problem,

        @JsonPropertyDescription("The Secret with the source's credentials. The pool needs it until the migration has"
                + " ended, even after you remove `spec.migration`.")
        String credentialsSecretName) {
    public static final String STARTING = "Starting";
    public static final String COPYING = "Copying";
    public static final String FOLLOWING = "Following";
    public static final String VERIFYING = "Verifying";
    public static final String DRAINING = "Draining";
    public static final String CUT_OVER = "CutOver";
    public static final String ROLLING_BACK = "RollingBack";
}
