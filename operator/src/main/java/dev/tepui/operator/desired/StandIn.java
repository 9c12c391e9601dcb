package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the StatefulSet of the temporary member that holds another member's replicas while that is replaced. */
public final class StandIn {

    private StandIn() {}

    /**
     * Empty unless a member is being replaced.
     *
     * @param zones the desired StatefulSets of the zones
     * @param mayRestart whether an existing stand-in gets the present pod template
     */
    public static Optional<StatefulSet> of(
            StoragePool pool, List<StatefulSet> zones, Map<String, StatefulSet> existing, boolean mayRestart) {
        PoolShape shape = PoolShape.of(pool);
        Optional<StatefulSet> found =
                Optional.ofNullable(existing.get(shape.names().statefulSet(PoolShape.STAND_IN)));
        return shape.replaced()
                .flatMap(member -> zones.stream()
                        .filter(zone -> zone.getMetadata()
                                .getName()
                                .equals(shape.names().statefulSet(member.zone())))
                        .findFirst()
                        .map(zone -> like(zone, pool, member, found)))
                .map(made ->
                        found.isEmpty() || mayRestart ? made : StorageNodeStatefulSet.withPodsOf(found.get(), made));
    }

    private static StatefulSet like(StatefulSet zone, StoragePool pool, Member replaced, Optional<StatefulSet> found) {
        PoolShape shape = PoolShape.of(pool);
        return new StatefulSetBuilder(zone)
                .editMetadata()
                .withName(shape.names().statefulSet(PoolShape.STAND_IN))
                .addToLabels(Labels.ZONE, PoolShape.STAND_IN)
                .endMetadata()
                .editSpec()
                .withReplicas(Math.min(1, zone.getSpec().getReplicas()))
                .withNewOrdinals(PoolShape.STAND_IN_ORDINAL)
                .editSelector()
                .addToMatchLabels(Labels.ZONE, PoolShape.STAND_IN)
                .endSelector()
                .withTemplate(template(zone.getSpec().getTemplate(), shape, replaced))
                .withVolumeClaimTemplates(StorageNodeStatefulSet.claims(pool, PoolShape.STAND_IN, found))
                .endSpec()
                .build();
    }

    /** The stand-in may share a node with the replaced member, but with no other member of the cell. */
    private static PodTemplateSpec template(PodTemplateSpec ofZone, PoolShape shape, Member replaced) {
        PodTemplateSpec template = new PodTemplateSpecBuilder(ofZone)
                .editMetadata()
                .addToLabels(Labels.ZONE, PoolShape.STAND_IN)
                .endMetadata()
                .build();
        List<String> peers = shape.members().stream()
                .filter(member -> member.cell() == replaced.cell() && !member.equals(replaced))
                .map(Member::pod)
                .toList();
        if (!peers.isEmpty()) {
            template.getSpec()
                    .getAffinity()
                    .getPodAntiAffinity()
                    .getRequiredDuringSchedulingIgnoredDuringExecution()
                    .add(new PodAffinityTermBuilder()
                            .withTopologyKey(Labels.HOSTNAME)
                            .withNewLabelSelector()
                            .withMatchExpressions(new LabelSelectorRequirement(Labels.POD_NAME, "In", peers))
                            .endLabelSelector()
                            .build());
        }
        return template;
    }
}
