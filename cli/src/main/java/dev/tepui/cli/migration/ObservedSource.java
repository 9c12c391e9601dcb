package dev.tepui.cli.migration;

import dev.tepui.crd.v1alpha1.ContinuousBackups;
import dev.tepui.crd.v1alpha1.Tag;
import dev.tepui.crd.v1alpha1.TimeToLive;
import java.util.List;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * What the source reports about a table. A setting is null if it is disabled or could not be read.
 *
 * @param permissions the result of each call
 */
public record ObservedSource(
        TableDescription table,
        TimeToLive timeToLive,
        ContinuousBackups continuousBackups,
        List<Tag> tags,
        List<Check> permissions) {
    /** Whether the table's stream is enabled. A disabled stream keeps its ARN for a day. */
    boolean hasStream() {
        return hasStream(table);
    }

    static boolean hasStream(TableDescription table) {
        return table.streamSpecification() != null
                && Boolean.TRUE.equals(table.streamSpecification().streamEnabled());
    }
}
