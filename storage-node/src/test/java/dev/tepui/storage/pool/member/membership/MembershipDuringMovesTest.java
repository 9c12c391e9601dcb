package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.membership.Membership.Phase;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how members acquire and release replicas while groups move between cells. */
@Timeout(60)
@IntegrationTest
class MembershipDuringMovesTest {
    @TempDir
    Path root;

    private FakePool pool;

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3})
    void shouldTakeAGroupThatMovesHereAndLeaveOneThatMovedAway(double faults) throws IOException {
        twoCells();
        pool.starts.clear();
        FakePool.Node from = pool.nodes.get("a0");
        FakePool.Node to = pool.nodes.get("a1");
        pool.faults.lostResponse = pool.faults.lostRequest = pool.faults.notSent = faults;

        pool.placement = pool.placement.moving(0, 1);
        pool.time.runUntil(
                () -> Stream.of("a1", "b1", "c1")
                        .allMatch(host -> pool.nodes.get(host).replicas.containsKey(0)),
                1_000_000);
        pool.time.pass(10_000);
        assertThat(pool.starts).allMatch(start -> start.endsWith("group 0 voters 0 member false"));
        assertThat(to.directory.node().holds(0))
                .as("before the leader has added it")
                .isFalse();
        assertThat(from.replicas).as("while the group is moving").containsKey(0);

        pool.groups.get(0).members().addAll(List.of("a1:1", "b1:1", "c1:1"));
        pool.groups.get(0).lead("b1:1");
        pool.time.runUntil(() -> to.directory.node().holds(0), 1_000_000);
        pool.placement = pool.placement.arrived(0, 1);
        pool.time.pass(10_000);
        assertThat(from.replicas).as("while the group counts it").containsKey(0);

        pool.groups.get(0).members().removeAll(List.of("a0:1", "b0:1", "c0:1"));
        pool.time.runUntil(() -> !from.directory.node().holds(0), 1_000_000);
        assertThat(from.replicas).doesNotContainKey(0);
        assertThat(pool.forgotten).contains("a0 group 0");
        assertThat(from.membership.localGroups()).containsExactly(-1, 2);
    }

    /** Briefly only the group knows that a member was added, and two members that crash then are its majority. */
    @Test
    void shouldVoteAgainAfterACrashBeforeLearningThatItWasAdded() throws IOException {
        FakeGroup group = movedGroup();
        group.lead(null);
        pool.nodes.get("a1").close();
        pool.nodes.get("b1").close();
        pool.starts.clear();
        pool.forgotten.clear();

        FakePool.Node back = pool.start("a1");
        pool.start("b1");

        pool.time.runUntil(() -> group.leader() != null, 100_000);
        assertThat(pool.starts).contains("a1 group 0 voters 0 member true", "b1 group 0 voters 0 member true");
        pool.time.runUntil(() -> back.directory.node().holds(0), 100_000);
        assertThat(pool.forgotten).isEmpty();
    }

    /** There is no other member to ask, and briefly it is not the leader either. */
    @Test
    void shouldStartWithAGroupWhoseOnlyVoterItHasBecome() throws IOException {
        pool = new FakePool(root, 1, "a/a0,a/a1");
        pool.startServing("a0", "a1");
        pool.placement = pool.placement.moving(0, 1);
        pool.time.runUntil(() -> pool.nodes.get("a1").replicas.containsKey(0), 100_000);
        FakeGroup group = pool.groups.get(0);
        group.members().clear();
        group.members().add("a1:1");
        group.lead(null);
        pool.nodes.get("a1").close();
        pool.placement = pool.placement.arrived(0, 1);

        FakePool.Node back = pool.start("a1");
        pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 100_000);

        assertThat(group.leader()).isEqualTo("a1:1");
        assertThat(back.directory.node().holds(0)).isTrue();
    }

    /** A replica that cannot start because the disk is full must block neither the other replicas nor the node. */
    @Test
    void shouldRunItsOtherReplicasWhileOneDoesNotStart() throws IOException {
        FakeGroup group = movedGroup();
        group.lead("b1:1");
        pool.nodes.get("a1").close();
        pool.broken.add("a1 group 0");

        FakePool.Node back = pool.start("a1");
        pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 100_000);
        assertThat(back.replicas).containsKeys(1, 3).doesNotContainKey(0);

        pool.broken.clear();
        pool.time.runUntil(() -> back.replicas.containsKey(0), 100_000);
    }

    @Test
    void shouldTakeAGroupOnceItsDiskHasRoomAgain() throws IOException {
        twoCells();
        pool.full.add("a1");
        pool.placement = pool.placement.moving(0, 1).moving(2, 1);
        FakePool.Node to = pool.nodes.get("a1");
        pool.time.pass(60_000);
        assertThat(to.replicas).doesNotContainKeys(0, 2);

        pool.full.clear();
        pool.time.runUntil(() -> to.replicas.keySet().containsAll(List.of(0, 2)), 100_000);
    }

    @Test
    void shouldRestartAReplicaThatIsStillNeeded() throws IOException {
        FakeGroup group = movedGroup();
        group.lead("b1:1");
        pool.placement = pool.placement.arrived(0, 1);
        pool.afterStop = () -> group.members().add("a0:1");
        FakePool.Node from = pool.nodes.get("a0");
        pool.time.runUntil(() -> !from.replicas.containsKey(0), 100_000);
        pool.afterStop = () -> {};

        pool.time.runUntil(() -> from.replicas.containsKey(0), 100_000);
        assertThat(pool.forgotten).doesNotContain("a0 group 0");
        group.members().remove("a0:1");
        pool.time.runUntil(() -> pool.forgotten.contains("a0 group 0"), 100_000);
    }

    /** Returns group 0, whose voters are already the members of its new cell. */
    private FakeGroup movedGroup() throws IOException {
        twoCells();
        pool.placement = pool.placement.moving(0, 1);
        pool.time.runUntil(
                () -> Stream.of("a1", "b1", "c1")
                        .allMatch(host -> pool.nodes.get(host).replicas.containsKey(0)),
                1_000_000);
        FakeGroup group = pool.groups.get(0);
        group.members().clear();
        group.members().addAll(List.of("a1:1", "b1:1", "c1:1"));
        return group;
    }

    private void twoCells() throws IOException {
        pool = new FakePool(root, 1, "a/a0,a/a1,b/b0,b/b1,c/c0,c/c1");
        pool.startServing("a0", "a1", "b0", "b1", "c0", "c1");
    }

    @Test
    void shouldTreatItselfAsAMemberWhenItLeadsBeforeConfirmation() throws IOException {
        twoCells();
        FakePool.Node to = pool.nodes.get("a1");
        pool.placement = pool.placement.moving(0, 1);
        pool.time.runUntil(() -> to.replicas.containsKey(0), 1_000_000);

        pool.groups.get(0).members().add("a1:1");
        pool.groups.get(0).lead("a1:1");
        pool.time.runUntil(() -> to.directory.node().holds(0), 1_000_000);
    }

    /** The first pods of a new cell start before the pool knows of them. */
    @Test
    void shouldWaitForThePoolToLearnOfIt() throws IOException {
        pool = new FakePool(root, 1, "a/a0,a/a1,b/b0,b/b1,c/c0,c/c1");
        Placement all = pool.placement.first();
        MemberList first = MemberList.parse("a/a0,b/b0,c/c0", 1);
        pool.placement = Placement.initial(first, FakePool.GROUPS);
        pool.startServing("a0", "b0", "c0");
        FakePool.Node early = pool.start("a1");
        pool.time.runUntil(() -> early.membership.phase() == Phase.MEMBER, 100_000);
        assertThat(early.membership.localGroups()).containsExactly(-1);

        pool.placement = new Placement(2, all.members(), 2, pool.placement.places()).moving(1, 1);
        pool.time.runUntil(() -> early.replicas.containsKey(1), 1_000_000);
    }

    @Test
    void shouldAbortJoiningAGroupWhoseMoveIsReverted() throws IOException {
        twoCells();
        FakePool.Node to = pool.nodes.get("a1");
        pool.placement = pool.placement.moving(0, 1);
        pool.time.runUntil(() -> to.replicas.containsKey(0), 1_000_000);

        pool.placement = pool.placement.moving(0, 0).arrived(0, 0);
        pool.time.runUntil(() -> !to.replicas.containsKey(0), 1_000_000);
        assertThat(pool.forgotten).contains("a1 group 0");
        assertThat(pool.nodes.get("a0").replicas).containsKey(0);
    }
}
