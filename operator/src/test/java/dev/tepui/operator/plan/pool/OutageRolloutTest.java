package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.QuorumState;
import dev.tepui.admin.StoppedGroup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Rollouts that must end an outage, from the members' reports to the partitions. Cell n has the groups 2n and 2n + 1.
 * The members of cell 0 vote in the catalogue, and the others are its learners.
 */
class OutageRolloutTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final int STEPS = 150;
    private static final String OLD = "old";
    private static final String NEW = "new";
    private static final String UNUSABLE = "unusable";

    private enum Phase {
        BACKOFF,
        STARTING,
        REPLAYING,
        RUNNING
    }

    private final Random random = new Random(1);
    private final Map<String, SimulatedZone> zones = new TreeMap<>();
    private final Map<Member, Phase> phases = new HashMap<>();
    private StoragePool pool;
    private List<Member> members;

    /** The members that crash with the old template, such as {@code a0 b0}. */
    private String crashing = "";
    /** The last phase that they reach. */
    private Phase crashesIn;
    /** The members that report {@link #stop} with any template. */
    private String stopped = "";

    private StoppedGroup stop;

    /** The members that are ready, but need a repair. */
    private String damaged = "";

    @Test
    void shouldUpgradeOneCellWhoseMembersCrashLoop() {
        Stream.of("a0 b0 c0", "b0 c0", "c0").forEach(names -> assertUpgrade(1, names));
    }

    @Test
    void shouldUpgradeTwoCellsWhoseMembersCrashLoop() {
        Stream.of("b0", "a1 b1 c1", "a0 b0 c0", "b0 c0", "a0 b0 c0 a1 b1 c1").forEach(names -> assertUpgrade(2, names));
    }

    private void assertUpgrade(int cells, String crashing) {
        this.crashing = crashing;
        for (Phase last : Phase.values()) {
            createPool(cells);
            crashesIn = last;

            rollOut(NEW, () -> {});

            assertThat(templates()).as("%s crash in %s", crashing, last).containsOnly(NEW);
        }
    }

    @Test
    void shouldRollOutEveryChangeWhileAGroupIsStopped() {
        assertRollouts(1, 0, "a0 b0 c0");
        assertRollouts(1, 0, "b0 c0");
        assertRollouts(2, 0, "a0 b0 c0");
        assertRollouts(2, 2, "a1 c1");
    }

    @Test
    void shouldRollOutEveryChangeWhileTheCatalogueIsStopped() {
        assertRollouts(1, NodeStatus.CATALOGUE_GROUP, "a0 b0");
        assertRollouts(2, NodeStatus.CATALOGUE_GROUP, "a0 b0 c0 a1");
    }

    private void assertRollouts(int cells, int group, String stopped) {
        createPool(cells);
        stop(group, stopped, null);
        Runnable othersKeepQuorum = () -> assertThat(members)
                .allMatch(member -> leader(2 * member.cell() + 1).isPresent());

        rollOut(UNUSABLE, othersKeepQuorum);
        assertThat(templates()).containsOnlyOnce(UNUSABLE);
        for (String template : List.of(NEW, "newer")) {
            rollOut(template, othersKeepQuorum);
            assertThat(templates()).containsOnly(template);
        }
    }

    @Test
    void shouldFinishAnUpgradeThatStopsTheGroupInsteadOfCrashing() {
        createPool(2);
        crashing = "a0 b0 c0";
        crashesIn = Phase.REPLAYING;
        stop(0, crashing, null);

        rollOut(NEW, () -> {});

        assertThat(templates()).containsOnly(NEW);
    }

    @Test
    void shouldKeepTheQuorumOfAGroupThatOnlyOneMemberHasStopped() {
        createPool(1);
        stop(0, "b0", null);

        rollOut(NEW, () -> assertThat(leader(0)).isPresent());

        assertThat(templates()).containsExactly(OLD, NEW, OLD);
    }

    @Test
    void shouldNotInterruptARebuild() {
        createPool(1);
        stop(0, "b0 c0", members.getFirst().host());

        rollOut(NEW, () -> {});

        assertThat(templates()).containsOnly(OLD);
    }

    @Test
    void shouldRestartNoHealthyMemberOfACellUntilItsRepairHasFinished() {
        createPool(1);

        damaged = "b0 c0";
        rollOut(NEW, () -> {});
        assertThat(templates()).containsOnly(OLD);

        damaged = "b0";
        rollOut(NEW, () -> {});
        assertThat(templates()).containsExactly(OLD, NEW, OLD);

        damaged = "";
        rollOut(NEW, () -> {});
        assertThat(templates()).containsOnly(NEW);
    }

    private void createPool(int cells) {
        pool = YAML.unmarshal("""
                metadata: {name: default, namespace: shop}
                spec: {cells: %d, zones: [{name: a}, {name: b}, {name: c}]}
                """.formatted(cells), StoragePool.class);
        members = Member.of(pool);
        Stream.of("default-a", "default-b", "default-c")
                .forEach(name -> zones.put(name, new SimulatedZone(name, cells, OLD)));
    }

    private void stop(int group, String where, String source) {
        stopped = where;
        stop = new StoppedGroup(group, 7, "UpdateItem", List.of(), "token", source, null);
    }

    private void rollOut(String template, Runnable invariant) {
        for (int step = 0; step < STEPS && !templates().stream().allMatch(template::equals); step++) {
            reconcile(template);
            members.forEach(member -> phases.put(member, nextPhase(member)));
            invariant.run();
        }
    }

    private void reconcile(String template) {
        members.forEach(member -> phases.put(member, nextPhase(member)));
        Set<String> readyPods = new HashSet<>();
        Map<String, MemberPod> pods = new HashMap<>();
        Map<String, NodeResponse<NodeStatus>> responses = new TreeMap<>();
        phases.forEach((member, phase) -> {
            String pod = zone(member).pod(member.cell());
            if (phase == Phase.RUNNING) {
                readyPods.add(pod);
            }
            pods.put(
                    pod,
                    new MemberPod(
                            template(member),
                            phase == Phase.RUNNING,
                            false,
                            false,
                            phase == Phase.BACKOFF,
                            false,
                            Optional.empty(),
                            null,
                            null,
                            null,
                            List.of()));
            responses.put(
                    member.host(),
                    phase.compareTo(Phase.REPLAYING) < 0
                            ? new NodeResponse.Unreachable<>("down")
                            : new NodeResponse.Ok<>(report(member)));
        });
        Map<String, StatefulSet> existing = new HashMap<>();
        zones.forEach((name, zone) -> existing.put(name, zone.observed(readyPods)));
        ObservedPool observed = new ObservedPool(
                pool,
                existing,
                Map.of(),
                true,
                Optional.empty(),
                responses,
                List.of(),
                pods,
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
        int cells = pool.getSpec().cells;
        MemberStates states = MemberStates.of(
                observed,
                new BootstrapPlan.Formed("id"),
                new CellScalingPlan(cells, Optional.empty(), 0, observed.respondingHosts()),
                GroupOutages.of(observed.statuses()));
        List<StatefulSet> wanted = zones.keySet().stream()
                .map(name -> SimulatedZone.wanted(name, cells, template))
                .toList();
        for (StatefulSet applied : Rollout.of(wanted, existing, true, states).statefulSets()) {
            SimulatedZone zone = zones.get(applied.getMetadata().getName());
            zone.apply(applied);
            if (random.nextBoolean()) {
                zone.step(readyPods);
            }
        }
    }

    private Phase nextPhase(Member member) {
        if (zone(member).isStarting(member.cell())) {
            return random.nextBoolean() ? Phase.STARTING : Phase.REPLAYING;
        }
        if (template(member).equals(OLD) && isAmong(member, crashing)) {
            List<Phase> all = List.of(Phase.values());
            return all.get(random.nextInt(all.indexOf(crashesIn) + 1));
        }
        return template(member).equals(UNUSABLE) ? Phase.BACKOFF : Phase.RUNNING;
    }

    private NodeStatus report(Member member) {
        List<Integer> groups = List.of(NodeStatus.CATALOGUE_GROUP, 2 * member.cell(), 2 * member.cell() + 1);
        boolean isRunning = phases.get(member) == Phase.RUNNING;
        List<StoppedGroup> stops = isRunning && isAmong(member, stopped) ? List.of(stop) : List.of();
        List<NodeStatus.Group> replicas = groups.stream()
                .filter(group -> runs(member, group))
                .map(group -> new NodeStatus.Group(
                        group,
                        leader(group).equals(Optional.of(member)) ? "LEADER" : "FOLLOWER",
                        leader(group).map(Member::host).orElse(null),
                        1,
                        6,
                        6,
                        List.of()))
                .toList();
        boolean ready = groups.stream()
                .allMatch(group -> runs(member, group) && leader(group).isPresent());
        List<Integer> voting =
                groups.stream().filter(group -> votes(member, group)).toList();
        QuorumState quorum = new QuorumState(0, "", voting, List.of(), null, stops);
        IntegrityState.Damage damage =
                new IntegrityState.Damage("file", null, null, "scrub", 0, IntegrityState.Damage.WAITING, null, null);
        IntegrityState integrity =
                new IntegrityState(0, 0, null, null, isAmong(member, damaged) ? List.of(damage) : null, false);
        byte[] body = AdminCodec.write(
                Map.of("formed", true, "ready", ready, "groups", replicas, "quorum", quorum, "integrity", integrity));
        return AdminCodec.readResponse(body, NodeStatus.class);
    }

    private Optional<Member> leader(int group) {
        return members.stream()
                .filter(member -> votes(member, group) && runs(member, group))
                .skip(1)
                .findFirst();
    }

    private boolean runs(Member member, int group) {
        return phases.get(member) == Phase.RUNNING && !(isAmong(member, stopped) && stop.group() == group);
    }

    private static boolean votes(Member member, int group) {
        return member.cell() == Math.max(0, group) / 2;
    }

    private static boolean isAmong(Member member, String names) {
        return names.contains(member.zone() + member.cell());
    }

    private List<String> templates() {
        return members.stream().map(this::template).toList();
    }

    private String template(Member member) {
        return zone(member).template(member.cell());
    }

    private SimulatedZone zone(Member member) {
        return zones.get("default-" + member.zone());
    }
}
