package dev.tepui.operator.desired;

import static dev.tepui.operator.desired.StorageNodePod.extend;
import static dev.tepui.operator.desired.StorageNodePod.port;
import static dev.tepui.operator.desired.StorageNodePod.variable;

import dev.tepui.crd.v1alpha1.PoolAccelerator;
import dev.tepui.crd.v1alpha1.PoolCache;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Builds the ports and pod settings of a pool that serves DAX clients. Other pools have none of them. */
public final class AcceleratorResources {
    private static final String PLAIN = "dax";
    private static final String ENCRYPTED = "daxs";

    private AcceleratorResources() {}

    /** The DAX ports by their names in the pods and the Service. They use TLS, plaintext or both, like the API. */
    static Map<String, Integer> ports(StoragePool pool, DesiredTls tls) {
        Map<String, Integer> ports = new TreeMap<>();
        if (PoolAccelerator.isWanted(pool) && tls.hasPlainService(pool)) {
            ports.put(PLAIN, Ports.DAX);
        }
        if (PoolAccelerator.isWanted(pool) && tls.mounted()) {
            ports.put(ENCRYPTED, Ports.DAX_TLS);
        }
        return ports;
    }

    /** Adds the DAX ports and environment variables to the pod template, if DAX is enabled. */
    static PodTemplateSpec addToTemplate(StoragePool pool, DesiredTls tls, PodTemplateSpec template) {
        if (!PoolAccelerator.isWanted(pool)) {
            return template;
        }
        List<ContainerPort> ports = new ArrayList<>();
        ports(pool, tls).forEach((name, number) -> ports.add(port(name, number)));
        List<EnvVar> variables = new ArrayList<>(List.of(
                variable("TEPUI_ACCELERATOR", "true"),
                variable("TEPUI_PORT_DAX", String.valueOf(Ports.DAX)),
                variable("TEPUI_PORT_DAX_TLS", String.valueOf(Ports.DAX_TLS))));
        PoolCache cache = pool.getSpec().accelerator.cache();
        if (cache != null && cache.enabled()) {
            variables.add(variable("TEPUI_CACHE_STALENESS_MILLIS", String.valueOf(cache.maxStalenessMillis())));
        }
        return extend(template, ports, variables);
    }

    /** Whether the pod template of every zone serves DAX, and all existing pods use that template. */
    public static boolean isServed(Collection<StatefulSet> zones) {
        return !zones.isEmpty() && zones.stream().allMatch(AcceleratorResources::isServed);
    }

    private static boolean isServed(StatefulSet zone) {
        return zone.getStatus() != null
                && Objects.equals(
                        zone.getStatus().getCurrentRevision(), zone.getStatus().getUpdateRevision())
                && zone.getSpec().getTemplate().getSpec().getContainers().getFirst().getPorts().stream()
                        .anyMatch(port -> List.of(PLAIN, ENCRYPTED).contains(port.getName()));
    }
}
