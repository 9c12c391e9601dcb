package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.ProofTable;
import dev.tepui.operator.observe.ObservedSchedule;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.plan.ProofPlan;
import dev.tepui.operator.plan.SchedulePlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Performs the plan for a schedule. */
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
                    "schedule %s makes backup %s",
                    observed.name(), backup.getMetadata().getName());
            Creation.isCreated(backup, client);
        });
        plan.delete().forEach(backup -> delete(backup, client));
        switch (plan.proof()) {
            case ProofPlan.None none -> {}
            case ProofPlan.Wait wait -> {}
            case ProofPlan.Blocked blocked -> {}
            case ProofPlan.Done done -> delete(done.table(), client);
            case ProofPlan.Failed failed -> delete(failed.table(), client);
            case ProofPlan.Drop drop -> delete(drop.table(), client);
            case ProofPlan.Restore restore -> {
                return plan.with(restore(restore, observed, client));
            }
        }
        return plan;
    }

    private static ProofPlan restore(ProofPlan.Restore restore, ObservedSchedule observed, KubernetesClient client) {
        Optional<Table> original = original(observed, client);
        if (original.isEmpty()) {
            return ProofPlan.Blocked.sourceMissing(observed.schedule().getSpec().getTableName());
        }
        Table table = ProofTable.of(
                observed.schedule(), restore.backup().getMetadata().getName(), original.get());
        // The table may be the schedule's own, which has not reached the cache yet.
        Table existing = Creation.isCreated(table, client)
                ? null
                : client.resource(table).get();
        return existing == null || ProofTable.isOf(observed.schedule(), existing)
                ? restore
                : ProofPlan.Blocked.nameInUse(observed.name());
    }

    private static void delete(HasMetadata resource, KubernetesClient client) {
        LOG.infof("deleting %s %s", resource.getKind(), resource.getMetadata().getName());
        client.resource(resource).delete();
    }

    private static Optional<Table> original(ObservedSchedule observed, KubernetesClient client) {
        return client.resources(Table.class).inNamespace(observed.pool().namespace()).list().getItems().stream()
                .filter(table -> table.getSpec()
                        .getTableName()
                        .equals(observed.schedule().getSpec().getTableName()))
                .filter(table -> TableObserver.poolOf(table).equals(observed.pool()))
                .findFirst();
    }
}
