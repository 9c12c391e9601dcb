package dev.tepui.operator.apply;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.plan.backup.BackupDeletion;
import dev.tepui.operator.plan.backup.BackupPlan;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Executes the plan for a Backup: creates or deletes the backup in the pool, or deletes the resource. */
public final class BackupApplier {
    private static final Logger LOG = Logger.getLogger(BackupApplier.class);

    private final NodeClient nodes;

    public BackupApplier(NodeClient nodes) {
        this.nodes = nodes;
    }

    /** Executes the plan. Returns the pool's response if the plan was to create the backup. */
    public Optional<NodeResponse<BackupState>> perform(BackupPlan plan, Backup backup, KubernetesClient client) {
        if (plan instanceof BackupPlan.Dismiss) {
            client.resource(backup).delete();
            return Optional.empty();
        }
        if (!(plan instanceof BackupPlan.Begin begin)) {
            return Optional.empty();
        }
        LOG.infof(
                "creating a backup pool=%s table=%s backup=%s", begin.access().pool(), begin.tableName(), begin.name());
        return Optional.of(nodes.createBackup(begin.access(), begin.tableName(), begin.name(), begin.resource()));
    }

    /** Deletes the backup in the pool and returns the pool's response. */
    public NodeResponse<Void> perform(BackupDeletion.Delete delete) {
        LOG.infof(
                "deleting a backup pool=%s backup=%s kept=%s",
                delete.access().pool(), delete.id(), delete.keep().isPresent());
        return delete.keep()
                .map(request -> nodes.keep(delete.access(), request))
                .orElseGet(() -> nodes.deleteBackup(delete.access(), delete.id()));
    }
}
