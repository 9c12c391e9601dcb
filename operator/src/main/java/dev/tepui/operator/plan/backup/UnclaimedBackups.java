package dev.tepui.operator.plan.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.operator.observe.ObservedBackup;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the backups of a pool that have no resource, because an SDK created them or their resource was deleted. */
public final class UnclaimedBackups {
    private UnclaimedBackups() {}

    /**
     * Excludes the backups that the pool creates automatically, because it also deletes them automatically.
     *
     * @param resources all Backup resources of the pool
     */
    public static List<BackupState> among(List<BackupState> backups, List<Backup> resources) {
        Set<String> arns = resources.stream()
                .flatMap(resource -> ObservedBackup.arnOf(resource).stream())
                .collect(Collectors.toSet());
        Set<String> uids = resources.stream()
                .map(resource -> resource.getMetadata().getUid())
                .collect(Collectors.toSet());
        return backups.stream()
                .filter(BackupState::isOfUser)
                .filter(backup -> !arns.contains(backup.arn()) && !uids.contains(backup.resource()))
                .toList();
    }
}
