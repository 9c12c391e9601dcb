package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Tenancy;
import java.util.List;
import java.util.Optional;

/**
 * The state of a BackupSchedule as observed at the start of a reconcile.
 *
 * @param backups the Backups labelled with its name, in chronological order. Backups of another table, from an earlier
 *     schedule with the same name, are excluded, because this schedule must neither count nor delete them
 * @param proof the verification table, if it exists
 */
public record ObservedSchedule(BackupSchedule schedule, List<Backup> backups, Optional<Table> proof) {
    public ObservedSchedule {

        backups = backups.stream()
                .filter(backup -> Tenancy.of(backup).equals(Tenancy.of(schedule)))
                .filter(backup -> backup.getSpec().tableName.equals(schedule.getSpec().tableName))
                .toList();
    }

    public String name() {
        return schedule.getMetadata().getName();
    }

    public Tenancy tenancy() {
        return Tenancy.of(schedule);
    }

    /** The previously written status; an empty status if there is none. */
    public BackupScheduleStatus previousStatus() {
        return schedule.getStatus() == null ? new BackupScheduleStatus() : schedule.getStatus();
    }
}
