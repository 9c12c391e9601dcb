package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/**
 * The source from which a new table is restored, such as a backup or another table at a point in time. Exactly one
 * source must be set.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreSource(
        @JsonPropertyDescription("The ARN of a backup in the table's pool.") @Size(min = 37, max = 1024)
        String backupARN,

        @JsonPropertyDescription("The name of a backup in the table's pool, as in the DynamoDB API. If several"
                + " backups have this name, the newest available one is used, preferring those of a table"
                + " with the same name.")
        @Size(min = 3, max = 255)
        String backupName,

        @JsonPropertyDescription(
                "A Backup resource in the same namespace. The restore waits until the backup is available.")
        LocalReference backupRef,

        @JsonPropertyDescription(
                "The ARN of an import. It is set when a client calls ImportTable. Not allowed in `restoreInPlace`.")
        @Size(min = 37, max = 1024)
        String importARN,

        @JsonPropertyDescription("The DynamoDB name of a table in the same pool that has point-in-time recovery, or"
                + " had it when it was deleted.")
        @Size(min = 3, max = 255)
        String tableName,

        @JsonPropertyDescription("A Table resource in the same namespace that has point-in-time recovery.")
        LocalReference tableRef,

        @JsonPropertyDescription("The point in time to restore to, in RFC 3339 format. Allowed only with `tableRef`"
                + " or `tableName`. `restoreInPlace` then requires it, and `restoreFrom` defaults to the"
                + " latest recovery point.")
        String time,

        @JsonPropertyDescription(
                "The namespace of the source, which makes the table a clone. The source can then be in any"
                        + " pool, and its Table must list this namespace in `allowClonesTo`. Not allowed with"
                        + " `backupName` or `importARN`, or in `restoreInPlace`.")
        @Size(min = 1, max = 63)
        String namespace) {
    /** A source in the table's own namespace and pool. */
    public RestoreSource(
            String backupARN,
            String backupName,
            LocalReference backupRef,
            String importARN,
            String tableName,
            LocalReference tableRef,
            String time) {
        this(backupARN, backupName, backupRef, importARN, tableName, tableRef, time, null);
    }

    /** The same source, as a table of another namespace or pool names it. */
    public RestoreSource inNamespace(String name) {
        return new RestoreSource(backupARN, backupName, backupRef, importARN, tableName, tableRef, time, name);
    }
}
