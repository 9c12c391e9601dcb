package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PodIds;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how specified and unspecified pod settings reach the member pods. */
class PodSettingsTest {
    private static final NodeDefaults DEFAULTS = new NodeDefaults(
            "tepui/storage-node:1", List.of(), "", "", new PoolEgress(null, null, null), PodIds.OF_IMAGE);

    private static StoragePool pool(String more) {
        return Serialization.unmarshal("""
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default, namespace: shop, uid: u}
                spec:
                  zones: [{name: a}]
                """ + more, StoragePool.class);
    }

    private static StatefulSet wanted(String more, StatefulSet... existing) {
        Map<String, StatefulSet> found = existing.length == 0 ? Map.of() : Map.of("default-a", existing[0]);
        return DesiredPool.of(pool(more), DEFAULTS, DesiredTls.NONE, found, List.of())
                .statefulSets()
                .getFirst();
    }

    private static Map<String, Quantity> requests(StatefulSet of) {
        PodTemplateSpec template = of.getSpec().getTemplate();
        return template.getSpec().getContainers().getFirst().getResources().getRequests();
    }

    @Test
    void shouldRequestCpuByDefault() {
        assertThat(requests(wanted(""))).containsKeys("cpu", "memory");
        assertThat(requests(wanted("  resources: {limits: {memory: 2Gi}}\n"))).containsOnlyKeys("cpu");
    }

    @Test
    void shouldUseTheSpecifiedCpuSettings() {
        assertThat(requests(wanted("  resources: {requests: {cpu: 0}, limits: {memory: 2Gi}}\n")))
                .isEqualTo(Map.of("cpu", new Quantity("0")));
        // Kubernetes defaults the request to the limit.
        assertThat(requests(wanted("  resources: {limits: {memory: 2Gi, cpu: 2}}\n")))
                .isEmpty();
    }

    /** An upgrade must not make a member unschedulable. */
    @Test
    void shouldNotAddACpuRequestToMembersThatRunWithoutOne() {
        StatefulSet without = wanted("  resources: {requests: {cpu: 0}, limits: {memory: 2Gi}}\n");
        requests(without).clear();

        assertThat(requests(wanted("  image: example.org/newer\n", without))).containsOnlyKeys("memory");
        assertThat(requests(wanted("", wanted("")))).containsOnlyKeys("cpu", "memory");
    }

    /** OpenShift assigns them from the namespace's range, and rejects others. */
    @Test
    void shouldLeaveUsersAndGroupsToTheCluster() {
        PodSecurityContext security = wanted("  podTemplate: {spec: {securityContext: {}}}\n")
                .getSpec()
                .getTemplate()
                .getSpec()
                .getSecurityContext();

        assertThat(security.getRunAsUser()).isNull();
        assertThat(security.getRunAsGroup()).isNull();
        assertThat(security.getFsGroup()).isNull();
        assertThat(security.getRunAsNonRoot()).isTrue();
        assertThat(security.getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
    }

    /** Terms of a node selector are alternatives: one without the zone would let a member leave it. */
    @Test
    void shouldRequireTheZoneInEachAlternative() {
        var terms = wanted("""
                  podTemplate:
                    spec:
                      affinity:
                        nodeAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            nodeSelectorTerms:
                            - matchExpressions: [{key: disk, operator: Exists}]
                            - matchFields: [{key: metadata.name, operator: In, values: [one]}]
                """)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getAffinity()
                .getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getNodeSelectorTerms();

        assertThat(terms)
                .hasSize(2)
                .allSatisfy(term -> assertThat(term.getMatchExpressions()).anySatisfy(zone -> {
                    assertThat(zone.getKey()).isEqualTo("topology.kubernetes.io/zone");
                    assertThat(zone.getValues()).isEqualTo(List.of("a"));
                }));
    }
}
