package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSpec;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;

/** Builds the Backup resources that the operator creates itself. */
public final class BackupResource {
    private BackupResource() {}

    /**
     * The resource for a backup that was created without one. Its deletion policy retains the backup, so that deleting
     * an unfamiliar resource, or all resources at once, does not destroy another user's backup.
     */
    public static Backup ofArn(Tenancy tenancy, String name, String arn, String tableName, String backupName) {
        Backup backup = of(tenancy, name, tableName, backupName);
        backup.getMetadata()
                .setAnnotations(
                        Map.of(Annotations.BACKUP_ARN, arn, Annotations.OWN_DELETION_POLICY, Annotations.RETAIN));
        return backup;
    }

    /** The resource for a scheduled backup. It is not deleted with its schedule. */
    public static Backup ofSchedule(Tenancy tenancy, String name, String tableName, String schedule) {
        Backup backup = of(tenancy, name, tableName, name);
        backup.getMetadata().setLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR, Labels.SCHEDULE, schedule));
        return backup;
    }

    private static Backup of(Tenancy tenancy, String name, String tableName, String backupName) {
        BackupSpec spec = new BackupSpec();
        spec.tableName = tableName;
        spec.backupName = backupName;
        spec.poolRef = tenancy.reference();
        Backup backup = new Backup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(tenancy.namespace())
                .withName(name)
                .withLabels(Map.of(Labels.MANAGED_BY, Labels.OPERATOR))
                .build());
        backup.setSpec(spec);
        backup.setStatus(null);
        return backup;
    }
}
