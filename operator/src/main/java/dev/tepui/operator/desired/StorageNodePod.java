package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.naming.ZoneSelectors;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the pod template of a storage node. Where the API server treats a field as atomic (fieldRef, volume sources),
 * its defaults are spelled out. Otherwise the desired and actual state would always differ, and every reconcile would
 * write.
 */
final class StorageNodePod {
    private static final String CONTAINER = "storage-node";
    private static final String ADMIN_VOLUME = "admin";
    private static final String ACCESS_VOLUME = "access";
    private static final String ACCESS_DIRECTORY = "/etc/tepui/access";
    private static final String ADMIN_PORT = "admin";
    private static final String TMP_VOLUME = "tmp";
    /** The time to transfer leadership, be removed from all endpoints, and complete the requests in flight. */
    private static final long GRACE_PERIOD_SECONDS = 60L;
    /** Opening the data takes seconds, or minutes on a node that is starved of CPU. */
    private static final int START_MAX_SECONDS = 900;
    /**
     * Counted in ten-second periods. A stuck node detects that and exits. An unresponsive node may only be starved of
     * CPU, and a restart would need even more.
     */
    private static final int LIVENESS_FAILURES = 30;

    private static final int PROBE_TIMEOUT_SECONDS = 10;
    /** A node uses a quarter of its memory for the heap. A smaller heap than this could not hold large requests. */
    private static final String HEAP_MIN = "256m";

    private static final BigDecimal SMALL_BYTES = BigDecimal.valueOf(1L << 30);
    /** Readable by the owner (root) and by the pod's group. */
    static final int SECRET_MODE = 0440;

    private StorageNodePod() {}

    static PodTemplateSpec template(StoragePool pool, PoolZone zone, PodSettings settings, NodeDefaults defaults) {
        PoolNames names = PoolNames.of(pool);
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Labels.ofZone(names, zone.name()))
                .withAnnotations(annotations(pool, settings, defaults))
                .endMetadata()
                .withNewSpec()
                .withAffinity(affinity(names, zone))
                .withAutomountServiceAccountToken(false)
                // Service links would mix TEPUI_… variables of unrelated Services with the node's own.
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(GRACE_PERIOD_SECONDS)
                .withSecurityContext(podSecurity(defaults.ids()))
                .withTolerations(settings.tolerations())
                .withImagePullSecrets(defaults.imagePullSecrets().stream()
                        .map(LocalObjectReference::new)
                        .toList())
                .withContainers(container(names, zone, settings))
                .withVolumes(volumes(names))
                .endSpec()
                .build();
    }

    private static Map<String, String> annotations(StoragePool pool, PodSettings settings, NodeDefaults defaults) {
        Map<String, String> annotations = new TreeMap<>(settings.annotations());
        annotations.put(Annotations.CONFIGURATION_FINGERPRINT, NodeConfiguration.fingerprint(pool, settings, defaults));
        return annotations;
    }

    /**
     * The zone is required, because replicas must be in different zones. Distinct nodes within a zone are only
     * preferred.
     */
    private static Affinity affinity(PoolNames names, PoolZone zone) {
        AffinityBuilder affinity = new AffinityBuilder()
                .withNewPodAntiAffinity()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(100)
                .withNewPodAffinityTerm()
                .withTopologyKey(Labels.HOSTNAME)
                .withNewLabelSelector()
                .withMatchLabels(Labels.selectorOfPool(names))
                .endLabelSelector()
                .endPodAffinityTerm()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .endPodAntiAffinity();
        List<NodeSelectorRequirement> requirements = zoneRequirements(zone);
        if (requirements.isEmpty()) {
            return affinity.build();
        }
        return affinity.withNewNodeAffinity()
                .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                .addNewNodeSelectorTerm()
                .withMatchExpressions(requirements)
                .endNodeSelectorTerm()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .build();
    }

    private static List<NodeSelectorRequirement> zoneRequirements(PoolZone zone) {
        return new TreeMap<>(ZoneSelectors.of(zone))
                .entrySet().stream()
                        .map(label -> new NodeSelectorRequirement(label.getKey(), "In", List.of(label.getValue())))
                        .toList();
    }

    private static Container container(PoolNames names, PoolZone zone, PodSettings settings) {
        return new ContainerBuilder()
                .withName(CONTAINER)
                .withImage(settings.image())
                .withImagePullPolicy(settings.imagePullPolicy())
                .withPorts(port("dynamodb", Ports.API), port("raft", Ports.RAFT), port(ADMIN_PORT, Ports.ADMIN))
                .addNewEnvFrom()
                .withNewConfigMapRef()
                .withName(names.nodeConfiguration())
                .endConfigMapRef()
                .endEnvFrom()
                .withEnv(environment(names, zone, settings))
                .withResources(settings.resources())
                .withStartupProbe(probe("/live", 1, START_MAX_SECONDS))
                .withLivenessProbe(probe("/live", 10, LIVENESS_FAILURES))
                .withReadinessProbe(probe("/ready", 2, 2))
                .withSecurityContext(containerSecurity())
                .withVolumeMounts(
                        mount(PoolNames.DATA_VOLUME, NodeConfiguration.DATA_DIRECTORY, null),
                        mount(ADMIN_VOLUME, NodeConfiguration.ADMIN_DIRECTORY, true),
                        mount(ACCESS_VOLUME, ACCESS_DIRECTORY, true),
                        mount(TMP_VOLUME, "/tmp", null))
                .build();
    }

    /** The variables that differ between members. The rest come from {@link NodeConfiguration}. */
    private static List<EnvVar> environment(PoolNames names, PoolZone zone, PodSettings settings) {
        List<EnvVar> environment = new ArrayList<>(List.of(
                variable("TEPUI_ZONE", zone.name()),
                fromField("TEPUI_NODE", "metadata.name"),
                fromField("TEPUI_ADDRESS", "status.podIP"),
                variable("TEPUI_HOST", "$(TEPUI_NODE)." + names.membersDomain()),
                // Set in the pod, like its mount, so that a container that restarts in an older pod has neither.
                variable("TEPUI_ACCESS_FILE", ACCESS_DIRECTORY + "/" + PoolNames.ACCESS_KEY)));
        if (NodeConfiguration.memoryBytes(settings.resources())
                .filter(bytes -> bytes.compareTo(SMALL_BYTES) < 0)
                .isPresent()) {
            environment.add(variable("JAVA_TOOL_OPTIONS", "-Xmx" + HEAP_MIN));
        }
        return environment;
    }

    static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    private static EnvVar fromField(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", path)
                .endValueFrom()
                .build();
    }

    static ContainerPort port(String name, int number) {
        return new ContainerPortBuilder()
                .withName(name)
                .withContainerPort(number)
                .withProtocol("TCP")
                .build();
    }

    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withPort(new IntOrString(ADMIN_PORT))
                .withScheme("HTTP")
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(PROBE_TIMEOUT_SECONDS)
                .withFailureThreshold(failures)
                .build();
    }

    private static PodSecurityContext podSecurity(PodIds ids) {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(ids.user())
                .withRunAsGroup(ids.group())
                .withFsGroup(ids.group())
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    private static SecurityContext containerSecurity() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    static VolumeMount mount(String volume, String path, Boolean readOnly) {
        return new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(path)
                .withReadOnly(readOnly)
                .build();
    }

    private static List<Volume> volumes(PoolNames names) {
        return List.of(
                secret(ADMIN_VOLUME, names.adminSecret()),
                secret(ACCESS_VOLUME, names.accessSecret()),
                new VolumeBuilder()
                        .withName(TMP_VOLUME)
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build());
    }

    /** @param keys the entries to mount; none for all */
    static Volume secret(String volume, String name, String... keys) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName(name)
                .withDefaultMode(SECRET_MODE)
                .addAllToItems(Stream.of(keys)
                        .map(key -> new KeyToPath(key, null, key))
                        .toList())
                .endSecret()
                .build();
    }

    /** Adds ports and variables to the member's container. */
    static PodTemplateSpec extend(PodTemplateSpec template, List<ContainerPort> ports, List<EnvVar> variables) {
        return new PodTemplateSpecBuilder(template)
                .editSpec()
                .editFirstContainer()
                .addAllToPorts(ports)
                .addAllToEnv(variables)
                .endContainer()
                .endSpec()
                .build();
    }
}
