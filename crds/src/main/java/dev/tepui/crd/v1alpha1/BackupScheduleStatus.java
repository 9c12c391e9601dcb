package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed schedule. Written by the operator only. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupScheduleStatus extends ResourceStatus {

    @JsonPropertyDescription("The name of this schedule's newest available Backup.")
    public String lastBackup;

    @JsonPropertyDescription("The recovery point of `lastBackup`, in RFC 3339 format.")
    public String lastBackupDateTime;

    @JsonPropertyDescription("The most recent scheduled time for which a Backup was created, in RFC 3339 format.")
    public String lastScheduleDateTime;

    @JsonPropertyDescription("The name of the newest Backup that passed verification.")
    public String lastVerifiedBackup;

    @JsonPropertyDescription("The time at which `lastVerifiedBackup` was verified, in RFC 3339 format.")
    public String lastVerifiedDateTime;

    @JsonPropertyDescription("The time that the restore of `lastVerifiedBackup` took, in seconds.")
    public Long lastVerifiedRestoreSeconds;

    @JsonPropertyDescription(
            "The name of the newest Backup whose verification has finished, whether it passed or failed.")
    public String lastProofBackup;

    @JsonPropertyDescription("The time at which the next backup is due, in RFC 3339 format. Absent while the"
            + " schedule is suspended or invalid.")
    public String nextScheduleDateTime;
}
