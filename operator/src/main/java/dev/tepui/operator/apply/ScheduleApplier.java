package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.VerificationTable;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedSchedule;
import dev.tepui.operator.plan.backup.SchedulePlan;
import dev.tepui.operator.plan.backup.VerificationPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Executes the plan for a BackupSchedule: creates and deletes Backups, and the tables that verify them. */
public final class ScheduleApplier {
    private static final Logger LOG = Logger.getLogger(ScheduleApplier.class);

    private ScheduleApplier() {}

    /**
     * Performs the plan. A Backup that exists already was created by an earlier attempt.
     *
     * @return the plan as performed: its verification may turn out to be blocked
     */
    public static SchedulePlan perform(SchedulePlan plan, ObservedSchedule observed, KubernetesClient client) {
        plan.begin().ifPresent(backup -> {
            LOG.infof(
                    "creating a scheduled backup namespace=%s schedule=%s backup=%s",
                    backup.getMetadata().getNamespace(),
                    observed.name(),
                    backup.getMetadata().getName());
            ApiWrites.tryCreate(backup, client);
        });
        plan.delete().forEach(backup -> deleteExpired(backup, client));
        switch (plan.proof()) {
            case VerificationPlan.None none -> {}
            case VerificationPlan.Wait wait -> {}
            case VerificationPlan.Blocked blocked -> {}
            case VerificationPlan.Done done -> delete(done.table(), client);
            case VerificationPlan.Failed failed -> delete(failed.table(), client);
            case VerificationPlan.Drop drop -> delete(drop.table(), client);
            case VerificationPlan.Restore restore -> {
                return plan.with(restore(restore, observed, client));
            }
        }
        return plan;
    }

    private static VerificationPlan restore(
            VerificationPlan.Restore restore, ObservedSchedule observed, KubernetesClient client) {
        Optional<Table> original = original(observed, client);
        if (original.isEmpty()) {
            return VerificationPlan.Blocked.sourceMissing(observed.schedule().getSpec().tableName);
        }
        Table table = VerificationTable.of(
                observed.schedule(), restore.backup().getMetadata().getName(), original.get());
        // The table may be the schedule's own, which has not reached the cache yet.
        Table existing = ApiWrites.tryCreate(table, client)
                ? null
                : client.resource(table).get();
        return existing == null || VerificationTable.isOf(observed.schedule(), existing)
                ? restore
                : VerificationPlan.Blocked.nameInUse(observed.name());
    }

    /** A backup that is past its retention is not kept. One that has changed since the plan waits for the next. */
    private static void deleteExpired(Backup backup, KubernetesClient client) {
        if (ApiWrites.tryDelete(backup, Annotations.OWN_DELETION_POLICY, Annotations.DELETE, client)) {
            LOG.infof(
                    "deleted a backup after its retention namespace=%s name=%s",
                    backup.getMetadata().getNamespace(), backup.getMetadata().getName());
        }
    }

    private static void delete(HasMetadata resource, KubernetesClient client) {
        LOG.infof(
                "deleting a resource of a schedule kind=%s namespace=%s name=%s",
                resource.getKind(),
                resource.getMetadata().getNamespace(),
                resource.getMetadata().getName());
        client.resource(resource).delete();
    }

    private static Optional<Table> original(ObservedSchedule observed, KubernetesClient client) {
        return client.resources(Table.class).inNamespace(observed.tenancy().namespace()).list().getItems().stream()
                .filter(table ->
                        table.getSpec().tableName.equals(observed.schedule().getSpec().tableName))
                .filter(table -> Tenancy.of(table).equals(observed.tenancy()))
                .findFirst();
    }
}
