package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.operator.naming.Annotations;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Mistakes and disasters that a pool must survive. {@link ModelChecks} applies throughout. */
class PoolMistakesTest {
    private final ModelCluster cluster = new ModelCluster(1);

    @Test
    void shouldRecreateEachStatefulSetOnceForAnEditOfTheClassName() {
        cluster.start("abc", 1, null);
        Set<ModelPod> pods = Set.copyOf(cluster.workloads.pods.values());

        for (int edit = 1; edit <= 6; edit++) {
            cluster.setStorage(edit % 2 == 1 ? ModelVolumes.DEFAULT_CLASS : null, "10Gi");
            cluster.converge();
            assertThat(cluster.workloads.recreations.values()).containsExactly(edit, edit, edit);
        }

        assertThat(cluster.workloads.pods.values()).hasSameElementsAs(pods);
    }

    @Test
    void shouldRestartTheOnlyMemberAfterItHasCopies() {
        cluster.start("a", 1, null).setZones("abc");
        cluster.edit("image", spec -> spec.image = "other");

        cluster.converge();
        cluster.run(20);

        assertThat(cluster.checks.fewestVotersInRollout).isEqualTo(3);
    }

    @Test
    void shouldDeleteNothingForAMistypedClass() {
        cluster.start("abc", 1, null).annotate(Annotations.CONFIRM_COPIES, "2");
        cluster.setStorage(ModelCluster.MISTYPED_CLASS, "10Gi");

        cluster.run(30);
        assertThat(cluster.activity()).contains("ChangeBlocked", "\"fsat\" does not exist");
        cluster.setStorage(null, "10Gi");
        cluster.converge();

        assertThat(cluster.checks.discarded).isEmpty();
        assertThat(cluster.workloads.recreations).isEmpty();
    }

    @Test
    void shouldNameAMistypedClassAndRecoverWithoutClusterWidePermissions() {
        cluster.mayReadClasses = false;
        cluster.start("abc", 1, null).setStorage(ModelCluster.MISTYPED_CLASS, "10Gi");
        cluster.runUntilReported("storage class fsat");
        assertThat(cluster.activity()).doesNotContain(Annotations.CONFIRM_COPIES);

        cluster.annotate(Annotations.CONFIRM_COPIES, "2");
        cluster.run(30);
        cluster.setStorage(null, "10Gi");
        cluster.converge();

        assertThat(cluster.checks.discarded).isEmpty();
    }

    @Test
    void shouldUndoAChangeWhenTheClassIsRemoved() {
        Stream.of("a", "b", "c").forEach(cluster.volumes::addStaticVolume);
        cluster.start("abc", 1, null).setStorage(ModelVolumes.STATIC_CLASS, "10Gi");
        cluster.runUntilReported("has 3 available volumes, and the change needs 4");
        cluster.volumes.addStaticVolume("c");
        cluster.runUntilReported("Pending PVCs of storage class static: data-default-a-0");

        cluster.setStorage(null, "10Gi");
        cluster.converge();

        assertThat(cluster.classes()).containsExactly(ModelVolumes.DEFAULT_CLASS);
        assertThat(cluster.checks.fewestCopies).isEqualTo(3);
    }

    @Test
    void shouldExchangeALostZoneDespiteItsPodAndOtherChanges() {
        cluster.start("abc", 1, null).annotate(Annotations.REPLACE_MEMBERS, "default-a-0");
        cluster.runUntilReported("Moving the replicas");
        cluster.loseZone("c");
        cluster.edit("cells", spec -> spec.cells = 2);
        cluster.setZones("abx");

        cluster.converge();

        assertThat(cluster.workloads.pods.get("default-c-0").deletedAt).isNotNull();
    }

    @Test
    void shouldNotGiveGroupsToACellThatIsStopping() {
        cluster.start("abc", 2, null);
        cluster.edit("one cell", spec -> {
            spec.storage = new PoolStorage(null, null, "Delete", null, null);
            spec.cells = 1;
        });
        cluster.runUntil("the cell is removed", () -> cluster.pool.getStatus().cells == 1);

        cluster.edit("two cells", spec -> spec.cells = 2);

        cluster.converge();
    }

    @Test
    void shouldContinueAChangeOfTheClassWhoseStatusIsLost() {
        cluster.start("abc", 1, null).setStorage("fast", "10Gi");
        cluster.runUntilReported("Removing the StatefulSet default-stand-in");
        cluster.tick();

        cluster.loseStatus();
        cluster.converge();

        assertThat(cluster.classes()).containsExactly("fast");
    }

    @Test
    void shouldRecoverDeletedCrdsAfterAZoneHasMoved() {
        cluster.start("abc", 1, null).setZones("abx");
        cluster.converge();

        cluster.setZones("abc");
        cluster.loseCrds();
        cluster.runUntilReported("volumes in the zones a, b, x:");
        cluster.setZones("abx");

        cluster.converge();
    }

    @Test
    void shouldRecoverANamespaceWhileTheStandInHasTheOnlyCopy() {
        cluster.start("a", 1, null).annotate(Annotations.REPLACE_MEMBERS, "default-a-0");
        cluster.converge();
        cluster.setStorage("fast", "10Gi");
        cluster.runUntilReported("Waiting for default-a-0 to start");

        cluster.loseNamespace();
        cluster.converge();

        assertThat(cluster.classes()).containsExactly("fast");
    }

    @Test
    void shouldReplaceARetainedVolumeThatHasMissedAChange() {
        cluster.start("abc", 1, null).setZones("abx");
        cluster.converge();
        cluster.setStorage("fast", "5Gi");
        cluster.converge();

        cluster.setZones("abc");
        cluster.converge();

        assertThat(cluster.classes()).containsExactly("fast");
    }
}
