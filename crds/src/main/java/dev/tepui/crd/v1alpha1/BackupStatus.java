package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The observed backup: the status fields of ACK's Backup, plus Tepui's own. Written only by the operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupStatus extends ResourceStatus {

    @JsonPropertyDescription("The identity of the backup, in the format of AWS Controllers for Kubernetes (ACK).")
    public AckResourceMetadata ackResourceMetadata;

    @JsonPropertyDescription("The time at which the backup was requested, in RFC 3339 format.")
    public String backupCreationDateTime;

    @JsonPropertyDescription("The recovery point of the backup, in RFC 3339 format. The backup contains all changes"
            + " before this time and none after it.")
    public String backupDateTime;

    @JsonPropertyDescription(
            "The time at which the backup is deleted automatically, in RFC 3339 format. Absent if it does not expire.")
    public String backupExpiryDateTime;

    @JsonPropertyDescription(
            "The total size of the items in the backup, in bytes. Absent until the backup is available.")
    public Long backupSizeBytes;

    @JsonPropertyDescription("The state of the backup: `CREATING`, `AVAILABLE`, `DAMAGED`, `FAILED` or `DELETED`.")
    public String backupStatus;

    @JsonPropertyDescription("The type of the backup, as in DynamoDB: `USER` for an on-demand backup. The `SYSTEM`"
            + " backups that a pool creates automatically have no Backup resource.")
    public String backupType;

    @JsonPropertyDescription("The number of items in the backup. Absent until the backup is available.")
    public Long itemCount;

    @JsonPropertyDescription("The name of the StoragePool that manages the backup.")
    public String pool;
}
