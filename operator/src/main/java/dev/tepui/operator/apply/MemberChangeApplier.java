package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.MemberChangePlan;
import dev.tepui.operator.status.ChangeNotices;
import dev.tepui.operator.status.Notice;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/** Performs the step of a {@link MemberChangePlan}. The next reconciliation repeats a step that had no effect. */
record MemberChangeApplier(NodeClient nodes, ObservedPool observed, Context<StoragePool> context) {
    private static final Logger LOG = Logger.getLogger(MemberChangeApplier.class);

    /** Also deletes the PVCs of removed members. Returns the events to record. */
    List<Notice> perform(MemberChangePlan.Step step, List<PersistentVolumeClaim> superseded) {
        KubernetesClient client = context.getClient();
        List<Notice> notices = new ArrayList<>();
        superseded.forEach(claim -> tryDelete(claim, notices));
        switch (step) {
            case MemberChangePlan.Wait wait -> {}
            case MemberChangePlan.Move(var members) -> {
                PoolAccess access = observed.access().orElseThrow();
                PoolApplier.logResult(access, "members", nodes.putMembers(access, members));
            }
            case MemberChangePlan.Recreate(var set) -> {
                if (PoolApplier.delete(set, DeletionPropagation.ORPHAN, client)) {
                    log("recreating a StatefulSet for its volume claim template", set);
                }
            }
            case MemberChangePlan.Discard(var member, var claim) -> {
                // The PVC is removed once its pod is gone.
                if (tryDelete(claim, notices)) {
                    client.pods()
                            .inNamespace(claim.getMetadata().getNamespace())
                            .withName(member.pod())
                            .delete();
                }
            }
            case MemberChangePlan.Stop(var set) -> {
                log("stopping members that have left the pool", set);
                client.apps()
                        .statefulSets()
                        .inNamespace(set.getMetadata().getNamespace())
                        .withName(set.getMetadata().getName())
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"replicas\":0}}");
            }
            case MemberChangePlan.Remove remove -> {
                log("deleting an unused StatefulSet", remove.statefulSet());
                if (context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                                .filter(remove::includes)
                                .allMatch(claim -> tryDelete(claim, notices))
                        && PoolApplier.delete(remove.statefulSet(), client)) {
                    remove.stuckPods().forEach(sentence -> notices.add(ChangeNotices.stuckPod(sentence)));
                }
            }
        }
        return notices;
    }

    private boolean tryDelete(PersistentVolumeClaim claim, List<Notice> notices) {
        boolean isDeleted = PoolApplier.delete(claim, context.getClient());
        if (isDeleted && !claim.isMarkedForDeletion()) {
            log("deleted a PVC that the pool no longer needs", claim);
            notices.add(ChangeNotices.discarded(claim));
        }
        return isDeleted;
    }

    private static void log(String action, HasMetadata object) {
        LOG.infof(
                "%s namespace=%s name=%s",
                action,
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }
}
