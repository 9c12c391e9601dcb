package dev.tepui.operator.observe;

import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where pods without tolerations can run. A default pool keeps its zones, so a node that is only temporarily
 * unavailable is better than a pool without replicas: its member starts when it returns.
 *
 * @param zones the zone names, currently schedulable zones first
 * @param nodes the number of nodes, with or without a zone
 */
public record ClusterTopology(List<String> zones, int nodes) {
    public static final ClusterTopology NOT_READ = new ClusterTopology(List.of(), 0);

    private static final Set<String> BLOCKING_EFFECTS = Set.of("NoSchedule", "NoExecute");
    /** The prefixes of Kubernetes' own taints, which mark temporary states: cordoned, not ready, out of memory. */
    private static final List<String> TEMPORARY_TAINT_PREFIXES =
            List.of("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/");

    /** A node's availability for pods without tolerations, in order of preference. */
    private enum Availability {
        TAKES_PODS,
        RESTS,
        IS_FOR_OTHERS
    }

    /** Omits the nodes that are reserved by taints, unless all are: the pool then needs tolerations on any node. */
    static ClusterTopology of(List<Node> all) {
        List<Node> open = all.stream()
                .filter(node -> use(node) != Availability.IS_FOR_OTHERS)
                .toList();
        List<Node> nodes = open.isEmpty() ? all : open;
        List<String> zones = nodes.stream()
                .filter(node -> zone(node) != null)
                .sorted(Comparator.comparing(ClusterTopology::use).thenComparing(ClusterTopology::zone))
                .map(ClusterTopology::zone)
                .distinct()
                .toList();
        return new ClusterTopology(zones, nodes.size());
    }

    /** Only the nodes that accept pods, and have been ready since a time. */
    static ClusterTopology ofReadySince(Instant time, List<Node> all) {
        return of(all.stream()
                .filter(node -> use(node) == Availability.TAKES_PODS && isReadySince(time, node))
                .toList());
    }

    private static boolean isReadySince(Instant time, Node node) {
        return node.getStatus() != null
                && node.getStatus().getConditions().stream()
                        .anyMatch(condition -> "Ready".equals(condition.getType())
                                && "True".equals(condition.getStatus())
                                && (condition.getLastTransitionTime() == null
                                        || !Instant.parse(condition.getLastTransitionTime())
                                                .isAfter(time)));
    }

    private static String zone(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? null : labels.get(Labels.TOPOLOGY_ZONE);
    }

    private static Availability use(Node node) {
        if (node.getSpec() == null) {
            return Availability.TAKES_PODS;
        }
        List<String> taints = node.getSpec().getTaints().stream()
                .filter(taint -> BLOCKING_EFFECTS.contains(taint.getEffect()))
                .map(Taint::getKey)
                .toList();
        if (taints.stream().anyMatch(key -> TEMPORARY_TAINT_PREFIXES.stream().noneMatch(key::startsWith))) {
            return Availability.IS_FOR_OTHERS;
        }
        boolean cordoned = Boolean.TRUE.equals(node.getSpec().getUnschedulable());
        return cordoned || !taints.isEmpty() ? Availability.RESTS : Availability.TAKES_PODS;
    }
}
