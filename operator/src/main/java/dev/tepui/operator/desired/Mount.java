package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.CaBundleReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

/**
 * A volume of the member pods and its mount path in their container.
 *
 * @param readOnly null to use the Kubernetes default
 */
record Mount(Volume volume, String path, Boolean readOnly) {
    /** Mounts an optional Secret. Members start without it and report that it is missing. */
    static Mount ofSecret(String volume, String secret, String path) {
        Volume optional = StorageNodePod.secret(volume, secret);
        optional.getSecret().setOptional(true);
        return new Mount(optional, path, true);
    }

    /** Mounts an optional CA bundle as {@link CaBundleReference#DEFAULT_KEY}. */
    static Mount ofCaBundle(String volume, CaBundleReference bundle, String path) {
        return new Mount(
                new VolumeBuilder()
                        .withName(volume)
                        .withNewConfigMap()
                        .withName(bundle.name())
                        .withDefaultMode(StorageNodePod.SECRET_MODE)
                        .withOptional(true)
                        .addNewItem(bundle.key(), null, CaBundleReference.DEFAULT_KEY)
                        .endConfigMap()
                        .build(),
                path,
                true);
    }

    /** Adds this volume and its mount to the pod template. */
    PodTemplateSpec addTo(PodTemplateSpec template) {
        return new PodTemplateSpecBuilder(template)
                .editSpec()
                .editFirstContainer()
                .addToVolumeMounts(StorageNodePod.mount(volume.getName(), path, readOnly))
                .endContainer()
                .addToVolumes(volume)
                .endSpec()
                .build();
    }
}
