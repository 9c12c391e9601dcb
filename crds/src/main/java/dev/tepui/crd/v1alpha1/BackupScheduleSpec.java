package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The desired schedule and retention of a table's backups. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackupScheduleSpec {

    @JsonPropertyDescription("The retention policy. A backup is deleted when it exceeds either limit. The newest"
            + " available backup is always kept, and with `verify` so is the newest verified one. By default,"
            + " backups are kept indefinitely.")
    public BackupRetention keep;

    @JsonPropertyDescription(
            "The StoragePool that holds the table. Defaults to the pool `default` in the same namespace. Immutable.")
    public PoolReference poolRef;

    @Required
    @JsonPropertyDescription("A cron expression with five fields: minute, hour, day of month, month and day of week."
            + " For example, `30 2 * * *` creates a backup every day at 02:30.")
    @Size(max = 256)
    public String schedule;

    @JsonPropertyDescription(
            "If true, the schedule creates no new backups and deletes no existing ones. Defaults to false.")
    public Boolean suspend;

    @Required
    @JsonPropertyDescription(
            "The name of the table to back up, as in the DynamoDB API (`spec.tableName` of its Table). Immutable.")
    @Size(max = 255)
    public String tableName;

    @JsonPropertyDescription("The IANA time zone of `schedule`, such as `Europe/Berlin`. Defaults to UTC.")
    @Size(min = 1, max = 64)
    public String timeZone;

    @JsonPropertyDescription("If true, the operator verifies each new backup. It restores the backup into the"
            + " temporary table `<schedule>-proof`, compares the item count and deletes that table. This"
            + " needs as much disk space as the source table. Defaults to false.")
    public Boolean verify;
}
