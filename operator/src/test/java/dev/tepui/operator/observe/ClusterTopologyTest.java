package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterTopologyTest {
    private final List<Node> nodes = new ArrayList<>();

    private NodeBuilder node(String zone) {
        return new NodeBuilder()
                .withNewMetadata()
                .addToLabels(Labels.TOPOLOGY_ZONE, zone)
                .endMetadata();
    }

    private void takesPods(String... zones) {
        List.of(zones).forEach(zone -> nodes.add(node(zone).build()));
    }

    private void isCordoned(String zone) {
        nodes.add(node(zone).withNewSpec().withUnschedulable(true).endSpec().build());
    }

    private void hasTaint(String zone, String key, String effect) {
        nodes.add(node(zone)
                .withNewSpec()
                .addNewTaint()
                .withKey(key)
                .withEffect(effect)
                .endTaint()
                .endSpec()
                .build());
    }

    @Test
    void shouldOmitZonesWhoseNodesAreReserved() {
        hasTaint("a", "node-role.kubernetes.io/control-plane", "NoSchedule");
        hasTaint("b", "dedicated", "NoExecute");
        hasTaint("c", "spot", "PreferNoSchedule");
        takesPods("d", "e");
        assertThat(ClusterTopology.of(nodes).zones()).containsExactly("c", "d", "e");
    }

    @Test
    void shouldIncludeAZoneWithOneSchedulableNode() {
        isCordoned("a");
        hasTaint("a", "dedicated", "NoSchedule");
        takesPods("b", "a");
        assertThat(ClusterTopology.of(nodes).zones()).containsExactly("a", "b");
    }

    /** Otherwise a pool that is created during node maintenance would have one replica forever. */
    @Test
    void shouldListTemporarilyUnavailableZonesLast() {
        isCordoned("a");
        hasTaint("b", "node.kubernetes.io/not-ready", "NoExecute");
        takesPods("c");
        assertThat(ClusterTopology.of(nodes).zones()).containsExactly("c", "a", "b");
    }

    @Test
    void shouldListReservedZonesIfThereAreNoOthers() {
        hasTaint("b", "dedicated", "NoSchedule");
        hasTaint("a", "dedicated", "NoSchedule");
        assertThat(ClusterTopology.of(nodes).zones()).containsExactly("a", "b");
    }

    @Test
    void shouldCountTheNodesThatAreNotReserved() {
        takesPods("a", "a");
        isCordoned("a");
        hasTaint("a", "node-role.kubernetes.io/control-plane", "NoSchedule");
        nodes.add(new NodeBuilder().withNewMetadata().endMetadata().build());

        assertThat(ClusterTopology.of(nodes)).isEqualTo(new ClusterTopology(List.of("a"), 4));
    }
}
