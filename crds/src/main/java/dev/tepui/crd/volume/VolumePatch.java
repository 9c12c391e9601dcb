package dev.tepui.crd.volume;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.Map;
import java.util.Objects;

/**
 * A change of a PersistentVolume's retention. A null value removes its label or annotation.
 *
 * @param volume the version from which the change was derived
 * @param releases whether it cancels a reservation, because Kubernetes reclaims only released volumes
 */
public record VolumePatch(
        PersistentVolume volume,
        Map<String, String> labels,
        Map<String, String> annotations,
        String reclaimPolicy,
        boolean releases) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Kubernetes releases a volume whose claim reference has a UID that no PVC has. */
    private static final String NO_CLAIM = "00000000-0000-0000-0000-000000000000";

    public String name() {
        return volume.getMetadata().getName();
    }

    /** Whether the volume differs from the result. */
    public boolean hasEffect() {
        ObjectMeta metadata = volume.getMetadata();
        return !reclaimPolicy.equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
                || differs(labels, metadata.getLabels())
                || differs(annotations, metadata.getAnnotations());
    }

    private static boolean differs(Map<String, String> wanted, Map<String, String> found) {
        return wanted.entrySet().stream()
                .anyMatch(entry -> !Objects.equals(entry.getValue(), found.get(entry.getKey())));
    }

    /** A JSON merge patch, which the API server rejects with a conflict if the volume has changed. */
    public String toJson() {
        ObjectNode patch = JSON.createObjectNode();
        patch.putObject("metadata")
                .put("resourceVersion", volume.getMetadata().getResourceVersion())
                .putPOJO("labels", labels)
                .putPOJO("annotations", annotations);
        ObjectNode spec = patch.putObject("spec").put("persistentVolumeReclaimPolicy", reclaimPolicy);
        if (releases) {
            spec.putObject("claimRef").put("uid", NO_CLAIM);
        }
        return patch.toString();
    }
}
