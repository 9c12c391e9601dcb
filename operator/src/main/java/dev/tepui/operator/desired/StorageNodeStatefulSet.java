package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the StatefulSet of one zone. Its ordinals are the cells. It can be rolled, or lost, independently of the other
 * zones.
 */
final class StorageNodeStatefulSet {
    private StorageNodeStatefulSet() {}

    /** @param existing the current StatefulSet, whose volume claim templates are kept because they are immutable */
    static StatefulSet of(
            StoragePool pool,
            PoolZone zone,
            PodSettings settings,
            NodeDefaults defaults,
            Optional<StatefulSet> existing) {
        PoolNames names = PoolNames.of(pool);
        boolean hibernated = Member.areHibernated(pool);
        PodTemplateSpec own = StorageNodePod.template(pool, zone, settings, defaults);
        own = ObjectStoreAccess.mount(pool, own);
        own = EgressSettings.mount(pool, defaults, own);
        own = EncryptionKeys.mount(pool, own);
        own = RegionResources.mount(pool, own);
        own = settings.tls().mount(pool, defaults, own);
        own = AcceleratorResources.addToTemplate(pool, settings.tls(), own);
        PodTemplateSpec template = PodAdditions.add(settings.template(), own);
        return new StatefulSetBuilder()
                .withMetadata(metadata(pool, zone, template))
                .withNewSpec()
                .withReplicas(hibernated ? 0 : Member.cells(pool))
                .withServiceName(names.membersService())
                // Parallel, because members need each other to become ready and the order of cells is irrelevant.
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .endUpdateStrategy()
                // Any tool may scale or delete a StatefulSet, so only the operator deletes PVCs.
                .withNewPersistentVolumeClaimRetentionPolicy(PoolStorage.RETAIN, PoolStorage.RETAIN)
                .withNewSelector()
                .withMatchLabels(Labels.selectorOfZone(names, zone.name()))
                .endSelector()
                .withTemplate(template)
                .withVolumeClaimTemplates(claims(pool, zone.name(), existing))
                .endSpec()
                .build();
    }

    /** Returns the desired StatefulSet with the existing pod template. */
    static StatefulSet withPodsOf(StatefulSet existing, StatefulSet wanted) {
        return new StatefulSetBuilder(wanted)
                .editMetadata()
                .addToAnnotations(
                        Annotations.TEMPLATE_FINGERPRINT,
                        existing.getMetadata().getAnnotations().get(Annotations.TEMPLATE_FINGERPRINT))
                .endMetadata()
                .editSpec()
                .withTemplate(existing.getSpec().getTemplate())
                .endSpec()
                .build();
    }

    private static ObjectMeta metadata(StoragePool pool, PoolZone zone, PodTemplateSpec template) {
        PoolNames names = PoolNames.of(pool);
        ObjectMeta metadata = PoolObject.metadata(pool, names.statefulSet(zone.name()));
        metadata.setLabels(Labels.ofZone(names, zone.name()));
        Map<String, String> annotations = new TreeMap<>();
        annotations.put(Annotations.TEMPLATE_FINGERPRINT, Fingerprint.of(template));
        if (!Member.areBootstrapped(pool)) {
            annotations.put(Annotations.FIXED_FINGERPRINT, ImmutableFields.fingerprint(pool, zone));
        }
        metadata.setAnnotations(annotations);
        return metadata;
    }

    static List<PersistentVolumeClaim> claims(StoragePool pool, String zone, Optional<StatefulSet> existing) {
        return existing.map(found -> found.getSpec().getVolumeClaimTemplates())
                .filter(templates -> !templates.isEmpty())
                .orElseGet(() -> List.of(claim(pool, zone)));
    }

    /** Spells out the server's defaults, because claim templates are compared as a whole. */
    private static PersistentVolumeClaim claim(StoragePool pool, String zone) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(PoolNames.DATA_VOLUME)
                .withLabels(Labels.ofZone(PoolNames.of(pool), zone))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(PoolShape.storageClass(pool))
                .withVolumeMode("Filesystem")
                .withNewResources()
                .addToRequests("storage", size(pool))
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase("Pending")
                .endStatus()
                .build();
    }

    /** A new volume must hold the data of volumes that have been expanded. */
    private static Quantity size(StoragePool pool) {
        return PoolShape.recorded(pool)
                .map(bootstrapped -> pool.getStatus().storage)
                .map(PoolStorageStatus::size)
                .orElse(pool.getSpec().storage.size());
    }
}
