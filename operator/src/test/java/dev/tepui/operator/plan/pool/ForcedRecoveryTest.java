package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.QuorumState;
import dev.tepui.admin.QuorumState.StalledReplica;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import dev.tepui.operator.plan.CaseTable;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A pool with the catalogue and group 0. */
class ForcedRecoveryTest {
    private static final List<Integer> GROUPS = List.of(-1, 0);
    private static final IntegrityState.Damage REPAIR = new IntegrityState.Damage(
            "file", List.of(0), null, "scrub", 0, IntegrityState.Damage.REPAIRING, null, null);

    private final StoragePool pool = new StoragePool();
    private final Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();
    private final Map<String, MemberPod> pods = new TreeMap<>();
    private List<IntegrityState.Damage> damage = List.of();

    @BeforeEach
    void loseTwoOfThree() {
        pool.setSpec(new StoragePoolSpec());
        pool.setStatus(new StoragePoolStatus());
        members.put("a", new NodeResponse.Unreachable<>("refused"));
        members.put("b", new NodeResponse.Unreachable<>("refused"));
        members.put("c", new NodeResponse.Unreachable<>("refused"));
        stalls("c", 0, log(-1, 2, 10), log(0, 2, 50));
    }

    @Test
    void shouldActOnlyOnTheTokenOfTheCurrentLoss() {
        assertThat(decide().plan()).isEmpty();
        assertThat(loss().lostHosts()).containsExactly("a", "b");

        confirm();
        assertThat(decide().plan().orElseThrow().survivors()).isEqualTo(Map.of(-1, "c", 0, "c"));
        assertThat(decide().recipients()).containsExactly("c");

        stalls("c", 0, log(-1, 2, 10), log(0, 3, 51));
        assertThat(decide().plan()).as("a later outage").isEmpty();
        stalls("c", 1, log(-1, 2, 10), log(0, 2, 50));
        assertThat(decide().plan()).as("a later epoch").isEmpty();
    }

    @Test
    void shouldKeepTheTokenWhenALostMemberStartsEmpty() {
        confirm();
        reports("a", new QuorumState(0, "placement", List.of(), List.of(), null), null);

        assertThat(decide().recipients()).as("the survivor first").containsExactly("c", "a");
    }

    @Test
    void shouldChooseTheMostAdvancedReplicaOfEachGroup() {
        members.put("d", new NodeResponse.Unreachable<>("refused"));
        members.put("e", new NodeResponse.Unreachable<>("refused"));
        stalls("c", 0, log(-1, 2, 10), log(0, 2, 50));
        stalls("d", 0, log(-1, 2, 9), log(0, 3, 49));

        assertThat(loss().plan().survivors()).isEqualTo(Map.of(-1, "c", 0, "d"));
    }

    @Test
    void shouldReportNoLossWhileAQuorumRespondsOrAReplicaStarts() {
        stalls("b", 0, log(-1, 2, 10), log(0, 2, 50));
        assertThat(decide().loss()).isEmpty();

        reports("b", new QuorumState(0, "placement", GROUPS, List.of(), null), "FOLLOWER");
        assertThat(decide().loss()).isEmpty();
    }

    @Test
    void shouldRejectARecoveryWithoutAReplicaOfEveryGroup() {
        stalls("c", 0, log(-1, 2, 10));
        confirm();
        assertThat(loss().obstacle())
                .hasValueSatisfying(text -> assertThat(text).contains("group 0"));
        assertThat(decide().plan()).isEmpty();
    }

    @Test
    void shouldRejectARecoveryFromAnEmptyReplica() {
        stalls("c", 0, log(-1, 2, 10), log(0, 0, 0));
        confirm();
        assertThat(loss().withoutReplica()).containsExactly(0);
        assertThat(decide().plan()).isEmpty();

        stalls("c", 0, log(-1, 0, 0), log(0, 0, 0));
        confirm();
        assertThat(loss().withoutReplica()).containsExactly(-1, 0);
        assertThat(decide().plan()).isEmpty();

        stalls("b", 0, log(-1, 0, 0), log(0, 0, 0));
        assertThat(decide().loss()).as("a new pool before its first election").isEmpty();
    }

    @Test
    void shouldResumeAPlanThatOnlySomeMembersHaveReceived() {
        reports("a", new QuorumState(0, "placement", List.of(), List.of(), null), null);
        RecoveryPlan plan = loss().plan();
        reports("c", new QuorumState(1, "placement", GROUPS, List.of(), plan), "LEADER");

        assertThat(decide()).isEqualTo(new ForcedRecovery(1, Optional.empty(), Optional.of(plan), List.of("a")));
    }

    @Test
    void shouldOfferFencedMembersAsSurvivorsOnlyWhenNoNewerDataResponds() {
        pool.getStatus().recoveryEpoch = 1L;
        stalls("a", 0, log(-1, 9, 99), log(0, 9, 99));
        stalls("b", 0, log(-1, 9, 99), log(0, 9, 98));
        reports("c", new QuorumState(1, "placement", GROUPS, List.of(), null), "LEADER");
        assertThat(decide().loss()).isEmpty();

        members.put("c", new NodeResponse.Unreachable<>("refused"));
        assertThat(decide().epoch()).isEqualTo(1);
        assertThat(loss().plan().epoch()).isEqualTo(2);
        assertThat(loss().plan().survivors()).containsEntry(0, "a");
    }

    @Test
    void shouldStartASuccessorAtTheFirstEpoch() {
        pool.getStatus().recoveryEpoch = 1L;
        pool.getStatus().poolID = "id";
        assertThat(decide().epoch()).isEqualTo(1);
        assertThat(decide(new BootstrapPlan.DataLost()).epoch()).isEqualTo(1);
        assertThat(decide(new BootstrapPlan.Form("successor", List.of())).epoch())
                .isZero();
        assertThat(decide(new BootstrapPlan.Formed("successor")).epoch()).isZero();
    }

    @Test
    void shouldNotOfferARecoveryOfAStoppedGroup() {
        List<StoppedGroup> stopped = List.of(new StoppedGroup(0, 7, "PutItem", List.of(), "token", null, null));
        reports("c", new QuorumState(0, "placement", GROUPS, List.of(log(-1, 2, 10)), null, stopped), "FOLLOWER");
        confirm();
        assertThat(loss().obstacle()).contains("A poison entry has stopped group 0.");
        assertThat(decide().plan()).isEmpty();

        stalls("b", 0, log(-1, 2, 10), log(0, 2, 6));
        assertThat(decide().loss()).as("a quorum responds").isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> shouldNotOfferARecoveryWhileAMemberCrashLoops() {
        return CaseTable.tests("""
            state: {terminated: {exitCode: 3}}                                  |            | false
            state: {waiting: {}}, lastState: {terminated: {exitCode: 70}}       |            | false
            state: {running: {}}, lastState: {terminated: {exitCode: 3}}        |            | false
            state: {terminated: {exitCode: 137, reason: OOMKilled}}             |            | false
            state: {terminated: {exitCode: 3}}                                  | 2026-11-23T12:00:00Z | true
            ready: true, lastState: {terminated: {exitCode: 3}}                 |            | true
            state: {terminated: {exitCode: 137}}                                |            | true
            state: {terminated: {exitCode: 65}}                                 |            | true
            """, cells -> {
            Pod pod = new KubernetesSerialization()
                    .unmarshal("metadata: {name: a}\nstatus: {containerStatuses: [{" + cells[0] + "}]}", Pod.class);
            pod.getMetadata().setDeletionTimestamp(cells[1]);
            pods.put("a", MemberPod.of(pod));
            confirm();

            assertThat(decide().plan().isPresent()).isEqualTo(Boolean.parseBoolean(cells[2]));
        });
    }

    @Test
    void shouldNotOfferARecoveryOfAGroupThatIsBeingRepaired() {
        damage = List.of(REPAIR);
        reports("b", new QuorumState(0, "placement", GROUPS, List.of(log(-1, 2, 10)), null), "FOLLOWER");

        assertThat(decide().loss()).isEmpty();
    }

    @Test
    void shouldOfferARecoveryIfARepairNeedsTheLostQuorum() {
        damage = List.of(REPAIR);
        stalls("b", 0, log(-1, 2, 10));
        confirm();

        assertThat(decide().plan()).isPresent();
    }

    private static StalledReplica log(int group, long term, long index) {
        return new StalledReplica(group, term, index, 1_000);
    }

    private void stalls(String host, long epoch, StalledReplica... logs) {
        List<Integer> groups = List.of(logs).stream().map(StalledReplica::group).toList();
        reports(host, new QuorumState(epoch, "placement", groups, List.of(logs), null), "FOLLOWER");
    }

    private void reports(String host, QuorumState quorum, String role) {
        List<String> peers =
                members.keySet().stream().map(peer -> peer + ":8010").toList();
        Map<String, Object> status = Map.of(
                "formed",
                true,
                "poolId",
                "id",
                "poolVersion",
                Map.of("current", 16, "known", 16),
                "placement",
                Map.of("version", 1, "groups", List.of(Map.of("cell", 0))),
                "quorum",
                quorum,
                "integrity",
                Map.of("damage", damage),
                "groups",
                quorum.replicas().stream()
                        .map(group -> Map.of("group", group, "role", role, "peers", peers))
                        .toList());
        members.put(host, new NodeResponse.Ok<>(AdminCodec.readResponse(AdminCodec.write(status), NodeStatus.class)));
    }

    private void confirm() {
        pool.getMetadata().setAnnotations(Map.of(Annotations.FORCE_RECOVERY, loss().token()));
    }

    private QuorumLoss loss() {
        return decide().loss().orElseThrow();
    }

    private ForcedRecovery decide() {
        return decide(new BootstrapPlan.Formed("id"));
    }

    private ForcedRecovery decide(BootstrapPlan formation) {
        return ForcedRecovery.decide(
                new ObservedPool(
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
                        ObservedGrowth.NONE),
                formation);
    }
}
