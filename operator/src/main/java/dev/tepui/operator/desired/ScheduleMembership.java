package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Optional;

/**
 * The metadata of a scheduled Backup that its pool does not store.
 *
 * @param schedule the name of the BackupSchedule
 * @param retained whether a user has exempted the backup from the schedule's retention
 */
public record ScheduleMembership(String schedule, boolean retained) {
    private static final String RETAINED = "," + Annotations.RETAIN;

    /** Empty if the resource belongs to no schedule. */
    public static Optional<ScheduleMembership> of(Backup backup) {
        ObjectMeta metadata = backup.getMetadata();
        return Optional.ofNullable(metadata.getLabels())
                .map(labels -> labels.get(Labels.SCHEDULE))
                .map(schedule -> new ScheduleMembership(
                        schedule, !DeletionPolicy.of(backup).allowsDeletion()));
    }

    /** The inverse of {@link #text}. */
    public static ScheduleMembership parse(String text) {
        return new ScheduleMembership(text.replace(RETAINED, ""), text.endsWith(RETAINED));
    }

    /** The stored form, such as {@code nightly} or {@code nightly,retain}. */
    public String text() {
        return retained ? schedule + RETAINED : schedule;
    }

    /** Returns a resource from {@link BackupResource#ofArn} to its schedule. */
    public void applyTo(Backup backup) {
        ObjectMetaBuilder metadata = new ObjectMetaBuilder(backup.getMetadata()).addToLabels(Labels.SCHEDULE, schedule);
        if (!retained) {
            metadata.removeFromAnnotations(Annotations.OWN_DELETION_POLICY);
        }
        backup.setMetadata(metadata.build());
    }
}
