package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The observed backup: the status fields of ACK's Backup, plus Tepui's own. Written only by the operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupStatus extends ResourceStatus {

    @JsonPropertyDescription("The identity of the backup, in the format of AWS Controllers for Kubernetes (ACK).")
    private AckResourceMetadata ackResourceMetadata;

    @JsonPropertyDescription("The time at which the backup was requested, in RFC 3339 format.")
    private String backupCreationDateTime;

    @JsonPropertyDescription("The recovery point of the backup, in RFC 3339 format. The backup contains all changes"
            + " before this time and none after it.")
    private String backupDateTime;

    @JsonPropertyDescription(
            "The time at which the backup is deleted automatically, in RFC 3339 format. Absent if it does not expire.")
    private String backupExpiryDateTime;

    @JsonPropertyDescription(
            "The total size of the items in the backup, in bytes. Absent until the backup is available.")
    private Long backupSizeBytes;

    @JsonPropertyDescription("The state of the backup: `CREATING`, `AVAILABLE`, `DAMAGED`, `FAILED` or `DELETED`.")
    private String backupStatus;

    @JsonPropertyDescription("The type of the backup, as in DynamoDB: `USER` for an on-demand backup. The `SYSTEM`"
            + " backups that a pool creates automatically have no Backup resource.")
    private String backupType;

    @JsonPropertyDescription("The number of items in the backup. Absent until the backup is available.")
    private Long itemCount;

    @JsonPropertyDescription("The name of the StoragePool that manages the backup.")
    private String pool;

    public AckResourceMetadata getAckResourceMetadata() {
        return ackResourceMetadata;
    }

    public void setAckResourceMetadata(AckResourceMetadata ackResourceMetadata) {
        this.ackResourceMetadata = ackResourceMetadata;
    }

    public String getBackupCreationDateTime() {
        return backupCreationDateTime;
    }

    public void setBackupCreationDateTime(String backupCreationDateTime) {
        this.backupCreationDateTime = backupCreationDateTime;
    }

    public String getBackupDateTime() {
        return backupDateTime;
    }

    public void setBackupDateTime(String backupDateTime) {
        this.backupDateTime = backupDateTime;
    }

    public String getBackupExpiryDateTime() {
        return backupExpiryDateTime;
    }

    public void setBackupExpiryDateTime(String backupExpiryDateTime) {
        this.backupExpiryDateTime = backupExpiryDateTime;
    }

    public Long getBackupSizeBytes() {
        return backupSizeBytes;
    }

    public void setBackupSizeBytes(Long backupSizeBytes) {
        this.backupSizeBytes = backupSizeBytes;
    }

    public String getBackupStatus() {
        return backupStatus;
    }

    public void setBackupStatus(String backupStatus) {
        this.backupStatus = backupStatus;
    }

    public String getBackupType() {
        return backupType;
    }

    public void setBackupType(String backupType) {
        this.backupType = backupType;
    }

    public Long getItemCount() {
        return itemCount;
    }

    public void setItemCount(Long itemCount) {
        this.itemCount = itemCount;
    }

    public String getPool() {
        return pool;
    }

    public void setPool(String pool) {
        this.pool = pool;
    }
}
