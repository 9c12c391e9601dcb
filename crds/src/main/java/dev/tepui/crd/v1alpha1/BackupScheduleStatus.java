package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed schedule. Written by the operator only. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupScheduleStatus extends ResourceStatus {

    @JsonPropertyDescription("The name of this schedule's newest available Backup.")
    private String lastBackup;

    @JsonPropertyDescription("The recovery point of `lastBackup`, in RFC 3339 format.")
    private String lastBackupDateTime;

    @JsonPropertyDescription("The most recent scheduled time for which a Backup was created, in RFC 3339 format.")
    private String lastScheduleDateTime;

    @JsonPropertyDescription("The name of the newest Backup that passed verification.")
    private String lastVerifiedBackup;

    @JsonPropertyDescription("The time at which `lastVerifiedBackup` was verified, in RFC 3339 format.")
    private String lastVerifiedDateTime;

    @JsonPropertyDescription(
            "The name of the newest Backup whose verification has finished, whether it passed or failed.")
    private String lastProofBackup;

    @JsonPropertyDescription("The time at which the next backup is due, in RFC 3339 format. Absent while the"
            + " schedule is suspended or invalid.")
    private String nextScheduleDateTime;

    public String getLastBackup() {
        return lastBackup;
    }

    public void setLastBackup(String lastBackup) {
        this.lastBackup = lastBackup;
    }

    public String getLastBackupDateTime() {
        return lastBackupDateTime;
    }

    public void setLastBackupDateTime(String lastBackupDateTime) {
        this.lastBackupDateTime = lastBackupDateTime;
    }

    public String getLastScheduleDateTime() {
        return lastScheduleDateTime;
    }

    public void setLastScheduleDateTime(String lastScheduleDateTime) {
        this.lastScheduleDateTime = lastScheduleDateTime;
    }

    public String getLastVerifiedBackup() {
        return lastVerifiedBackup;
    }

    public void setLastVerifiedBackup(String lastVerifiedBackup) {
        this.lastVerifiedBackup = lastVerifiedBackup;
    }

    public String getLastVerifiedDateTime() {
        return lastVerifiedDateTime;
    }

    public void setLastVerifiedDateTime(String lastVerifiedDateTime) {
        this.lastVerifiedDateTime = lastVerifiedDateTime;
    }

    public String getLastProofBackup() {
        return lastProofBackup;
    }

    public void setLastProofBackup(String lastProofBackup) {
        this.lastProofBackup = lastProofBackup;
    }

    public String getNextScheduleDateTime() {
        return nextScheduleDateTime;
    }

    public void setNextScheduleDateTime(String nextScheduleDateTime) {
        this.nextScheduleDateTime = nextScheduleDateTime;
    }
}
