package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.ObjectStoreClaim;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.crd.volume.VolumePatch;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.PoolContentObserver;
import dev.tepui.operator.observe.VolumeInventory;
import dev.tepui.operator.plan.pool.VolumeProtection;
import dev.tepui.operator.plan.pool.VolumeReattachment;
import dev.tepui.operator.status.Fact;
import dev.tepui.operator.status.VolumeProtectionFact;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;

/** Performs a pool's {@link VolumeProtection}. Nothing that it writes restarts a member. */
public record VolumeProtector(
        KubernetesClient client, VolumeInventory inventory, PoolContentObserver contents, Duration undoPeriod) {
    private static final Logger LOG = Logger.getLogger(VolumeProtector.class);
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    /** Only the operator and the volume controller write a bound volume, so several conflicts in a row are unlikely. */
    private static final int ATTEMPTS = 3;

    /** Returns the condition to report; empty if there is nothing to keep. */
    public Optional<Fact> protect(StoragePool pool, Context<StoragePool> context) {
        context.getSecondaryResourcesAsStream(StatefulSet.class)
                .filter(VolumeProtection::deletesClaims)
                .forEach(this::retainClaims);
        List<PersistentVolumeClaim> claims = context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                .toList();
        claims.forEach(this::removeOwners);
        // The local cluster binds PVCs without PersistentVolumes.
        if (!Member.areBootstrapped(pool)
                || claims.stream().allMatch(claim -> claim.getSpec().getVolumeName() == null)) {
            return Optional.empty();
        }
        boolean isServing = ResourceStatus.isTrue(pool.getStatus(), ConditionType.READY);
        VolumeProtection plan = new VolumeProtection(pool, contents.observe(pool, isServing, context), undoPeriod);
        Optional<Fact> fact = inventory.all().isEmpty()
                ? Optional.of(VolumeProtectionFact.failed("it has no cluster-wide permission to list them"))
                : retainVolumes(plan, claims);
        return fact.filter(found -> plan.isNeeded() || found.reason() == ConditionReason.VOLUMES_KEPT);
    }

    private Optional<Fact> retainVolumes(VolumeProtection plan, List<PersistentVolumeClaim> claims) {
        List<PersistentVolume> known = inventory.in(plan.pool().getMetadata().getNamespace());
        Map<PersistentVolumeClaim, Function<PersistentVolume, VolumePatch>> goals = new LinkedHashMap<>();
        claims.stream().filter(plan::covers).forEach(claim -> goals.put(claim, volume -> plan.ofMember(claim, volume)));
        objectStoreClaim(plan.pool()).ifPresent(claim -> goals.put(claim, plan::ofObjectStore));
        List<PersistentVolume> volumes = new ArrayList<>();
        List<String> rejections = new ArrayList<>();
        goals.forEach((claim, goal) -> PoolApplier.writeUnlessRejected(
                        claim,
                        () -> known.stream()
                                .filter(volume -> VolumeProtection.isBound(volume, claim))
                                .filter(volume -> !goal.apply(volume).hasEffect())
                                .findFirst()
                                .or(() -> update(claim, goal))
                                .ifPresent(volumes::add))
                .ifPresent(rejections::add));
        return rejections.stream()
                .sorted()
                .findFirst()
                .map(VolumeProtectionFact::failed)
                .or(() -> VolumeProtectionFact.of(volumes, undoPeriod));
    }

    private Optional<PersistentVolumeClaim> objectStoreClaim(StoragePool pool) {
        return Optional.ofNullable(pool.getSpec().objectStore)
                .map(PoolObjectStore::volumeClaim)
                .map(ObjectStoreClaim::claimName)
                .map(name -> client.persistentVolumeClaims()
                        .inNamespace(pool.getMetadata().getNamespace())
                        .withName(name)
                        .get())
                .filter(claim -> claim.getSpec().getVolumeName() != null);
    }

    /** Returns the volume of a PVC after the change; empty if it has lost it. */
    private Optional<PersistentVolume> update(
            PersistentVolumeClaim claim, Function<PersistentVolume, VolumePatch> goal) {
        for (int attempt = 1; ; attempt++) {
            try {
                Optional<PersistentVolume> updated = Optional.ofNullable(client.persistentVolumes()
                                .withName(claim.getSpec().getVolumeName())
                                .get())
                        .filter(volume -> VolumeProtection.isBound(volume, claim))
                        .map(goal)
                        .map(patch -> patch.hasEffect() ? write(patch, client) : patch.volume());
                updated.ifPresent(inventory::put);
                return updated;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if the cluster has rejected a write, so that the pool reports the volumes instead. */
    public boolean tryReattach(StoragePool pool, VolumeReattachment plan) {
        Optional<String> rejection = PoolApplier.writeUnlessRejected(pool, () -> {
            // A reserved volume no longer holds the pool back, so its PVC must be admitted.
            plan.claims().forEach(claim -> client.resource(claim).dryRun().create());
            for (PersistentVolume volume : plan.reserve()) {
                String name = volume.getMetadata().getName();
                LOG.infof(
                        "reattaching a kept volume namespace=%s name=%s",
                        pool.getMetadata().getNamespace(), name);
                inventory.put(client.persistentVolumes()
                        .withName(name)
                        .patch(MERGE, new VolumeRetention(volume).reservation()));
            }
            plan.claims().forEach(claim -> client.resource(claim).create());
        });
        rejection.ifPresent(reason -> LOG.warnf("cannot reattach the kept volumes reason=%s", reason));
        return rejection.isEmpty();
    }

    static PersistentVolume write(VolumePatch patch, KubernetesClient client) {
        LOG.infof(
                "setting the retention of a volume name=%s policy=%s content=%s",
                patch.name(), patch.reclaimPolicy(), patch.labels().get(VolumeLabels.CONTENT));
        return client.persistentVolumes().withName(patch.name()).patch(MERGE, patch.toJson());
    }

    /** The rest of the StatefulSet may have to wait for a correction, or for the end of a pause. */
    private void retainClaims(StatefulSet set) {
        Map<String, String> policy = Map.of("whenScaled", PoolStorage.RETAIN, "whenDeleted", PoolStorage.RETAIN);
        patch(set, Map.of("spec", Map.of("persistentVolumeClaimRetentionPolicy", policy)));
    }

    private void removeOwners(PersistentVolumeClaim claim) {
        List<OwnerReference> others = VolumeProtection.otherOwners(claim);
        if (others.size() < claim.getMetadata().getOwnerReferences().size()) {
            patch(claim, Map.of("metadata", Map.of("ownerReferences", others)));
        }
    }

    private void patch(HasMetadata object, Map<String, Object> patch) {
        LOG.infof(
                "preventing the automatic deletion of PVCs kind=%s namespace=%s name=%s",
                object.getKind(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName());
        PoolApplier.writeUnlessRejected(object, () -> VolumeMarker.merge(client.resource(object), patch, client))
                .ifPresent(rejection -> LOG.warnf("cannot prevent the deletion of PVCs reason=%s", rejection));
    }
}
