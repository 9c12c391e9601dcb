package dev.tepui.operator.plan.pool;

import dev.tepui.operator.observe.MemberPod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An outdated pod that the rollout has released, but that the StatefulSet controller does not replace.
 *
 * <p>With the feature gate MaxUnavailableStatefulSet, which Kubernetes 1.35.0 to 1.35.3 enable, the controller replaces
 * no pod while any pod of the StatefulSet is unready (kubernetes#137409). A rollback of a bad image would never happen.
 * The operator therefore deletes exactly the pod that the controller deletes without the gate.
 *
 * @param revision the outdated revision; a pod with another one has been replaced already
 */
public record StalledPod(String name, String revision) {
    /**
     * Finds at most one per zone.
     *
     * @param applied the StatefulSets that are about to be applied, with their partitions
     * @param pods by name; must include all pods of a zone that has an unready pod during a rollout
     */
    static List<StalledPod> find(
            List<StatefulSet> applied, Map<String, StatefulSet> existing, Map<String, MemberPod> pods) {
        return ZoneRollout.of(applied, existing, Set.of()).stream()
                .flatMap(zone -> find(zone, pods).stream())
                .toList();
    }

    private static Optional<StalledPod> find(ZoneRollout zone, Map<String, MemberPod> pods) {
        List<String> names = zone.pods();
        if (!zone.isObserved() || zone.hasTemplateChange() || zone.readyPods() >= names.size()) {
            return Optional.empty();
        }
        String wantedRevision = zone.found().orElseThrow().getStatus().getUpdateRevision();
        int wantedPartition =
                zone.wanted().getSpec().getUpdateStrategy().getRollingUpdate().getPartition();
        for (int ordinal = names.size() - 1; ordinal >= Math.max(zone.partition(), wantedPartition); ordinal--) {
            MemberPod pod = pods.get(names.get(ordinal));
            if (pod == null || pod.leaves() || pod.revision() == null || wantedRevision == null) {
                break;
            }
            if (!pod.revision().equals(wantedRevision)) {
                return Optional.of(new StalledPod(names.get(ordinal), pod.revision()));
            }
            if (!pod.ready()) {
                break;
            }
        }
        return Optional.empty();
    }
}
