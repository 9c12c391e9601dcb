package dev.tepui.crd.volume;

import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.crd.volume.VolumeLabels.State;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long a PersistentVolume outlives its PVC. The volume records all that decides it, because its namespace may be
 * deleted while no operator runs. See docs/decisions/deployment.md. Pure.
 */
public record VolumeRetention(PersistentVolume volume) {
    public static final String RETAIN = "Retain";

    /** Empty if the operator does not manage the volume's retention. */
    public Optional<Content> content() {
        String label = VolumeLabels.get(volume, VolumeLabels.CONTENT);
        return Stream.of(Content.values())
                .filter(content -> content.name().equals(label))
                .findFirst();
    }

    /** Whether the volume outlives its PVC for the data of its pool. */
    public boolean isKept() {
        return content().filter(content -> content != Content.Empty).isPresent()
                && isRetained()
                && !VolumeLabels.hasState(volume, State.Superseded)
                && !volume.isMarkedForDeletion();
    }

    /** Whether the volume's present reclaim policy is Retain. */
    public boolean isRetained() {
        return RETAIN.equals(policy());
    }

    /** A JSON merge patch that reserves this version of the volume for the next PVC with the name of its last one. */
    public String reservation() {
        return """
                {"metadata": {"resourceVersion": "%s"}, "spec": {"claimRef": {"uid": null, "resourceVersion": null}}}
                """.formatted(volume.getMetadata().getResourceVersion());
    }

    /** Whether the volume's PVC has been deleted. */
    public boolean isReleased() {
        return volume.getStatus() != null
                && "Released".equals(volume.getStatus().getPhase());
    }

    /** Whether the volume is kept for a pool, and waits for the PVC to which it is being reattached. */
    private boolean isReserved() {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return content().isPresent() && claim != null && claim.getUid() == null;
    }

    /** The end of the undo period. Empty if it has not begun, if it never ends, or if an edit has made it invalid. */
    public Optional<Instant> deadline() {
        try {
            return Optional.ofNullable(volume.getStatus())
                    .filter(any -> isReleased() && content().equals(Optional.of(Content.Tables)))
                    .map(PersistentVolumeStatus::getLastPhaseTransitionTime)
                    .map(Instant::parse)
                    .flatMap(released -> annotation(VolumeLabels.UNDO_PERIOD)
                            .map(Duration::parse)
                            .map(released::plus));
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    /** The reclaim policy that applies when the volume is no longer kept. */
    public String originalPolicy() {
        return isRetained() ? annotation(VolumeLabels.RECLAIM_POLICY).orElse(RETAIN) : policy();
    }

    /** Whether volumes with this content outlive their PVCs. */
    public static boolean keeps(Content content, Duration undoPeriod) {
        return content == Content.Protected || content == Content.Tables && undoPeriod.isPositive();
    }

    /** The change that prepares a bound volume for the deletion of its PVC. */
    public VolumePatch prepare(Content content, Duration undoPeriod, Map<String, String> moreLabels) {
        boolean keeps = keeps(content, undoPeriod);
        Map<String, String> labels = new HashMap<>(moreLabels);
        labels.put(VolumeLabels.CONTENT, keeps || content == Content.Empty ? content.name() : null);
        return patch(labels, keeps ? undoPeriod : null);
    }

    /** The change that ends the retention of a volume without a PVC, if it is superseded or its period is over. */
    public Optional<VolumePatch> expire(Instant now) {
        boolean isDue = VolumeLabels.hasState(volume, State.Superseded)
                || deadline().filter(end -> !end.isAfter(now)).isPresent();
        return (isReleased() || isReserved()) && isDue
                ? Optional.of(end(Map.of())).filter(VolumePatch::hasEffect)
                : Optional.empty();
    }

    /** The change that ends the retention on request. A volume that its class retains then holds back no new pool. */
    public VolumePatch purge() {
        return end(Map.of(VolumeLabels.STATE, State.Superseded.name()));
    }

    private VolumePatch end(Map<String, String> moreLabels) {
        Map<String, String> labels = new HashMap<>(moreLabels);
        labels.put(VolumeLabels.CONTENT, null);
        return patch(labels, null);
    }

    /** @param undoPeriod null if the volume is not kept */
    private VolumePatch patch(Map<String, String> labels, Duration undoPeriod) {
        boolean keeps = undoPeriod != null;
        Map<String, String> annotations = new HashMap<>();
        annotations.put(VolumeLabels.UNDO_PERIOD, keeps ? undoPeriod.toString() : null);
        annotations.put(VolumeLabels.RECLAIM_POLICY, keeps ? originalPolicy() : null);
        return new VolumePatch(volume, labels, annotations, keeps ? RETAIN : originalPolicy(), !keeps && isReserved());
    }

    private String policy() {
        return volume.getSpec().getPersistentVolumeReclaimPolicy();
    }

    private Optional<String> annotation(String name) {
        return Optional.ofNullable(volume.getMetadata().getAnnotations().get(name));
    }
}
