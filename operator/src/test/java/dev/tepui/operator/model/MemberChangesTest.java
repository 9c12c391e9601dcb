package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberChangesTest {
    private final ModelCluster cluster = new ModelCluster(1);

    private PoolMembership membership() {
        return cluster.pool.getStatus().membership;
    }

    private void assertVolumes(String className) {
        cluster.converge();
        assertThat(cluster.classes()).containsExactly(className);
        assertThat(cluster.volumes.claims).doesNotContainKey("data-" + ModelCluster.STAND_IN);
    }

    @Test
    void shouldAddAndExchangeZones() {
        cluster.start("a", 2, null);

        for (String zones : List.of("abc", "abx", "bax", "abxyz")) {
            cluster.setZones(zones);
            cluster.converge();
        }

        assertThat(cluster.volumes.claims.get("data-default-c-1").getMetadata().getLabels())
                .as("a retained volume")
                .containsEntry(VolumeLabels.STATE, "Superseded");
    }

    @Test
    void shouldRemoveZonesOnlyAfterTheConfirmationOfThatNumber() {
        cluster.start("abc", 1, null).setZones("b");
        cluster.annotate(Annotations.CONFIRM_COPIES, "3");
        cluster.run(20);
        assertThat(cluster.activity()).contains("ChangeBlocked", "from 3 to 1", "tepui.dev/confirm-copies=1");

        cluster.annotate(Annotations.CONFIRM_COPIES, "1");
        cluster.converge();
    }

    @Test
    void shouldReplaceAMemberOnceForEachEntry() {
        cluster.start("abc", 2, null);

        for (String entry : List.of("default-b-1", "default-b-1", "default-b-1@again")) {
            cluster.annotate(Annotations.REPLACE_MEMBERS, entry);
            cluster.converge();
            assertThat(membership().requests()).singleElement().matches(PoolMembership.Request::finished);
        }

        assertThat(cluster.checks.discarded).containsExactly("default-b-1", "default-b-1");
        assertThat(cluster.checks.fewestCopies).isEqualTo(3);
        assertThat(cluster.volumes.volumes.values())
                .filteredOn(volume -> "default-b-1".equals(VolumeLabels.get(volume, VolumeLabels.MEMBER)))
                .map(volume -> VolumeLabels.generation(volume) + " " + VolumeLabels.get(volume, VolumeLabels.STATE))
                .containsExactlyInAnyOrder("1 Superseded", "2 Superseded", "3 InUse");
    }

    @Test
    void shouldReportThePhasesAndEventsOfAReplacement() {
        cluster.start("abc", 1, null).annotate(Annotations.REPLACE_MEMBERS, "default-c-0");
        Set<Phase> phases = new LinkedHashSet<>();

        do {
            cluster.tick();
        } while (phases.add(membership().phase()) || membership().phase() != null);

        assertThat(phases)
                .containsExactly(
                        Phase.Starting, Phase.Moving, Phase.ReplacingVolume, Phase.Returning, Phase.Finishing, null);
        assertThat(cluster.differenceFromSpec(true)).isEmpty();
        assertThat(cluster.operator.events)
                .filteredOn(reason -> reason.startsWith("Change"))
                .containsExactly("ChangeStarted", "ChangeFinished");
    }

    @Test
    void shouldReportAnEntryThatIsNoMember() {
        cluster.start("a", 1, null).annotate(Annotations.REPLACE_MEMBERS, "default-x-0");

        cluster.runUntilReported("not members of this pool: default-x-0");
    }

    @Test
    void shouldChangeTheClassAndTheSizeWithAllCopies() {
        cluster.start("abc", 2, null).setStorage("fast", "5Gi");

        assertVolumes("fast");

        assertThat(cluster.checks.discarded).hasSize(6);
        assertThat(cluster.checks.fewestCopies).isEqualTo(3);
    }

    @Test
    void shouldNotReportTheExpansionOfVolumesThatAreReplaced() {
        cluster.volumes.expands = false;
        cluster.start("abc", 1, null).setStorage("fast", "20Gi");

        assertVolumes("fast");

        assertThat(cluster.operator.events).doesNotContain("ExpansionRefused");
    }

    @Test
    void shouldKeepTheSizeIfTheDataDoesNotFit() {
        cluster.members.usedBytes = 9L << 29;
        cluster.start("abc", 1, null).setStorage("fast", "5Gi");

        cluster.runUntilReported("cannot shrink to 5Gi");

        assertThat(cluster.classes()).containsExactly("fast");
        assertThat(cluster.volumes.claims.values()).map(ModelVolumes::size).containsOnly(new Quantity("10Gi"));
    }

    @Test
    void shouldShrinkVolumesBesideOtherData() {
        cluster.members.otherBytes = 100L << 30;
        cluster.start("abc", 1, null).setStorage(null, "5Gi");

        cluster.converge();
    }

    private void failExpansion() {
        cluster.volumes.limitExpansions("1000Gi");
        cluster.start("abc", 1, null).setStorage(null, "5000Gi");
        cluster.runUntilReported("being expanded to 5000Gi");
        cluster.run(5);
    }

    @ParameterizedTest
    @CsvSource({"50Gi, 1", "11Gi, 9", "10Gi, 1", "10Gi, 9"})
    void shouldReplaceNoVolumeAfterAFailedExpansion(String corrected, long usedGib) {
        cluster.members.usedBytes = usedGib << 30;
        failExpansion();

        cluster.setStorage(null, corrected);
        cluster.converge();
        cluster.run(10);

        assertThat(cluster.activity()).isEmpty();
        assertThat(cluster.checks.discarded).isEmpty();
    }

    @Test
    void shouldReportThatAnOlderKubernetesKeepsTheRequestOfAFailedExpansion() {
        cluster.volumes.lowersRequests = false;
        failExpansion();

        cluster.setStorage(null, "50Gi");
        cluster.runUntilReported("ExpansionRefused");
        assertThat(cluster.checks.discarded).isEmpty();

        cluster.annotate(Annotations.REPLACE_MEMBERS, "default-a-0,default-b-0,default-c-0");
        cluster.converge();
    }

    @Test
    void shouldReplaceVolumesWhoseRevertedExpansionSucceedsLater() {
        failExpansion();
        cluster.setStorage(null, "10Gi");
        cluster.converge();

        cluster.volumes.limitExpansions(null);
        cluster.converge();

        assertThat(cluster.checks.discarded).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 node(s) had untolerated taint {dedicated: storage}",
                "1 node(s) had untolerated taint {example.com/volumes: }",
                "1 Insufficient ephemeral-storage"
            })
    void shouldNotTakeAMissingNodeForAMissingVolume(String shortage) {
        cluster.workloads.shortage = shortage;
        cluster.workloads.withoutRoom.add(ModelCluster.STAND_IN);
        cluster.start("abc", 1, null).annotate(Annotations.REPLACE_MEMBERS, "default-a-0");

        cluster.runUntilReported("no room for it");

        assertThat(cluster.activity()).doesNotContain("Pending PVCs");
    }

    @Test
    void shouldKeepVolumesThatDifferedBeforeTheUpgrade() {
        cluster.start("abc", 1, "fast").pool.getStatus().membership = null;
        cluster.volumes
                .claims
                .values()
                .forEach(claim -> claim.getMetadata().getAnnotations().clear());
        cluster.volumes.claims.get("data-default-a-0").getSpec().setStorageClassName(ModelVolumes.DEFAULT_CLASS);
        cluster.setStorage("fast", "5Gi");

        cluster.operator.reconcile();
        cluster.operator.reconcile();

        assertThat(membership().phase()).isNull();
    }

    @Test
    void shouldReplaceTheMembersOfADeadNodeFirst() {
        cluster.start("abc", 2, null).loseZone("c");
        cluster.annotate(Annotations.REPLACE_MEMBERS, "default-a-0");
        cluster.run(20);
        assertThat(cluster.activity()).contains("Waiting for default-c-0", "to be ready");

        cluster.annotate(Annotations.REPLACE_MEMBERS, "default-a-0, default-c-0,default-c-1");
        cluster.run(2);
        assertThat(membership().replacing()).isEqualTo("default-c-0");
        cluster.workloads.deadZones.clear();
        cluster.converge();

        assertThat(cluster.checks.discarded).containsExactlyInAnyOrder("default-c-0", "default-c-1", "default-a-0");
    }

    @Test
    void shouldReplaceAnUnavailableMemberBeforeItsZoneBecomesTheOnlyOne() {
        cluster.start("abc", 1, null).loseZone("b");
        cluster.annotate(Annotations.REPLACE_MEMBERS, "default-b-0");
        cluster.annotate(Annotations.CONFIRM_COPIES, "1");
        cluster.setZones("b");

        cluster.tick();

        assertThat(membership().replacing()).isEqualTo("default-b-0");
    }

    @Test
    void shouldTryAStandInFirstIfItCannotReadTheClass() {
        cluster.mayReadClasses = false;
        cluster.workloads.withoutRoom.add(ModelCluster.STAND_IN);
        cluster.start("abc", 1, null).annotate(Annotations.CONFIRM_COPIES, "2");

        cluster.setStorage("fast", "10Gi");

        cluster.runUntilReported(ModelCluster.STAND_IN);
        assertVolumes("fast");
    }

    @Test
    void shouldReplaceWithoutAStandInOnlyAfterTheConfirmation() {
        cluster.workloads.withoutRoom.add(ModelCluster.STAND_IN);
        cluster.start("abc", 1, null).setStorage("fast", "10Gi");
        cluster.runUntilReported("no room for it, and you accept 2 copies");
        assertThat(cluster.checks.discarded).isEmpty();
        assertThat(cluster.operator.budget.getSpec())
                .as("a pending stand-in must not block evictions")
                .satisfies(budget -> {
                    assertThat(budget.getMinAvailable().getIntVal()).isEqualTo(2);
                    assertThat(budget.getSelector()
                                    .getMatchExpressions()
                                    .getFirst()
                                    .getValues())
                            .containsExactly(ModelCluster.STAND_IN);
                });

        cluster.annotate(Annotations.CONFIRM_COPIES, "2");
        cluster.tick();
        cluster.runUntil("the change has ended", cluster::looksSettled);

        assertThat(cluster.differenceFromSpec(true)).isEmpty();
        assertThat(cluster.checks.fewestCopies).isEqualTo(2);
    }

    @Test
    void shouldRevertTheChangeOfASingleMemberAfterAnyStep() {
        for (int ticks = 1; ticks < 40; ticks += 2) {
            ModelCluster single = new ModelCluster(ticks).start("a", 1, ModelVolumes.DEFAULT_CLASS);
            single.setStorage("fast", "5Gi");
            single.run(ticks);

            single.setStorage(ModelVolumes.DEFAULT_CLASS, "10Gi");
            single.converge();

            assertThat(single.checks.fewestCopies).isPositive();
        }
    }

    @Test
    void shouldFinishAChangeOfWhichTheStatusHasNoRecord() {
        cluster.start("abc", 1, null).setZones("abx");
        cluster.runUntilReported("Moving the replicas");

        cluster.pool.getStatus().membership = null;
        cluster.setZones("abc");

        cluster.converge();
    }
}
