package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.crd.volume.VolumeRetention;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** How long a pool keeps its volumes, in a class whose reclaim policy is Delete. */
class AccidentsTest {
    private final ModelCluster cluster = new ModelCluster(1);
    private final Set<String> replicas;

    AccidentsTest() {
        cluster.volumes.retains = false;
        cluster.start("abc", 1, null);
        cluster.edit("whenScaled", spec -> spec.storage = new PoolStorage(null, null, "Delete", null, null));
        replicas = cluster.members.volumesWithReplicas();
    }

    @TestFactory
    Stream<DynamicTest> shouldKeepEveryReplicaOfAnUpgradedPoolWithAndWithoutTheOperator() {
        return DynamicTest.stream(
                Stream.of(Accident.values()), Accident::name, accident -> new AccidentsTest().survive(accident));
    }

    private void survive(Accident accident) {
        Accident.downgrade(cluster);
        cluster.run(5);

        for (boolean operatorRuns : new boolean[] {false, true}) {
            accident.happen(cluster, operatorRuns);
            cluster.converge();
            cluster.run(10);
        }

        assertThat(cluster.members.volumesWithReplicas()).isEqualTo(replicas);
        assertThat(cluster.volumes.volumes.keySet()).isEqualTo(replicas);
    }

    @Test
    void shouldLetTheClassReclaimVolumesAfterTheUndoPeriod() {
        cluster.deleteNamespace();

        advance(ModelCluster.UNDO_PERIOD.minusMinutes(1));
        assertThat(cluster.volumes.volumes.keySet()).isEqualTo(replicas);
        advance(Duration.ofMinutes(1));
        assertThat(cluster.volumes.volumes).isEmpty();
    }

    @Test
    void shouldKeepTheVolumesOfAProtectedTableUntilTheyArePurged() {
        cluster.content = Content.Protected;
        cluster.tick();
        cluster.deleteNamespace();

        advance(Duration.ofDays(10_000));
        assertThat(cluster.volumes.volumes.keySet()).isEqualTo(replicas);
        cluster.volumes.claimed().forEach(volume -> cluster.volumes.patch(new VolumeRetention(volume).purge()));
        assertThat(cluster.volumes.volumes).isEmpty();
    }

    @Test
    void shouldLimitTheRetentionWhenNoTableIsProtectedAnyMore() {
        cluster.content = Content.Protected;
        cluster.tick();
        cluster.content = Content.Empty;
        cluster.tick();
        cluster.deleteNamespace();

        advance(Duration.ofDays(1));
        assertThat(cluster.volumes.volumes.keySet()).isEqualTo(replicas);
        advance(ModelCluster.UNDO_PERIOD);
        assertThat(cluster.volumes.volumes).isEmpty();
    }

    @Test
    void shouldKeepNoVolumeOfAPoolThatNeverHadATable() {
        ModelCluster empty = new ModelCluster(1);
        empty.volumes.retains = false;
        empty.content = Content.Empty;

        empty.start("abc", 1, null).deleteNamespace();

        assertThat(empty.volumes.volumes).isEmpty();
    }

    @Test
    void shouldDeleteTheVolumesOfARemovedCellAndZone() {
        cluster.edit("two cells", spec -> spec.cells = 2);
        cluster.converge();

        cluster.edit("one cell", spec -> spec.cells = 1);
        cluster.setZones("abx");
        cluster.converge();
        cluster.run(20);

        assertThat(cluster.volumes.volumes.keySet()).hasSize(3).isEqualTo(cluster.members.volumesWithReplicas());
    }

    private void advance(Duration time) {
        cluster.pass(time);
        cluster.tick();
    }
}
