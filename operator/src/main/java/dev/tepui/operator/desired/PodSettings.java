package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.MemberPodTemplate;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The user-configurable settings of a pool's pods.
 *
 * @param imagePullPolicy null to use the Kubernetes default
 * @param resources null if unspecified
 * @param tolerations the pool's tolerations, excluding those in the template
 * @param annotations the user's annotations, excluding the operator's
 * @param template the user's pod template; null if there is none
 * @param tls the desired TLS state
 */
record PodSettings(
        String image,
        String imagePullPolicy,
        ResourceRequirements resources,
        List<Toleration> tolerations,
        Map<String, String> annotations,
        MemberPodTemplate template,
        DesiredTls tls) {
    private static final String CPU = "cpu";
    /**
     * The default CPU request. It is enough for a member to keep its leaderships and respond to probes next to pods
     * that use all available CPU.
     */
    private static final Quantity CPU_REQUEST = new Quantity("250m");

    /** @param existing the pool's existing StatefulSets */
    static PodSettings of(StoragePool pool, NodeDefaults defaults, DesiredTls tls, Collection<StatefulSet> existing) {
        StoragePoolSpec spec = pool.getSpec();
        MemberPodTemplate template = spec.podTemplate;
        Map<String, String> annotations = new TreeMap<>();
        Optional.ofNullable(spec.podAnnotations).ifPresent(annotations::putAll);
        if (template != null && template.metadata() != null) {
            annotations.putAll(template.metadata().annotationsOrNone());
        }
        return new PodSettings(
                spec.image == null ? defaults.image() : spec.image,
                spec.imagePullPolicy,
                resources(spec.resources, existing),
                spec.tolerations == null ? List.of() : List.copyOf(spec.tolerations),
                annotations,
                template,
                tls);
    }

    /** The settings for members that keep their existing pods. */
    PodSettings withResourcesOf(StatefulSet existing) {
        return new PodSettings(image, imagePullPolicy, resourcesOf(existing), tolerations, annotations, template, tls);
    }

    private static ResourceRequirements resourcesOf(StatefulSet existing) {
        return existing.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getResources();
    }

    /** Members that already run without a CPU request get none, so that an upgrade cannot make one unschedulable. */
    private static ResourceRequirements resources(ResourceRequirements wanted, Collection<StatefulSet> existing) {
        boolean runWithout =
                existing.stream().map(PodSettings::resourcesOf).anyMatch(resources -> !specifiesCpu(resources));
        if (specifiesCpu(wanted) || runWithout) {
            return wanted;
        }
        return new ResourceRequirementsBuilder(wanted)
                .addToRequests(CPU, CPU_REQUEST)
                .build();
    }

    private static boolean specifiesCpu(ResourceRequirements resources) {
        return resources != null
                && (resources.getRequests() != null && resources.getRequests().containsKey(CPU)
                        || resources.getLimits() != null
                                && resources.getLimits().containsKey(CPU));
    }
}
