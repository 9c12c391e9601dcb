package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.QuorumState;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.PoolRecovery;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.RecoveryPolicy;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.FakeNodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests each rule in the class comment of {@link BootstrapPlan}. A mistake in any of them loses data. */
class BootstrapPlanTest {
    private static final String UID = "uid";
    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final PoolAccess ACCESS = new PoolAccess("default", null, HOSTS, 8020, "secret", null);

    private final FakeNodeClient nodes = new FakeNodeClient();

    @Test
    void shouldBootstrapANewPoolWhenAllMembersRespond() {
        assertThat(BootstrapPlan.decide(observed(false))).isEqualTo(new BootstrapPlan.Form(UID, HOSTS));
    }

    /** Until then, its zones, groups and storage class may change, and the members would bootstrap the wrong layout. */
    @Test
    void shouldFreezeTheSpecFirst() {
        ObservedPool observed = observed(false);
        observed.pool().getStatus().poolID = null;

        assertThat(BootstrapPlan.decide(observed)).isEqualTo(new BootstrapPlan.Settle(UID));
    }

    /** After a change of zones or cells, running members would bootstrap the pool with the old member list. */
    @Test
    void shouldRestartMembersWithAnOutdatedMemberList() {
        ObservedPool observed = observed(false);
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.zones = List.of(new PoolZone("a", null));
        observed.pool().setSpec(spec);
        String now = "a/" + Member.hosts(observed.pool()).getFirst();
        Map<String, NodeResponse<NodeStatus>> members =
                new TreeMap<>(Map.of("a", startedFor(now + ",typo/b"), "b", startedFor(now)));

        assertThat(BootstrapPlan.decide(asking(observed.pool(), members)))
                .isEqualTo(new BootstrapPlan.Restart(List.of("a")));

        members.put("a", startedFor(now));
        assertThat(BootstrapPlan.decide(asking(observed.pool(), members)))
                .isEqualTo(new BootstrapPlan.Form(UID, List.of("a", "b")));
    }

    @Test
    void shouldNotBootstrapWhileAMemberIsUnreachable() {
        nodes.silent.add("c");

        assertThat(BootstrapPlan.decide(observed(false))).isInstanceOf(BootstrapPlan.Waiting.class);
    }

    @Test
    void shouldNotBootstrapWhenNoMemberWasPolled() {
        nodes.failCall = OptionalInt.of(1);

        assertThat(BootstrapPlan.decide(observed(false))).isInstanceOf(BootstrapPlan.Waiting.class);
    }

    @Test
    void shouldNeverBootstrapAgain() {
        assertThat(BootstrapPlan.decide(observed(true))).isInstanceOf(BootstrapPlan.DataLost.class);

        nodes.silent.add("c");
        assertThat(BootstrapPlan.decide(observed(true))).isEqualTo(new BootstrapPlan.Formed(UID));
    }

    @Test
    void shouldFinishAnInterruptedBootstrap() {
        nodes.formed.put("a", UID);

        assertThat(BootstrapPlan.decide(observed(false))).isEqualTo(new BootstrapPlan.Form(UID, HOSTS));
    }

    @Test
    void shouldFinishABootstrapThatHasReachedOnlyAMinorityOfOneCell() {
        List<String> hosts = List.of("a0", "a1", "b0", "b1", "c0", "c1");
        PoolAccess access = new PoolAccess("default", null, hosts, 8020, "secret", null);
        StoragePool pool = observed(false).pool();
        pool.getStatus().cells = 2;
        List.of("a0", "a1", "b0", "c0").forEach(host -> nodes.formed.put(host, UID));

        assertThat(BootstrapPlan.decide(asking(pool, nodes.statuses(access))))
                .isEqualTo(new BootstrapPlan.Form(UID, hosts));

        nodes.formed.put("b1", UID);
        assertThat(BootstrapPlan.decide(asking(pool, nodes.statuses(access)))).isEqualTo(new BootstrapPlan.Formed(UID));
    }

    @Test
    void shouldTrustAMajorityWhenTheStatusWasLost() {
        nodes.formed.putAll(Map.of("a", "older", "b", "older"));

        assertThat(BootstrapPlan.decide(observed(false))).isEqualTo(new BootstrapPlan.Formed("older"));
    }

    @Test
    void shouldAdoptEarlierDataOnlyWithItsZones() {
        StoragePool pool = observed(false).pool();
        pool.setSpec(new StoragePoolSpec());
        Map<String, Object> status =
                Map.of("formed", true, "poolId", "older", "placement", Map.of("version", 1, "members", "a/a0,a/a1"));
        ObservedPool observed = asking(
                pool, Map.of("a", new NodeResponse.Ok<>(new ObjectMapper().convertValue(status, NodeStatus.class))));

        pool.getSpec().zones =
                HOSTS.stream().map(zone -> new PoolZone(zone, null)).toList();
        assertThat(BootstrapPlan.decide(observed)).isInstanceOf(BootstrapPlan.Mismatch.class);

        pool.getSpec().zones = List.of(new PoolZone("a", null));
        assertThat(BootstrapPlan.decide(observed)).isEqualTo(new BootstrapPlan.Formed("older"));
    }

    @Test
    void shouldNotBootstrapOverTheRemainderOfAnotherPool() {
        nodes.formed.put("a", "older");

        assertThat(BootstrapPlan.decide(observed(false))).isInstanceOf(BootstrapPlan.Mismatch.class);
    }

    @Test
    void shouldReportMembersOfDifferentPools() {
        nodes.formed.putAll(Map.of("a", UID, "b", UID, "c", "other"));

        assertThat(BootstrapPlan.decide(observed(false))).isInstanceOf(BootstrapPlan.Mismatch.class);
        assertThat(BootstrapPlan.decide(observed(true))).isInstanceOf(BootstrapPlan.Mismatch.class);
    }

    @Test
    void shouldBootstrapASuccessorOverLostVolumesOnlyIfTheRecoverySettingsAllowIt() {
        assertThat(decide(new PoolRecovery(RecoveryPolicy.Skip, List.of("another"))))
                .isEqualTo(new BootstrapPlan.DataLost());

        BootstrapPlan.Form form = (BootstrapPlan.Form) decide(new PoolRecovery(RecoveryPolicy.Restore, null));
        assertThat(form.poolId()).isNotEqualTo(UID);
        assertThat(decide(new PoolRecovery(null, List.of(UID)))).isEqualTo(form);

        nodes.formed.put("a", form.poolId());
        assertThat(decide(null)).as("an interrupted bootstrap").isEqualTo(form);

        nodes.formed.put("b", form.poolId());
        assertThat(decide(null)).isEqualTo(new BootstrapPlan.Formed(form.poolId()));
    }

    @Test
    void shouldNotBootstrapASuccessorWhileAMemberMayHaveData() {
        PoolRecovery restore = new PoolRecovery(RecoveryPolicy.Restore, List.of(UID));
        nodes.silent.add("c");
        assertThat(decide(restore)).isEqualTo(new BootstrapPlan.Formed(UID));

        nodes.silent.clear();
        nodes.formed.put("c", UID);
        assertThat(decide(restore)).isEqualTo(new BootstrapPlan.Formed(UID));
    }

    @Test
    void shouldReportDataLossWhenMembersHaveRejoinedWithoutReceivingData() {
        StoragePool pool = observed(true).pool();
        Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>(nodes.statuses(ACCESS));
        members.put("a", withReplicas(List.of()));
        members.put("b", withReplicas(List.of()));
        assertThat(BootstrapPlan.decide(asking(pool, members))).isEqualTo(new BootstrapPlan.DataLost());

        members.put("c", withReplicas(List.of(0)));
        assertThat(BootstrapPlan.decide(asking(pool, members))).isEqualTo(new BootstrapPlan.Formed(UID));

        members.put("c", new NodeResponse.Unreachable<>("timeout"));
        assertThat(BootstrapPlan.decide(asking(pool, members))).isEqualTo(new BootstrapPlan.Formed(UID));
    }

    private static NodeResponse<NodeStatus> withReplicas(List<Integer> replicas) {
        QuorumState quorum = new QuorumState(0, "placement", replicas, List.of(), null);
        Map<String, Object> status = Map.of("formed", true, "poolId", UID, "quorum", quorum, "groups", List.of());
        return new NodeResponse.Ok<>(new ObjectMapper().convertValue(status, NodeStatus.class));
    }

    private BootstrapPlan decide(PoolRecovery recovery) {
        ObservedPool observed = observed(true);
        observed.pool().setSpec(new StoragePoolSpec());
        observed.pool().getSpec().objectStore = new PoolObjectStore(null, null, null, recovery, null, null, null);
        return BootstrapPlan.decide(observed);
    }

    private ObservedPool observed(boolean formedOnce) {
        StoragePool pool = new StoragePool();
        pool.setMetadata(
                new ObjectMetaBuilder().withName("default").withUid(UID).build());
        StoragePoolStatus status = new StoragePoolStatus();
        status.formed = formedOnce;
        status.cells = 1;
        status.poolID = UID;
        pool.setStatus(status);
        return asking(pool, nodes.statuses(ACCESS));
    }

    private static NodeResponse<NodeStatus> startedFor(String members) {
        NodeStatus.Placement placement = new NodeStatus.Placement(0, members, 1, null, List.of(), null, null);
        return new NodeResponse.Ok<>(new NodeStatus(
                "n", "a", "default", false, null, false, "1", null, null, null, null, null, null, placement, null, null,
                null, null, null, null, null, List.of(), null, null, null));
    }

    private static ObservedPool asking(StoragePool pool, Map<String, NodeResponse<NodeStatus>> members) {
        return new ObservedPool(
                pool,
                Map.of(),
                Map.of(),
                false,
                Optional.of(ACCESS),
                members,
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
    }
}
