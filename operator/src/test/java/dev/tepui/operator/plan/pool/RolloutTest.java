package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests each rule in the class comments of {@link Rollout} and {@link MemberAvailability}. A mistake in any of them
 * costs every group its quorum.
 */
class RolloutTest {
    private final Map<String, StatefulSet> existing = new TreeMap<>();
    private List<String> zones = List.of("a", "b", "c");
    private int cells = 1;
    private boolean windowOpen = true;
    private boolean formed = true;
    private boolean groupsStay = true;
    /** Members that do not respond. */
    private Set<String> silent = Set.of();
    /** Members that report that they are not ready. */
    private Set<String> unready = Set.of();
    /** Members that cannot run. */
    private Set<String> broken = Set.of();
    /** Members with a template that was rolled back. */
    private Set<String> strays = Set.of();

    private void areSilent(String... pods) {
        silent = Set.of(pods);
    }

    /** The members do not respond, and their pods show why. */
    private void cannotRun(String... pods) {
        silent = Set.of(pods);
        broken = silent;
    }

    private void noMemberResponds() {
        silent = pods();
    }

    private Set<String> pods() {
        return zones.stream()
                .flatMap(zone -> IntStream.range(0, cells).mapToObj(cell -> zone + "-" + cell))
                .collect(Collectors.toSet());
    }

    private static Set<String> without(Set<String> pods, Set<String> others) {
        return pods.stream().filter(pod -> !others.contains(pod)).collect(Collectors.toSet());
    }

    private MemberStates members() {
        Set<String> responding = without(pods(), silent);
        Set<String> ready = without(responding, unready);
        return new MemberStates(responding, ready, ready, down(ready), broken, strays, formed, groupsStay);
    }

    /** The unresponsive members that are not ready in Kubernetes, because other pods account for the ready count. */
    private Set<String> down(Set<String> ready) {
        return silent.stream()
                .filter(pod -> {
                    StatefulSet zone = existing.get(pod.substring(0, 1));
                    long others = ready.stream()
                            .filter(other -> other.startsWith(pod.substring(0, 2)))
                            .count();
                    return zone == null || zone.getStatus().getReadyReplicas() <= others;
                })
                .collect(Collectors.toSet());
    }

    /** Adds a StatefulSet with the desired template and the given number of updated pods. */
    private void has(String zone, int partition, int updated, int ready) {
        existing.put(zone, zone(zone, partition, updated == cells && ready == cells ? "2" : "1", updated, ready));
    }

    private void allHave(int partition, int updated, int ready) {
        zones.forEach(zone -> has(zone, partition, updated, ready));
    }

    private StatefulSet zone(String name, int partition, String current, int updated, int ready) {
        return new StatefulSetBuilder(wanted(name))
                .editMetadata()
                .withGeneration(1L)
                .endMetadata()
                .editSpec()
                .editUpdateStrategy()
                .withNewRollingUpdate()
                .withPartition(partition)
                .endRollingUpdate()
                .endUpdateStrategy()
                .endSpec()
                .withNewStatus()
                .withObservedGeneration(1L)
                .withReplicas(cells)
                .withReadyReplicas(ready)
                .withUpdatedReplicas(updated)
                .withCurrentRevision(current)
                .withUpdateRevision("2")
                .endStatus()
                .build();
    }

    /** Gives a StatefulSet an outdated template. */
    private static StatefulSet old(StatefulSet zone) {
        zone.getMetadata().setAnnotations(Map.of(Annotations.TEMPLATE_FINGERPRINT, "old"));
        return zone;
    }

    private StatefulSet wanted(String name) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withName(name)
                .addToAnnotations(Annotations.TEMPLATE_FINGERPRINT, "new")
                .endMetadata()
                .withNewSpec()
                .withReplicas(cells)
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .endUpdateStrategy()
                .endSpec()
                .build();
    }

    private Rollout rollout() {
        List<StatefulSet> wanted = zones.stream().map(this::wanted).toList();
        return Rollout.of(wanted, existing, windowOpen, members());
    }

    /** The partitions of the zones, in their order. */
    private List<Integer> partitions() {
        return rollout().statefulSets().stream()
                .map(set -> set.getSpec().getUpdateStrategy().getRollingUpdate().getPartition())
                .toList();
    }

    @Test
    void shouldCreateAllZonesAtOnceAndHoldThem() {
        noMemberResponds();
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).isEmpty();
    }

    @Test
    void shouldHoldPodsThatAreUpToDate() {
        allHave(0, 1, 1);
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).isEmpty();
    }

    @Test
    void shouldGiveANewTemplateToAllZonesAndHoldTheirPods() {
        zones.forEach(zone -> existing.put(zone, old(zone(zone, 0, "2", 1, 1))));
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).containsExactly("a", "b", "c");
    }

    @Test
    void shouldReleaseOnePodAtATime() {
        allHave(1, 0, 1);
        assertThat(partitions()).containsExactly(0, 1, 1);
        assertThat(rollout().later()).containsExactly("b", "c");

        has("a", 0, 0, 1);
        assertThat(partitions()).as("its pod has not gone yet").containsExactly(0, 1, 1);
        has("a", 0, 0, 0);
        assertThat(partitions()).as("it is deleted").containsExactly(0, 1, 1);
        has("a", 0, 1, 0);
        assertThat(partitions()).as("it starts").containsExactly(0, 1, 1);
        has("a", 0, 1, 1);
        assertThat(partitions()).as("it is ready").containsExactly(1, 0, 1);
        assertThat(rollout().later()).containsExactly("c");
    }

    @Test
    void shouldCheckAllOtherMembersBeforeTheNextCellOfAZone() {
        cells = 2;
        allHave(2, 0, 2);
        assertThat(partitions()).containsExactly(1, 2, 2);

        has("a", 1, 1, 2);
        areSilent("b-0");
        assertThat(partitions()).as("a-1 is ready, b-0 is lost").containsExactly(1, 2, 2);
        assertThat(rollout().later()).containsExactly("a", "b", "c");
        areSilent();
        assertThat(partitions()).containsExactly(0, 2, 2);
    }

    @Test
    void shouldWaitUntilTheControllerHasSeenTheChange() {
        allHave(1, 0, 1);
        existing.get("b").getMetadata().setGeneration(2L);
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).containsExactly("a", "b", "c");
    }

    @Test
    void shouldRepairAPoolThatNeverCameUp() {
        allHave(1, 0, 0);
        noMemberResponds();
        formed = false;
        windowOpen = false;
        assertThat(partitions()).containsExactly(0, 1, 1);
        has("a", 0, 1, 0);
        assertThat(partitions()).containsExactly(0, 0, 1);
    }

    @Test
    void shouldWaitForTheMaintenanceWindow() {
        allHave(1, 0, 1);
        windowOpen = false;
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).containsExactly("a", "b", "c");
    }

    /** Quorum may depend on a zone that misses a probe while another zone restarts. */
    @Test
    void shouldNotRestartAZoneThatIsNotReadyWhileAnotherRestarts() {
        has("a", 0, 1, 0);
        has("b", 1, 0, 0);
        has("c", 1, 0, 1);
        assertThat(partitions()).containsExactly(0, 1, 1);
    }

    @Test
    void shouldNotRestartRespondingMembersWhenNoneIsReady() {
        allHave(1, 0, 0);
        areSilent("b-0", "c-0");
        unready = Set.of("a-0");
        formed = false;
        assertThat(partitions()).containsExactly(1, 0, 1);
        formed = true;
        assertThat(partitions()).as("a-0 runs with the old template").containsExactly(1, 1, 1);
        cannotRun("b-0", "c-0");
        assertThat(partitions()).containsExactly(1, 0, 1);
    }

    /** A nonexistent image has stopped a-0. Then c-0 stalls, or its node loses power. */
    @Test
    void shouldNotGiveAFailedTemplateToAnUnreachableMember() {
        has("a", 0, 1, 0);
        has("b", 1, 0, 1);
        has("c", 1, 0, 0);
        cannotRun("a-0");
        areSilent("a-0", "c-0");
        unready = Set.of("b-0");
        assertThat(partitions()).containsExactly(0, 1, 1);
        assertThat(rollout().later()).containsExactly("b", "c");

        has("b", 1, 0, 0);
        assertThat(partitions()).as("b-0 is not ready for Kubernetes either").containsExactly(0, 1, 1);
        areSilent("a-0", "b-0", "c-0");
        assertThat(partitions()).as("b-0 is silent, too").containsExactly(0, 1, 1);
        zones = List.of("a", "b", "c", "d", "e");
        has("b", 1, 0, 1);
        has("d", 1, 0, 1);
        has("e", 1, 0, 1);
        unready = Set.of();
        areSilent("a-0", "c-0");
        assertThat(partitions()).as("the pool does without c-0").containsExactly(0, 1, 1, 1, 1);
    }

    /** The first member runs with the template, but cannot become ready alone. */
    @Test
    void shouldGiveAVerifiedTemplateToUnreachableMembers() {
        allHave(1, 0, 0);
        has("a", 0, 1, 0);
        noMemberResponds();
        assertThat(partitions()).containsExactly(0, 1, 1);
        areSilent("b-0", "c-0");
        unready = Set.of("a-0");
        assertThat(partitions()).containsExactly(0, 0, 1);

        has("b", 0, 1, 0);
        areSilent("c-0");
        unready = Set.of("a-0", "b-0");
        assertThat(partitions()).as("two could be ready without c-0").containsExactly(0, 0, 1);
    }

    @Test
    void shouldBeginWithMembersThatCannotRun() {
        allHave(1, 0, 0);
        noMemberResponds();
        broken = Set.of("b-0");
        assertThat(partitions()).containsExactly(1, 0, 1);
    }

    /** Its StatefulSet does not count it as updated. */
    @Test
    void shouldChangeNothingWhileAMemberIsDrained() {
        existing.put("a", zone("a", 1, "2", 0, 1));
        has("b", 1, 1, 1);
        has("c", 1, 1, 1);
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).isEmpty();
    }

    /** The pods of a failed node count as ready until Kubernetes detects the failure, as does a pod being evicted. */
    @Test
    void shouldNotRestartAZoneUntilTheOtherZonesReportReady() {
        has("a", 0, 1, 1);
        has("b", 1, 0, 1);
        has("c", 0, 1, 1);
        areSilent("c-0");
        assertThat(partitions()).containsExactly(1, 1, 1);
        assertThat(rollout().later()).containsExactly("b");
    }

    @Test
    void shouldRestartAMemberThatIsNotReadyItself() {
        has("a", 0, 1, 1);
        has("b", 1, 0, 0);
        has("c", 0, 1, 1);
        areSilent("b-0");
        assertThat(partitions()).containsExactly(1, 0, 1);
    }

    /** If the operator cannot reach any member, a change of the pods must still be able to fix that. */
    @Test
    void shouldRelyOnTheStatefulSetsWhenNoMemberResponds() {
        allHave(1, 0, 1);
        noMemberResponds();
        assertThat(partitions()).containsExactly(0, 1, 1);
    }

    /** The highest pod has the bad template and does not start. The lower pods never left the desired template. */
    @Test
    void shouldRollBackPodsThatAlreadyHaveARevertedTemplate() {
        cells = 2;
        existing.put("a", zone("a", 2, "2", 1, 1));
        has("b", 2, 2, 2);
        has("c", 2, 2, 2);
        areSilent("a-1");
        strays = Set.of("a-1");
        windowOpen = false;
        assertThat(partitions()).containsExactly(1, 2, 2);

        areSilent("a-1", "c-0");
        assertThat(partitions()).as("c-0 is of another cell").containsExactly(1, 2, 2);
        areSilent("a-1", "c-1");
        assertThat(partitions()).containsExactly(2, 2, 2);
    }

    @Test
    void shouldRepairBrokenMembersOfTwoZonesWhileThreeServe() {
        zones = List.of("a", "b", "c", "d", "e");
        allHave(1, 0, 1);
        has("a", 1, 0, 0);
        has("b", 1, 0, 0);
        cannotRun("a-0", "b-0");
        assertThat(partitions()).containsExactly(0, 1, 1, 1, 1);

        has("a", 0, 1, 0);
        assertThat(partitions())
                .as("a-0 does not come up, and b-0 costs nothing")
                .containsExactly(0, 0, 1, 1, 1);
        has("b", 0, 1, 0);
        assertThat(partitions()).as("who serves waits for both").containsExactly(0, 0, 1, 1, 1);
    }

    /** The pods are ready in Kubernetes, so the operator's own network may be at fault. */
    @Test
    void shouldNotRestartMembersThatOnlyTheOperatorDoesNotReach() {
        zones = List.of("a", "b", "c", "d", "e");
        allHave(1, 0, 1);
        areSilent("a-0", "b-0");
        assertThat(partitions()).containsExactly(1, 1, 1, 1, 1);
    }

    /** Pods are updated from the highest ordinal down, so a serving pod may come before a broken one. */
    @Test
    void shouldRepairBrokenMembersOfTwoCells() {
        cells = 2;
        allHave(2, 0, 2);
        has("a", 2, 0, 1);
        has("b", 2, 0, 1);
        cannotRun("a-0", "b-1");
        assertThat(partitions()).as("a-1 is needed").containsExactly(2, 1, 2);

        has("b", 1, 1, 2);
        cannotRun("a-0");
        assertThat(partitions()).as("it is not any more").containsExactly(1, 1, 2);
        has("a", 1, 1, 1);
        assertThat(partitions()).containsExactly(0, 1, 2);
    }

    @Test
    void shouldRepairACellWithNoReadyMemberWhileAnotherServes() {
        cells = 2;
        allHave(2, 0, 1);
        areSilent("a-1", "b-1", "c-1");
        windowOpen = false;
        assertThat(partitions()).containsExactly(1, 2, 2);
    }

    /** During a move, a group may have two voters in one zone, and none in the cell that the placement names. */
    @Test
    void shouldWaitForEveryOtherMemberWhileGroupsMove() {
        cells = 2;
        allHave(2, 0, 2);
        has("a", 2, 0, 1);
        has("b", 2, 0, 1);
        areSilent("a-0", "b-1");
        groupsStay = false;
        assertThat(partitions()).containsExactly(2, 2, 2);
    }

    @Test
    void shouldResumeFromHibernationWithTheDesiredTemplate() {
        cells = 0;
        zones.forEach(zone -> existing.put(zone, old(zone(zone, 0, "1", 0, 0))));
        cells = 1;
        assertThat(partitions()).containsExactly(0, 0, 0);
        assertThat(rollout().later()).isEmpty();
    }

    @Test
    void shouldNotTreatPodsOfNewCellsAsOutdatedOrWaiting() {
        allHave(1, 1, 1);
        cells = 2;
        assertThat(partitions()).containsExactly(2, 2, 2);
        existing.values().forEach(set -> set.getSpec().setReplicas(2));
        assertThat(partitions()).containsExactly(2, 2, 2);
        assertThat(rollout().later()).isEmpty();
    }
}
