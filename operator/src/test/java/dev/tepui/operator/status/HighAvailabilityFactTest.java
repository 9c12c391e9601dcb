package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HighAvailabilityFactTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Fact READY = Fact.isTrue(ConditionType.READY, ConditionReason.SERVING, "");

    @Test
    void shouldNeedASpareVoterInAnotherZone() {
        assertReason("?", true, 1, 1, "SingleCopy");
        assertReason("???", true, 3, 3, "Serving");
        assertReason("???", true, 2, 3, "Degraded");
        assertReason("???", true, 3, 2, "Degraded");
        assertReason("?????", true, 4, 5, "Serving");
    }

    @Test
    void shouldCheckTheNodesIfZonesOverlap() {
        assertReason("123", false, 3, 3, "Serving");
        assertReason("12?", false, 3, 3, "Degraded");
        assertReason("121", false, 3, 3, "SharedNode");
        assertReason("11234", false, 5, 5, "Serving");
        assertReason("11234", false, 4, 5, "Degraded");
        assertReason("11123", false, 5, 5, "SharedNode");
    }

    /** Each character of {@code nodes} is the node of a zone's member, or a question mark if its pod was not read. */
    private static void assertReason(String nodes, boolean hasZoneLabels, int ready, int voters, String reason) {
        Fact fact = HighAvailabilityFact.ofPool(observe(nodes, hasZoneLabels, ready, voters), READY)
                .orElseThrow();

        assertThat(fact.reason().value()).isEqualTo(reason);
        assertThat(fact.truth()).isEqualTo(reason.equals("Serving") ? Fact.Truth.TRUE : Fact.Truth.FALSE);
    }

    @Test
    void shouldWarnTablesOfASharedNodeButNotOfARestart() {
        assertThat(warningForTables(observe("121", false, 3, 3)).orElseThrow())
                .contains("default-z0-0", "default-z2-0", "share the node node-1");
        assertThat(warningForTables(observe("123", false, 2, 3))).isEmpty();
    }

    private static Optional<String> warningForTables(ObservedPool observed) {
        Fact fact = HighAvailabilityFact.ofPool(observed, READY).orElseThrow();
        observed.pool().getStatus().conditions = Conditions.merge(List.of(), List.of(fact), 1L, Instant.EPOCH);
        return HighAvailabilityFact.warningForTables(observed.pool());
    }

    private static ObservedPool observe(String nodes, boolean hasZoneLabels, int ready, int voters) {
        StoragePool pool = JSON.unmarshal("""
                {"metadata": {"namespace": "shop", "name": "default"}, "spec": {"cells": 1},
                 "status": {"formed": true, "replicationGroups": 1}}""", StoragePool.class);
        pool.getSpec().zones = IntStream.range(0, nodes.length())
                .mapToObj(zone -> new PoolZone("z" + zone, hasZoneLabels ? null : Map.of()))
                .toList();
        List<String> hosts = Member.hosts(pool);
        List<String> peers =
                hosts.stream().limit(voters).map(host -> host + ":8010").toList();
        Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();
        Map<String, MemberPod> pods = new TreeMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            String role = i == 0 ? "LEADER" : "FOLLOWER";
            List<NodeStatus.Group> groups = Stream.of(NodeStatus.CATALOGUE_GROUP, 0)
                    .map(group -> new NodeStatus.Group(group, role, peers.getFirst(), 1, 1, 1, peers))
                    .toList();
            members.put(
                    hosts.get(i),
                    new NodeResponse.Ok<>(
                            JSON.convertValue(Map.of("ready", i < ready, "groups", groups), NodeStatus.class)));
            if (nodes.charAt(i) != '?') {
                pods.put(
                        Member.podOf(hosts.get(i)),
                        new MemberPod(
                                "1",
                                true,
                                false,
                                false,
                                false,
                                false,
                                Optional.empty(),
                                "node-" + nodes.charAt(i),
                                null,
                                null,
                                List.of()));
            }
        }
        return new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                true,
                Optional.empty(),
                members,
                List.of(),
                pods,
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
    }
}
