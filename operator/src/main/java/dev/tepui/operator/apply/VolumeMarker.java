package dev.tepui.operator.apply;

import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.PersistentVolumes;
import dev.tepui.operator.plan.pool.VolumeMark;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/** Writes {@link VolumeMark}s. */
record VolumeMarker(KubernetesClient client) {
    private static final Logger LOG = Logger.getLogger(VolumeMarker.class);

    /** A policy that rejects the labels must not stop the pool's other changes. */
    void write(VolumeMark mark) {
        PersistentVolumeClaim claim = mark.claim();
        PoolApplier.writeUnlessRejected(claim, () -> {
                    Resource<PersistentVolumeClaim> live = client.persistentVolumeClaims()
                            .inNamespace(claim.getMetadata().getNamespace())
                            .withName(claim.getMetadata().getName());
                    if (mark.appliesTo(live.get())) {
                        patch(
                                live,
                                mark.ofClaim(PersistentVolumes.ifPermitted(() -> markVolumes(mark))
                                        .orElse(List.of())));
                    }
                })
                .ifPresent(rejection -> LOG.warnf("cannot label a volume reason=%s", rejection));
    }

    private List<VolumeMark.Patch> markVolumes(VolumeMark mark) {
        if (mark.claim().getSpec().getVolumeName() == null && !DataVolume.isEmpty(mark.claim())) {
            // The local cluster binds PVCs without PersistentVolumes.
            return List.of();
        }
        List<VolumeMark.Patch> patches = mark.ofVolumes(
                client.persistentVolumes().withLabels(mark.selector()).list().getItems());
        patches.forEach(patch -> patch(client.persistentVolumes().withName(patch.name()), patch));
        return patches;
    }

    private void patch(Resource<?> object, VolumeMark.Patch patch) {
        Map<String, Object> metadata = Map.of("labels", patch.labels(), "annotations", patch.annotations());
        merge(object, Map.of("metadata", metadata), client);
    }

    /** Writes a JSON merge patch, unless the object has been deleted. */
    static void merge(Resource<?> object, Map<String, Object> patch, KubernetesClient client) {
        String json = client.getKubernetesSerialization().asJson(patch);
        ApiWrites.attempt(
                () -> object.patch(PatchContext.of(PatchType.JSON_MERGE), json), HttpURLConnection.HTTP_NOT_FOUND);
    }
}
