package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.MaintenanceWindow;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The upgrade from a release before the previous one. Unless a test lifts them, {@link ModelChecks} protect quorum. */
class JointRestartTest {
    private static final String DEFAULT_IMAGE = "image";
    private static final String RESTARTING = "RestartingTogether";

    private ModelCluster cluster = new ModelCluster(1);

    @ParameterizedTest
    @CsvSource({"abc, 1, 14", "abc, 3, 8", "abc, 2, 1", "a, 1, 12"})
    void shouldRestartAllMembersTogetherAndKeepTheirVolumes(String zones, int cells, int version) {
        cluster.start(zones, cells, null);
        runAs(DEFAULT_IMAGE, version);
        Set<String> volumes = cluster.members.volumesWithReplicas();

        upgrade();
        cluster.runUntil("a member stops", () -> remaining(DEFAULT_IMAGE) < zones.length() * cells);
        cluster.run(ModelOperator.LAG_MAX_TICKS + 4);

        assertThat(remaining(DEFAULT_IMAGE)).isZero();
        cluster.converge();
        assertThat(cluster.operator.events).containsOnlyOnce(RESTARTING);
        assertThat(cluster.pool.getStatus().version.current()).isEqualTo(ModelMembers.NEWEST_VERSION);
        assertThat(cluster.members.volumesWithReplicas()).isEqualTo(volumes);
    }

    @Test
    void shouldFinishIfTheOperatorRestartsAfterAnyStep() {
        for (int ticks = 0; ticks < 8; ticks++) {
            cluster = new ModelCluster(ticks).start("abc", 2, null);
            runAs(DEFAULT_IMAGE, 14);
            upgrade();
            cluster.run(ticks);

            cluster.operator.isRunning = false;
            cluster.run(10);
            cluster.operator.isRunning = true;
            cluster.operator.restart();
            cluster.converge();

            assertThat(remaining(DEFAULT_IMAGE)).isZero();
        }
    }

    /** The new member can never become ready beside the others. */
    @Test
    void shouldFinishARollingUpgradeThatHasReplacedOneMember() {
        cluster.start("abc", 1, null).edit("image", spec -> spec.image = "new");
        cluster.runUntil("a member stops", () -> remaining(DEFAULT_IMAGE) < 3);
        runAs(DEFAULT_IMAGE, 14);
        cluster.checks.isInAccident = true;

        cluster.converge();

        assertThat(remaining(DEFAULT_IMAGE)).isZero();
        assertThat(cluster.operator.events).contains(RESTARTING);
    }

    @Test
    void shouldRestartOutdatedMembersThatHaveStoppedResponding() {
        cluster.start("abc", 2, null);
        runAs(DEFAULT_IMAGE, 14);
        upgrade();
        cluster.tick();

        cluster.workloads
                .pods
                .values()
                .forEach(pod -> pod.startsAt = cluster.now().plus(Duration.ofDays(1)));
        cluster.converge();

        assertThat(remaining(DEFAULT_IMAGE)).isZero();
    }

    @Test
    void shouldWaitForTheMaintenanceWindow() {
        cluster.start("abc", 1, null);
        runAs(DEFAULT_IMAGE, 14);
        MaintenanceWindow window =
                Serialization.unmarshal("start: '02:00'\ndurationMinutes: 60\ntimeZone: UTC", MaintenanceWindow.class);
        cluster.edit("window", spec -> spec.maintenanceWindows = List.of(window));
        upgrade();

        cluster.run(20);
        assertThat(remaining(DEFAULT_IMAGE)).isEqualTo(3);
        assertThat(cluster.activity()).contains("UnsupportedRelease", "maintenance window, at 2027-01-04T02:00:00Z");

        cluster.pass(Duration.ofHours(2));
        cluster.converge();
        assertThat(remaining(DEFAULT_IMAGE)).isZero();
    }

    @Test
    void shouldOnlyReportAPoolThatPinsAnUnsupportedImage() {
        cluster.start("abc", 2, null).edit("image", spec -> spec.image = "old");
        cluster.runUntil("all members have the image", () -> remaining("old") == 6);
        cluster.converge();
        runAs("old", 14);
        Set<ModelPod> pods = Set.copyOf(cluster.workloads.pods.values());
        Set<String> claims = Set.copyOf(cluster.volumes.claims.keySet());

        cluster.annotate(Annotations.REPLACE_MEMBERS, "default-a-0");
        cluster.edit("template and cells", spec -> {
            spec.imagePullPolicy = "Always";
            spec.storage = new PoolStorage(null, null, PoolStorage.DELETE, null, null);
            spec.cells = 1;
        });
        cluster.run(40);

        assertThat(cluster.activity()).contains("UnsupportedRelease", "does not support", "Set spec.image");
        assertThat(cluster.workloads.pods.values()).hasSameElementsAs(pods).allMatch(pod -> pod.deletedAt == null);
        assertThat(cluster.volumes.claims.keySet()).isEqualTo(claims);
        assertThat(cluster.members.groups).hasSize(2);
        assertThat(cluster.operator.events).doesNotContain(RESTARTING);

        upgrade();
        cluster.converge();
        assertThat(remaining("old")).isZero();
    }

    @Test
    void shouldOnlyReportAPoolWhoseDefaultImageIsUnsupported() {
        cluster.start("abc", 1, null);
        runAs(DEFAULT_IMAGE, 14);

        cluster.run(20);

        assertThat(cluster.activity()).startsWith("UnsupportedRelease");
        assertThat(cluster.operator.events).doesNotContain(RESTARTING);
    }

    @Test
    void shouldRollAPoolOfThePreviousRelease() {
        cluster.start("abc", 2, null);
        runAs(DEFAULT_IMAGE, 15);

        cluster.edit("image", spec -> spec.image = "new");

        assertOrdinaryRollout();
        assertThat(remaining(DEFAULT_IMAGE)).isZero();
    }

    @Test
    void shouldRollANewPoolThatHasNotRaisedItsVersion() {
        cluster.start("abc", 1, null);
        cluster.members.poolVersion = 1;
        cluster.members.mayRaiseVersion = false;

        cluster.edit("image", spec -> spec.image = "new");

        assertOrdinaryRollout();
    }

    @Test
    void shouldTakeNoUnreachableMemberForAnUnsupportedOne() {
        cluster.start("abc", 1, null).loseZone("c");
        cluster.members.poolVersion = 1;
        cluster.members.mayRaiseVersion = false;

        cluster.edit("image", spec -> spec.image = "new");

        assertOrdinaryRollout();
    }

    @Test
    void shouldNotRestartASupportedPoolForOneUnsupportedMember() {
        cluster.members.releases.put("old", 14);
        cluster.start("abc", 1, null).edit("image", spec -> spec.image = "old");
        cluster.runUntil("a member has the image", () -> remaining("old") == 1);

        cluster.edit("image", spec -> spec.image = "new");

        assertOrdinaryRollout();
    }

    private void assertOrdinaryRollout() {
        cluster.run(150);
        assertThat(cluster.operator.events).doesNotContain(RESTARTING, "UnsupportedRelease");
    }

    private void runAs(String image, int version) {
        cluster.members.releases.put(image, version);
        cluster.members.poolVersion = version;
    }

    private void upgrade() {
        cluster.checks.isInAccident = true;
        cluster.edit("image", spec -> spec.image = "new");
    }

    /** The number of pods with an image that are not terminating. */
    private long remaining(String image) {
        return cluster.workloads.pods.values().stream()
                .filter(pod -> pod.image.equals(image) && pod.deletedAt == null)
                .count();
    }
}
