package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.crd.v1alpha1.PoolNetworkPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.LostVolume;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.TerminatingNamespace;
import dev.tepui.operator.plan.pool.BootstrapCorrection;
import dev.tepui.operator.plan.pool.BootstrapPlan;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.PoisonEntry;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.RequestedPass;
import dev.tepui.operator.plan.pool.StalledPod;
import dev.tepui.operator.plan.pool.VolumeSizePlan;
import dev.tepui.operator.plan.pool.ZoneGrowth;
import dev.tepui.operator.status.AccessOutcome;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.PoolOutcome;
import dev.tepui.operator.status.RegionOutcome;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Executes a {@link PoolPlan} against the Kubernetes API and the members' admin API. Every step is idempotent. */
public final class PoolApplier {
    private static final Logger LOG = Logger.getLogger(PoolApplier.class);

    /** The API server's status code for an invalid value. */
    private static final int UNPROCESSABLE = 422;
    /**
     * The status codes of a rejected object: permissions, quotas and policies; webhooks that set no code; validation.
     */
    private static final Set<Integer> REJECTIONS =
            Set.of(HttpURLConnection.HTTP_FORBIDDEN, HttpURLConnection.HTTP_BAD_REQUEST, UNPROCESSABLE);

    private final NodeClient nodes;
    private final Supplier<String> newToken;

    /** @param newToken generates an unguessable token */
    public PoolApplier(NodeClient nodes, Supplier<String> newToken) {
        this.nodes = nodes;
        this.newToken = newToken;
    }

    /**
     * Executes the plan.
     *
     * @param access the outcome of applying the client credentials
     * @param regions the outcome of applying the configuration for peer regions
     */
    public PoolOutcome perform(
            PoolPlan plan,
            ObservedPool observed,
            AccessOutcome access,
            RegionOutcome regions,
            Context<StoragePool> context) {
        plan.marks().forEach(new VolumeMarker(context.getClient())::write);
        List<String> conflicts = new ArrayList<>(access.conflicts());
        conflicts.addAll(regions.conflicts());
        plan.newAdminSecret()
                .filter(secret -> !create(secret, context))
                .ifPresent(secret -> conflicts.add(describe(secret)));
        List<String> rejected = new ArrayList<>(access.refused());
        rejected.addAll(regions.refused());
        for (HasMetadata object : plan.apply()) {
            if (object instanceof StatefulSet && !(access.isSettled() && regions.isSettled())) {
                // A pod whose Secret is missing does not start, and the previous pod would already be deleted.
                continue;
            }
            Optional<String> impossible = podRejection(object, observed, context.getClient());
            if (impossible.isPresent()) {
                rejected.add(describe(object) + ": " + impossible.get());
                continue;
            }
            writeUnlessRejected(object, () -> {
                        StatefulSet seen =
                                observed.statefulSets().get(object.getMetadata().getName());
                        if (object instanceof StatefulSet wanted && seen != null) {
                            ObjectApplier.update(wanted, seen, context);
                        } else if (!ObjectApplier.apply(object, context)) {
                            conflicts.add(describe(object));
                        }
                    })
                    .ifPresent(rejected::add);
        }
        plan.delete().forEach(object -> context.getClient().resource(object).delete());
        if (!PoolNetworkPolicy.isEnabled(observed.pool())) {
            context.getSecondaryResources(NetworkPolicy.class).forEach(policy -> delete(policy, context.getClient()));
        }
        plan.stalledPods().forEach(pod -> replace(pod, PoolNames.of(observed.pool()), context.getClient()));
        observed.access().ifPresent(members -> pushSettings(plan, members));
        List<Notice> notices = new MemberChangeApplier(nodes, observed, context)
                .perform(plan.change().step(), plan.superseded());
        plan.recovery()
                .plan()
                .ifPresent(confirmed -> recover(confirmed, plan.recovery().recipients(), observed));
        plan.poisonEntries().stream()
                .filter(PoisonEntry::shouldBeRejected)
                .forEach(entry -> reject(entry, observed.access().orElseThrow()));
        RequestedPass.of(observed).ifPresent(pass -> verify(pass, observed));
        Optional<LostVolume> rebuilt = plan.repair().rebuild().filter(lost -> rebuild(lost, context.getClient()));
        Optional<String> expansionRejected = expand(plan.volumes(), context);
        if (plan.formation() instanceof BootstrapPlan.Restart restart) {
            restart(restart.hosts(), PoolNames.of(observed.pool()), context.getClient());
        }
        plan.zones().ifPresent(edit -> write(edit, observed.pool(), context.getClient()));
        return new PoolOutcome(
                bootstrap(plan.formation(), observed),
                List.copyOf(conflicts),
                List.copyOf(rejected),
                rebuilt,
                expansionRejected,
                plan.cells().filter(cells -> tryScale(observed.pool(), cells, context.getClient())),
                notices,
                access,
                regions);
    }

    /**
     * Writes the number of cells into the pool's spec, like {@code kubectl scale}.
     *
     * @return false if the pool was modified concurrently; the next reconcile then decides again
     */
    public static boolean tryScale(StoragePool pool, DesiredCells wanted, KubernetesClient client) {
        PoolNames names = PoolNames.of(pool);
        LOG.infof(
                "scaling a pool namespace=%s pool=%s cells=%d reason=%s",
                names.namespace(), names.name(), wanted.cells(), wanted.reason());
        ObjectNode spec = JsonNodeFactory.instance.objectNode().put("cells", wanted.cells());
        return new FieldEdit(DesiredCells.MANAGER, "spec", spec).tryWrite(pool, client);
    }

    /** The next reconciliation decides again if the pool was modified concurrently. */
    private static void write(ZoneGrowth edit, StoragePool pool, KubernetesClient client) {
        if (new FieldEdit(DesiredCells.MANAGER, edit.part(), edit.fields()).tryWrite(pool, client)) {
            LOG.infof(
                    "edited a pool that gains zones namespace=%s pool=%s reason=%s",
                    pool.getMetadata().getNamespace(), pool.getMetadata().getName(), edit.reason());
        }
    }

    /** The reason why a StatefulSet's pods would be rejected; empty for other objects. */
    private static Optional<String> podRejection(HasMetadata object, ObservedPool observed, KubernetesClient client) {
        if (!(object instanceof StatefulSet wanted)) {
            return Optional.empty();
        }
        StatefulSet existing = observed.statefulSets().get(wanted.getMetadata().getName());
        return PodDryRun.rejection(wanted, Optional.ofNullable(existing), client);
    }

    /** Applies a merge patch to the pool's spec. Returns false if the pool was modified concurrently. */
    public static boolean tryPatchSpec(StoragePool pool, ObjectNode fields, KubernetesClient client) {
        return new FieldEdit(Labels.OPERATOR, "spec", fields).tryWrite(pool, client);
    }

    private static Optional<String> expand(VolumeSizePlan volumes, Context<StoragePool> context) {
        Optional<String> rejected = Optional.empty();
        for (PersistentVolumeClaim claim : volumes.expand()) {
            LOG.infof(
                    "expanding a volume namespace=%s pvc=%s size=%s",
                    claim.getMetadata().getNamespace(), claim.getMetadata().getName(), volumes.size());
            Optional<String> rejection = writeUnlessRejected(
                    claim, () -> context.resourceOperations().serverSideApply(claim));
            rejected = rejected.or(() -> rejection);
        }
        return rejected;
    }

    /**
     * Writes an object and tolerates its rejection. A rejection requires a user's action, and must not block the other
     * objects or the rest of the reconcile in the meantime.
     *
     * @return the rejection message; empty if the cluster accepted the object
     */
    static Optional<String> writeUnlessRejected(HasMetadata object, Runnable write) {
        try {
            write.run();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!REJECTIONS.contains(e.getCode()) || TerminatingNamespace.isReasonOf(e)) {
                throw e;
            }
            String reported = FailureText.ofRejection(e);
            return Optional.of(describe(object) + ": " + reported);
        }
    }

    /**
     * Deletes the PVC and then the pod. The PVC is removed once the pod is gone, and both are then recreated. Only the
     * observed versions are deleted; a changed object is left for the next reconcile.
     *
     * @return whether the PVC was deleted
     */
    private static boolean rebuild(LostVolume lost, KubernetesClient client) {
        LOG.warnf(
                "rebuilding a member that lost its volume member=%s pvc=%s reason=%s",
                lost.host(), lost.claim().getMetadata().getName(), lost.what());
        boolean deleted = delete(lost.claim(), client);
        if (deleted) {
            delete(lost.pod(), client);
        }
        return deleted;
    }

    private static void replace(StalledPod stalled, PoolNames pool, KubernetesClient client) {
        Pod pod = client.pods()
                .inNamespace(pool.namespace())
                .withName(stalled.name())
                .get();
        if (pod != null && stalled.revision().equals(MemberPod.of(pod).revision())) {
            LOG.infof("deleting an outdated pod that its StatefulSet has not replaced pod=%s", stalled.name());
            delete(pod, client);
        }
    }

    /** At startup, the members read the pool's configuration, which has already been applied. */
    private static void restart(List<String> hosts, PoolNames pool, KubernetesClient client) {
        for (String host : hosts) {
            LOG.infof("restarting a member that has an outdated member list member=%s", host);
            String pod = Member.podOf(host);
            client.pods().inNamespace(pool.namespace()).withName(pod).delete();
        }
    }

    /** @return false if the object has changed since it was observed */
    static boolean delete(HasMetadata gone, KubernetesClient client) {
        return delete(gone, DeletionPropagation.BACKGROUND, client);
    }

    static boolean delete(HasMetadata gone, DeletionPropagation dependents, KubernetesClient client) {
        // The library's interfaces offer no deletion with both options, but its implementation does.
        Resource<?> locked = (Resource<?>)
                client.resource(gone).lockResourceVersion(gone.getMetadata().getResourceVersion());
        boolean isDeleted = ApiWrites.attempt(
                () -> locked.withPropagationPolicy(dependents).delete(), HttpURLConnection.HTTP_CONFLICT);
        if (!isDeleted) {
            LOG.infof(
                    "postponing the deletion of an object that changed concurrently kind=%s name=%s",
                    gone.getKind(), gone.getMetadata().getName());
        }
        return isDeleted;
    }

    /**
     * Deletes the observed versions of the PVCs first; they are removed with the pods that use them. Foreground
     * deletion keeps a StatefulSet until its pods are gone, so that no old pod is mistaken for a pod of its successor.
     */
    public static void perform(BootstrapCorrection.Remake remake, KubernetesClient client) {
        if (remake.claims().stream().allMatch(claim -> delete(claim, client))) {
            for (StatefulSet set : remake.statefulSets()) {
                LOG.infof(
                        "recreating a StatefulSet namespace=%s name=%s",
                        set.getMetadata().getNamespace(), set.getMetadata().getName());
                client.resource(set)
                        .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                        .delete();
            }
        }
    }

    /** Uses create instead of apply, so that one of two concurrent attempts fails and the token never changes. */
    private boolean create(Secret withoutToken, Context<StoragePool> context) {
        Secret secret = new SecretBuilder(withoutToken)
                .withData(TlsSecretData.encode(Map.of(PoolNames.TOKEN_KEY, newToken.get())))
                .build();
        return ApiWrites.attempt(() -> context.resourceOperations().create(secret), HttpURLConnection.HTTP_CONFLICT);
    }

    private void pushSettings(PoolPlan plan, PoolAccess access) {
        plan.sweepSettings()
                .ifPresent(sweeps -> logResult(access, "timeToLive", nodes.putSweepSettings(access, sweeps)));
        plan.quotas().ifPresent(quotas -> logResult(access, "quotas", nodes.putQuotas(access, quotas)));
        plan.scaling()
                .memberUpdate()
                .ifPresent(members -> logResult(access, "members", nodes.putMembers(access, members)));
    }

    /** Logs the result. A failed call is retried by the next reconcile. */
    static void logResult(PoolAccess access, String setting, NodeResponse<?> response) {
        if (response instanceof NodeResponse.Ok<?>) {
            LOG.infof("updated a pool setting pool=%s members=%s setting=%s", access.pool(), access.hosts(), setting);
        } else {
            LOG.warnf(
                    "cannot update a pool setting pool=%s members=%s setting=%s reason=%s",
                    access.pool(), access.hosts(), setting, response.describe());
        }
    }

    /** Stops at the first member that does not accept the plan; the next reconciliation decides again. */
    private void recover(RecoveryPlan plan, List<String> hosts, ObservedPool observed) {
        for (String host : hosts) {
            LOG.warnf("forcing a recovery member=%s epoch=%d survivors=%s", host, plan.epoch(), plan.survivors());
            NodeResponse<Void> response = nodes.recover(observed.access().orElseThrow(), host, plan);
            if (!(response instanceof NodeResponse.Ok<Void>)) {
                LOG.warnf(
                        "a member has not accepted the forced recovery member=%s reason=%s", host, response.describe());
                return;
            }
        }
    }

    /** The next reconciliation retries a failed call. The members report what prevents it. */
    private void reject(PoisonEntry entry, PoolAccess access) {
        String token = entry.status().token();
        NodeResponse<Void> response = nodes.rejectEntry(access, entry.host(), token);
        LOG.warnf(
                "requested the rejection of a poison entry member=%s token=%s result=%s",
                entry.host(), token, response.describe());
    }

    private void verify(RequestedPass pass, ObservedPool observed) {
        for (String host : pass.hosts()) {
            NodeResponse<Void> response = nodes.verify(observed.access().orElseThrow(), host, pass.since());
            if (!(response instanceof NodeResponse.Ok<Void>)) {
                LOG.warnf("cannot request a verification member=%s reason=%s", host, response.describe());
            }
        }
    }

    /** Bootstraps the pool. All members must agree; otherwise the next reconcile retries the call. */
    private Optional<String> bootstrap(BootstrapPlan formation, ObservedPool observed) {
        if (!(formation instanceof BootstrapPlan.Form form)) {
            return Optional.empty();
        }
        LOG.infof("bootstrapping a pool poolId=%s members=%s", form.poolId(), form.hosts());
        boolean all = true;
        for (String host : form.hosts()) {
            NodeResponse<Void> response = nodes.bootstrap(observed.access().orElseThrow(), host, form.poolId());
            if (!(response instanceof NodeResponse.Ok<Void>)) {
                LOG.warnf("cannot bootstrap a member member=%s reason=%s", host, response.describe());
                all = false;
            }
        }
        return all ? Optional.of(form.poolId()) : Optional.empty();
    }

    static String describe(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }
}
