package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PreferredLeaders;
import dev.tepui.storage.pool.member.membership.Membership.Phase;
import dev.tepui.storage.pool.member.membership.NodeRecord.Origin;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.simulation.FakeGroup;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests bootstrapping a pool and rejoining it. */
@Timeout(60)
@IntegrationTest
class MembershipTest {
    private static final String[] ALL = {"a0", "b0", "c0"};

    @TempDir
    Path root;

    private FakePool pool;

    @BeforeEach
    void createPool() {
        pool = new FakePool(root, 1);
    }

    @Test
    void shouldWaitUntilThePoolIsBootstrapped() {
        for (String host : ALL) {
            pool.start(host);
        }
        pool.time.pass(60_000);
        assertThat(pool.starts).isEmpty();
        assertThat(pool.nodes.get("a0").membership.phase()).isEqualTo(Phase.WAITING);

        pool.form("uid", ALL);
        pool.awaitMembers(ALL);
        assertThat(pool.starts).hasSize(15).allMatch(start -> start.contains("voters 3"));
    }

    @Test
    void shouldBootstrapOnlyOnceAndWithOnlyOneId() throws IOException {
        pool.startServing(ALL);
        pool.form("uid", ALL);

        assertThatThrownBy(() -> pool.form("other", "a0")).hasCauseInstanceOf(Membership.OtherPoolException.class);
        assertThat(pool.starts).hasSize(15);
    }

    @Test
    void shouldNotBootstrapWithADifferentIdThanOtherMembers() throws IOException {
        pool.startServing(ALL);
        pool.nodes.get("c0").close();
        pool.lose("c0");
        pool.faults.notSent = 0;
        FakePool.Node lost = pool.start("c0");

        var formed = lost.membership.form("other").toCompletableFuture();
        pool.time.runUntil(formed::isDone, 10_000);
        assertThat(formed).isCompletedExceptionally();
    }

    @Test
    void shouldStartWithoutInitialMembersOnceItsLogHasThem() throws IOException {
        pool.startServing(ALL);
        pool.starts.clear();
        pool.nodes.get("b0").close();
        pool.start("b0");

        pool.awaitMembers("b0");
        assertThat(pool.starts).hasSize(5).allMatch(start -> start.contains("voters 0"));
    }

    @Test
    void shouldStartWithInitialMembersAgainWhenNothingWasEverCommitted() {
        pool.start("a0");
        pool.form("uid", "a0");
        pool.awaitMembers("a0");
        pool.starts.clear();
        pool.nodes.get("a0").close();
        pool.start("a0");

        pool.awaitMembers("a0");
        assertThat(pool.starts).hasSize(5).allMatch(start -> start.contains("voters 3"));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 0.3})
    void shouldRecoverItsReplicasWithoutVotingAfterDataLoss(double faults) throws IOException {
        pool.startServing(ALL);
        pool.starts.clear();
        pool.nodes.get("c0").close();
        pool.lose("c0");
        pool.faults.lostResponse = pool.faults.lostRequest = pool.faults.notSent = faults;
        FakePool.Node back = pool.start("c0");

        pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 1_000_000);
        // The rule: when a replica starts here, the group has removed this node, and it starts without members.
        assertThat(pool.starts).hasSize(5).allMatch(start -> start.endsWith("voters 0 member false"));
        assertThat(back.directory.node().origin()).isEqualTo(Origin.REJOINED);
        assertThat(back.directory.node().joined()).containsExactlyInAnyOrder(-1, 0, 1, 2, 3);
        pool.groups.values().forEach(group -> assertThat(group.members()).contains("c0:1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 60, 100, 150, 200, 300, 400, 600})
    void shouldResumeRejoiningAfterACrashAtAnyPoint(int crashAfterMillis) throws IOException {
        pool.startServing(ALL);
        pool.nodes.get("c0").close();
        pool.lose("c0");
        pool.start("c0");
        pool.time.pass(crashAfterMillis);
        pool.nodes.get("c0").close();
        pool.fill("c0");
        FakePool.Node back = pool.start("c0");

        pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 1_000_000);
        assertThat(back.directory.node().joined()).containsExactlyInAnyOrder(-1, 0, 1, 2, 3);
        pool.groups
                .values()
                .forEach(group -> assertThat(group.members()).containsExactlyInAnyOrder("a0:1", "b0:1", "c0:1"));
        assertThat(pool.starts)
                .noneMatch(start -> start.startsWith("c0")
                        && start.contains("voters 3 member true")
                        && pool.starts.indexOf(start) >= 15);
    }

    /** Before and after the pool has a placement, and including the catalogue, which stores the placement. */
    @ParameterizedTest
    @ValueSource(strings = {"2", "-1", "-1,0,1,2,3"})
    void shouldRecoverOnlyTheGroupsWhoseLogIsDamaged(String damaged) throws IOException {
        for (boolean placed : new boolean[] {true, false}) {
            pool = new FakePool(root.resolve("placed-" + placed), 1);
            pool.startServing(ALL);
            pool.placement = placed ? pool.placement : Placement.initial(pool.members, FakePool.GROUPS);
            pool.starts.clear();
            pool.nodes.get("c0").close();
            Set<Integer> lost =
                    Stream.of(damaged.split(",")).map(Integer::valueOf).collect(Collectors.toSet());
            pool.lost.put("c0", new HashSet<>(lost));
            FakePool.Node back = pool.start("c0");

            pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 1_000_000);
            assertThat(pool.starts).hasSize(5);
            assertThat(pool.starts.stream().filter(start -> start.endsWith("voters 0 member false")))
                    .hasSize(lost.size());
            assertThat(pool.forgotten)
                    .containsExactlyInAnyOrderElementsOf(
                            lost.stream().map(group -> "c0 group " + group).toList());
            assertThat(back.directory.node().joined()).containsExactlyInAnyOrder(-1, 0, 1, 2, 3);
        }
    }

    /** No other member has the data, so the node must neither delete anything nor continue as if it were complete. */
    @Test
    void shouldNotStartWhenTheOnlyMemberOfAGroupHasLostEntries() throws IOException {
        pool = new FakePool(root, 1, "a/a0");
        pool.startServing("a0");
        pool.nodes.get("a0").close();
        pool.lost.put("a0", new HashSet<>(Set.of(1)));
        assertDoesNotStartWithoutGroup1();
    }

    private void assertDoesNotStartWithoutGroup1() {
        FakePool.Node back = pool.start("a0");

        assertThat(back.membership.complete().toCompletableFuture())
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("group 1 has lost durable entries");
        assertThat(pool.forgotten).isEmpty();
        assertThat(back.directory.node().replicas()).contains(1);
    }

    /** The configured member list does not reflect the placement, because the pool has grown since. */
    @Test
    void shouldLearnFromTheCatalogueThatNoOtherMemberHasADamagedGroup() throws IOException {
        pool = new FakePool(root, 1, "a/a0,a/a1");
        Placement configured = pool.placement;
        pool.placement = Placement.initial(MemberList.parse("a/a0", 1), FakePool.GROUPS);
        pool.startServing("a0");
        Placement grown = pool.placement.with(pool.members, 2);
        pool.nodes.get("a0").close();
        pool.placement = configured;
        pool.onCatalogue = () -> pool.placement = grown;
        pool.lost.put("a0", new HashSet<>(Set.of(1)));
        assertDoesNotStartWithoutGroup1();
    }

    @Test
    void shouldRejoinInsteadOfVotingOnALateBootstrapRequest() throws IOException {
        pool.startServing(ALL);
        pool.starts.clear();
        pool.nodes.get("c0").close();
        pool.lose("c0");
        FakePool.Node back = pool.start("c0");
        back.membership.form("uid");

        pool.time.runUntil(() -> back.membership.phase() == Phase.MEMBER, 1_000_000);
        assertThat(pool.starts).allMatch(start -> start.endsWith("voters 0 member false"));
    }

    @Test
    void shouldNotLetUnknownNodesChangeTheMembers() throws IOException {
        pool.startServing(ALL);
        FakePool.Node leader = pool.nodes.get("a0");
        pool.groups.get(0).lead("a0:1");
        List<MemberMessage.Request> strange = List.of(
                new MemberMessage.Request(MessageKind.REMOVE, 0, "other", "uid", "c0:1"),
                new MemberMessage.Request(MessageKind.REMOVE, 0, "default", "other", "c0:1"),
                new MemberMessage.Request(MessageKind.REMOVE, 0, "default", "", "c0:1"),
                new MemberMessage.Request(MessageKind.ADD, 0, "default", "uid", "evil:1"),
                new MemberMessage.Request(MessageKind.ADD, 99, "default", "uid", "c0:1"));
        for (MemberMessage.Request request : strange) {
            byte[] response = leader.messages
                    .handle(request.encode())
                    .toCompletableFuture()
                    .join();
            assertThat(MemberMessage.Response.decode(response).status()).isEqualTo(MemberMessage.Status.FAILED);
        }
        byte[] garbage = {MessageKind.REMOVE.code(), 1, 2};
        byte[] response = leader.messages.handle(garbage).toCompletableFuture().join();
        assertThat(MemberMessage.Response.decode(response).status()).isEqualTo(MemberMessage.Status.FAILED);
        pool.time.pass(1_000);
        assertThat(pool.groups.get(0).members()).hasSize(3);
    }

    @Test
    void shouldBalanceLeadershipsAndTransferThemWhenDraining() throws IOException {
        pool.startServing(ALL);
        pool.groups.values().forEach(group -> group.lead("b0:1"));
        pool.nodes.values().forEach(node -> node.leadership.start());
        pool.time.pass(60_000);

        Map<String, Integer> led = new HashMap<>();
        pool.groups.forEach((number, group) -> led.merge(group.leader(), 1, Integer::sum));
        assertThat(led).containsOnlyKeys("a0:1", "c0:1");
        pool.groups.forEach((number, group) -> assertThat(group.leader())
                .isEqualTo(PreferredLeaders.of(pool.placement, number).address()));

        pool.nodes.get("c0").leadership.drain(1_000);
        pool.nodes.get("c0").ready = false;
        pool.time.pass(30_000);
        assertThat(pool.nodes.get("c0").leadership.draining()).isTrue();
        pool.groups.values().forEach(group -> assertThat(group.leader()).isNotEqualTo("c0:1"));
    }

    @ParameterizedTest
    @CsvSource({"a0, b0:1", "b0, a0:1"})
    void shouldNotDrainToAMemberThatIsStillWarmingUp(String cold, String successor) throws IOException {
        pool.startServing(ALL);
        pool.groups.values().forEach(group -> group.lead("c0:1"));
        pool.nodes.get(cold).ready = false;

        pool.nodes.get("c0").leadership.drain(1_000);
        pool.time.pass(1_000);

        assertThat(pool.groups.values()).extracting(FakeGroup::leader).containsOnly(successor);
    }

    @Test
    void shouldDrainEvenIfNoOtherMemberIsReady() throws IOException {
        pool.startServing(ALL);
        pool.groups.values().forEach(group -> group.lead("c0:1"));
        pool.nodes.values().forEach(node -> node.ready = false);

        pool.nodes.get("c0").leadership.drain(1_000);
        pool.time.pass(1_000);

        assertThat(pool.groups.values()).extracting(FakeGroup::leader).doesNotContain("c0:1");
    }

    @Test
    void shouldBeReadyOnlyWhenEveryReplicaCanServe() {
        Replica.Status good = new Replica.Status(0, "FOLLOWER", "a0:1", 1, 10, 10, List.of());
        assertThat(Readiness.of(Phase.MEMBER, List.of(0), List.of(good), group -> true)
                        .ready())
                .isTrue();
        assertThat(Readiness.of(Phase.WAITING, List.of(0), List.of(), group -> true)
                        .reasons())
                .hasSize(2);
        assertThat(Readiness.of(Phase.STARTING, List.of(0), List.of(good), group -> true)
                        .ready())
                .isFalse();
        assertThat(Readiness.of(Phase.MEMBER, List.of(0, 1), List.of(good), group -> true)
                        .ready())
                .isFalse();
        assertThat(Readiness.of(Phase.MEMBER, List.of(0), List.of(good), group -> false)
                        .ready())
                .isFalse();
        for (Replica.Status bad : List.of(
                new Replica.Status(0, "FOLLOWER", null, 1, 10, 10, List.of()),
                new Replica.Status(0, "ERROR", "a0:1", 1, 10, 10, List.of()),
                new Replica.Status(0, "FOLLOWER", "a0:1", 1, 10, 2_000, List.of()))) {
            assertThat(Readiness.of(Phase.MEMBER, List.of(0), List.of(bad), group -> true)
                            .ready())
                    .isFalse();
        }
    }
}
