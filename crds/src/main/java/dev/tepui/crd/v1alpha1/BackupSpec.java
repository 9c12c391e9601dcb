package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The desired backup: the fields of ACK's Backup, plus the pool. All fields are immutable. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupSpec {

    @Required
    @JsonPropertyDescription("The name of the backup in the DynamoDB API: 3 to 255 letters, digits, underscores,"
            + " hyphens and dots. It does not have to be unique. Immutable.")
    @Size(max = 255)
    public String backupName;

    @JsonPropertyDescription(
            "The StoragePool that holds the table. Defaults to the pool `default` in the same namespace. Immutable.")
    public PoolReference poolRef;

    @Required
    @JsonPropertyDescription(
            "The name of the table to back up, as in the DynamoDB API (`spec.tableName` of its Table). Immutable.")
    @Size(max = 255)
    public String tableName;
}
