package dev.tepui.cli.migration;

import dev.tepui.admin.text.Shell;
import dev.tepui.cli.migration.Check.Result;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Checks whether the settings of a source table permit a migration, and lists those that need attention; pure. */
public final class SourceChecks {
    private static final String STREAM = "Stream";

    private SourceChecks() {}

    /**
     * Returns the results of the calls, followed by the findings about the settings.
     *
     * @param awsOptions the options with which the AWS CLI reaches the source
     */
    public static List<Check> of(ObservedSource observed, String awsOptions) {
        TableDescription table = observed.table();
        List<Check> checks = new ArrayList<>(observed.permissions());
        checks.add(stream(
                observed,
                "\n  " + Shell.command("aws dynamodb update-table --table-name", table.tableName()) + " " + awsOptions
                        + " --stream-specification StreamEnabled="));
        if (!table.replicas().isEmpty()) {
            checks.add(new Check(
                    Result.WARNING,
                    "Global table",
                    "The manifest has no replicas. Stop writes in all regions before the cutover, and add the replicas"
                            + " after the migration has ended."));
        }
        if (MigrationManifest.isProvisioned(table)) {
            checks.add(new Check(
                    Result.WARNING,
                    "Provisioned capacity",
                    "The manifest has the current units, which Tepui enforces. If the source scales automatically, add"
                            + " spec.autoscaling."));
        }
        return checks;
    }

    private static Check stream(ObservedSource observed, String updateStream) {
        String enable = updateStream + "true,StreamViewType=NEW_AND_OLD_IMAGES";
        if (!observed.hasStream()) {
            return new Check(
                    Result.FAILED,
                    STREAM,
                    "The table has no stream. Enable it, and run the plan again to check its permissions:" + enable);
        }
        StreamViewType type = observed.table().streamSpecification().streamViewType();
        if (type == StreamViewType.NEW_IMAGE || type == StreamViewType.NEW_AND_OLD_IMAGES) {
            return new Check(Result.OK, STREAM, type.toString());
        }
        return new Check(
                Result.FAILED,
                STREAM,
                "The view type is " + type + ", but a migration needs NEW_IMAGE or NEW_AND_OLD_IMAGES. Replace the"
                        + " stream. Its consumers must then move to the new ARN:" + updateStream + "false" + enable);
    }
}
