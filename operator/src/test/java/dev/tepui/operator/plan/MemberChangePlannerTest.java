package dev.tepui.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolVersionStatus;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberChangePlannerTest {
    private final ChangingPool model = new ChangingPool("abc", 2);

    private static void assertSettledIn(ChangingPool model, String zones) {
        assertThat(model.settle()).isEmpty();
        assertThat(Member.zonesIn(model.members)).containsExactly(zones.split(""));
        assertThat(model.members).isEqualTo(Member.list(Member.of(model.pool)));
        assertThat(model.statefulSets).hasSize(zones.length());
        assertThat(model.claims).doesNotContainKey("data-default-stand-in-100");
    }

    private static void assertVolumes(ChangingPool model, String storageClass, String size) {
        Stream<PersistentVolumeClaim> templates =
                model.statefulSets.values().stream().flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream());
        assertThat(Stream.concat(templates, model.claims.values().stream()))
                .map(claim -> claim.getSpec().getStorageClassName())
                .containsOnly(storageClass);
        assertThat(model.claims.values()).map(VolumeSizePlan::requested).containsOnly(new Quantity(size));
    }

    @Test
    void shouldAddAndExchangeZones() {
        ChangingPool small = new ChangingPool("a", 2);
        for (String zones : List.of("abc", "abx", "bax", "abxyz")) {
            small.setZones(zones);
            assertSettledIn(small, zones);
        }
        assertThat(small.claims).as("the retained volumes").containsKeys("data-default-c-0", "data-default-c-1");
    }

    @Test
    void shouldRemoveZonesOnlyAfterTheConfirmationOfThatNumber() {
        model.setZones("b");
        model.annotate(Annotations.CONFIRM_COPIES, "3");
        assertThat(model.settle()).contains("from 3 to 1", "tepui.dev/confirm-copies=1");
        assertThat(model.statefulSets).hasSize(3);

        model.annotate(Annotations.CONFIRM_COPIES, "1");
        assertSettledIn(model, "b");
    }

    @Test
    void shouldReplaceAMemberOnceForEachEntry() {
        for (String entry : List.of("default-b-1", "default-b-1", "default-b-1@again")) {
            model.annotate(Annotations.REPLACE_MEMBERS, entry);
            assertSettledIn(model, "abc");
            assertThat(model.pool.getStatus().getMembership().requests())
                    .singleElement()
                    .matches(PoolMembership.Request::finished);
        }
        assertThat(model.discarded).containsExactly("default-b-1", "default-b-1");
        assertThat(model.fewestCopies).isEqualTo(3);
    }

    @Test
    void shouldReportAnEntryThatIsNoMember() {
        model.annotate(Annotations.REPLACE_MEMBERS, "default-x-0");

        assertThat(model.settle()).contains("not members of this pool: default-x-0");
    }

    @Test
    void shouldChangeTheClassAndTheSizeWithAllCopies() {
        model.setStorage("fast", "5Gi");

        assertSettledIn(model, "abc");
        assertVolumes(model, "fast", "5Gi");
        assertThat(model.discarded).hasSize(6);
        assertThat(model.fewestCopies).isEqualTo(3);
    }

    @Test
    void shouldKeepTheSizeIfTheDataDoesNotFit() {
        model.usedBytes = 7L << 29;
        model.setStorage("fast", "5Gi");

        assertThat(model.settle()).contains("cannot shrink to 5Gi", "to 10Gi again");
        assertVolumes(model, "fast", "10Gi");
    }

    @Test
    void shouldKeepVolumesThatDifferedBeforeTheUpgrade() {
        model.pool.getStatus().setMembership(null);
        model.setStorage("slow", "5Gi");
        model.claims.get("data-default-a-0").getSpec().setStorageClassName("restored");

        assertSettledIn(model, "abc");
        assertThat(model.discarded).isEmpty();
    }

    @Test
    void shouldReplaceTheMembersOfADrainedNodeOnlyOnRequest() {
        model.stranded.addAll(List.of("default-c-0", "default-c-1"));
        assertSettledIn(model, "abc");
        model.annotate(Annotations.REPLACE_MEMBERS, "default-a-0");
        assertThat(model.settle()).contains("Waiting for default-c-0", "to be ready");
        assertThat(model.discarded).isEmpty();

        model.annotate(Annotations.REPLACE_MEMBERS, "default-a-0, default-c-0,default-c-1");

        assertSettledIn(model, "abc");
        assertThat(model.discarded).containsExactly("default-c-0", "default-c-1", "default-a-0");
        assertThat(model.fewestCopies).isEqualTo(3);
    }

    @Test
    void shouldReplaceAnUnavailableMemberBeforeItsZoneBecomesTheOnlyOne() {
        model.stranded.add("default-b-0");
        model.annotate(Annotations.REPLACE_MEMBERS, "default-b-0");
        model.annotate(Annotations.CONFIRM_COPIES, "1");
        model.setZones("b");

        model.reconcile();

        assertThat(model.pool.getStatus().getMembership().replacing()).isEqualTo("default-b-0");
        assertSettledIn(model, "b");
    }

    @Test
    void shouldReplaceWithoutAStandInOnlyAfterTheConfirmation() {
        model.stranded.add("default-stand-in-100");
        model.setStorage("fast", "10Gi");
        assertThat(model.settle()).contains("no room", "tepui.dev/confirm-copies=2");
        assertThat(model.discarded).isEmpty();

        model.annotate(Annotations.CONFIRM_COPIES, "2");

        assertSettledIn(model, "abc");
        assertVolumes(model, "fast", "10Gi");
        assertThat(model.fewestCopies).isEqualTo(2);
    }

    @Test
    void shouldWaitForTheUpgradeOfAllMembers() {
        model.pool.getStatus().setVersion(new PoolVersionStatus(13, null));
        model.setZones("abx");

        assertThat(model.settle()).contains("upgraded");
        assertThat(model.statefulSets).hasSize(3);
    }

    @Test
    void shouldRevertAChangeAfterAnyStep() {
        for (int rounds = 1; rounds < 24; rounds++) {
            ChangingPool zones = new ChangingPool("a", 1);
            ChangingPool volumes = new ChangingPool("a", 1);
            zones.setZones("x");
            volumes.setStorage("fast", "5Gi");
            for (int round = 0; round < rounds; round++) {
                zones.reconcile();
                volumes.reconcile();
            }

            zones.setZones("a");
            volumes.setStorage("slow", "10Gi");

            assertSettledIn(zones, "a");
            assertSettledIn(volumes, "a");
            assertVolumes(volumes, "slow", "10Gi");
            assertThat(volumes.fewestCopies).isPositive();
        }
    }

    @Test
    void shouldFinishAChangeWhoseStatusWasLost() {
        model.annotate(Annotations.REPLACE_MEMBERS, "default-b-1");
        loseStatusDuringTheMove();
        assertSettledIn(model, "abc");
        assertThat(model.discarded).containsExactly("default-b-1");

        model.setZones("abx");
        loseStatusDuringTheMove();
        assertSettledIn(model, "abx");
    }

    private void loseStatusDuringTheMove() {
        String before = model.members;
        IntStream.range(0, 3).forEach(round -> model.reconcile());
        assertThat(model.members).isNotEqualTo(before);
        model.pool.getStatus().setMembership(null);
    }
}
