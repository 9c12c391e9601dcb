package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.MemberChangePlan;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import org.jboss.logging.Logger;

/** Performs the step of a {@link MemberChangePlan}. The next reconciliation repeats a step that had no effect. */
record MemberChangeApplier(NodeClient nodes, ObservedPool observed, Context<StoragePool> context) {
    private static final Logger LOG = Logger.getLogger(MemberChangeApplier.class);

    void perform(MemberChangePlan.Step step) {
        KubernetesClient client = context.getClient();
        switch (step) {
            case MemberChangePlan.Wait wait -> {}
            case MemberChangePlan.Blocked blocked -> {}
            case MemberChangePlan.Move(var members) -> {
                PoolAccess access = observed.access().orElseThrow();
                PoolApplier.logResult(access, "members", nodes.putMembers(access, members));
            }
            case MemberChangePlan.Recreate(var set) -> {
                log("recreating a StatefulSet for its volume claim template", set);
                client.resource(set)
                        .withPropagationPolicy(DeletionPropagation.ORPHAN)
                        .delete();
            }
            case MemberChangePlan.Discard(var member, var claim) -> discard(member, claim);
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
                        .allMatch(claim -> PoolApplier.delete(claim, client))) {
                    PoolApplier.delete(remove.statefulSet(), client);
                }
            }
        }
    }

    /** The PVC is removed once its pod is gone. */
    private void discard(Member member, PersistentVolumeClaim claim) {
        KubernetesClient client = context.getClient();
        if (!claim.isMarkedForDeletion()) {
            log("deleting the PVC of a replaced member", claim);
        }
        if (PoolApplier.delete(claim, client)) {
            client.pods()
                    .inNamespace(claim.getMetadata().getNamespace())
                    .withName(member.pod())
                    .delete();
        }
    }

    private static void log(String action, HasMetadata object) {
        LOG.infof(
                "%s namespace=%s name=%s",
                action,
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
    }
}
