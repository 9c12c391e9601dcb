package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.status.Conditions;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelfManagedPoolTest {
    private static final long GIB = 1L << 30;
    private static final List<String> SECOND_CELL = List.of("default-a-1", "default-b-1", "default-c-1");

    private ModelCluster cluster;

    private void start(long seed, String zones) {
        start(seed, zones, List.of());
    }

    private void start(long seed, String zones, List<String> withoutRoom) {
        cluster = new ModelCluster(seed).start(zones, 1, null);
        cluster.workloads.withoutRoom.addAll(withoutRoom);
        cluster.members.dataBytes = GIB;
        cluster.edit("self-managed", spec -> {
            spec.setAutoscaling(new PoolAutoscaling(1, 3, true, zones.length() == 1 ? 3 : null));
            spec.setStorage(
                    new PoolStorage(null, null, "Delete", null, new PoolStorageGrowth(new Quantity("20Gi"), 60, 50)));
            if (zones.length() == 1) {
                spec.setZones(List.of(new PoolZone("a", Map.of())));
            }
        });
        run(Duration.ofMinutes(1));
    }

    private void run(Duration duration) {
        cluster.run((int) duration.dividedBy(ModelCluster.TICK));
    }

    private int cells() {
        return cluster.pool.getSpec().getCells();
    }

    private String blocked() {
        return Conditions.find(cluster.pool.getStatus().getConditions(), ConditionType.GROWTH_BLOCKED)
                .map(found -> found.getReason() + ": " + found.getMessage())
                .orElse("");
    }

    /** Adds 10 MiB per second, and checks that no volume reaches its reserve. */
    private void writeUntil(long bytes) {
        while (cluster.members.dataBytes < bytes) {
            cluster.members.dataBytes += ModelCluster.TICK.toSeconds() * (10 << 20);
            cluster.tick();
            assertThat(cluster.members.fullestShare()).isLessThan(0.9);
        }
    }

    @Test
    void shouldExpandVolumesBeforeItAddsCellsAndShrinkAgain() {
        start(1, "abc");

        writeUntil(13 * GIB);
        assertThat(cells() + " " + cluster.pool.getStatus().getStorage().size()).isEqualTo("1 20Gi");
        writeUntil(26 * GIB);
        assertThat(cells() + blocked()).isEqualTo("2");

        cluster.members.dataBytes = GIB;
        run(Duration.ofMinutes(29));
        assertThat(cells()).isEqualTo(2);
        run(Duration.ofMinutes(3));
        assertThat(cluster.volumes.claims).hasSize(3);
    }

    @Test
    void shouldAddCellsIfTheClassCannotExpandAndReportTheLimit() {
        start(1, "abc");
        cluster.volumes.expands = false;

        writeUntil(22 * GIB);

        assertThat(cells()).isEqualTo(3);
        assertThat(blocked()).contains("LimitReached", "DataSize", "Raise spec.autoscaling.maxCells");
        assertThat(cluster.activity()).isEmpty();
    }

    @Test
    void shouldUpgradeWhileNewMembersArePending() {
        LongStream.range(0, 5).forEach(seed -> {
            blockGrowth(seed);

            Map<String, String> before = cluster.workloads.pods.values().stream()
                    .collect(Collectors.toMap(pod -> pod.name, pod -> pod.revision));
            cluster.edit("image", spec -> spec.setImage("next"));
            cluster.runUntil(
                    "all members have restarted",
                    () -> Stream.of("a", "b", "c")
                            .map(zone -> cluster.workloads.pods.get("default-" + zone + "-0"))
                            .allMatch(pod -> pod != null && pod.isReady && !pod.revision.equals(before.get(pod.name))));

            run(Duration.ofMinutes(1));
            assertThat(cluster.workloads.sets.values())
                    .map(StatefulSet::getStatus)
                    .allMatch(status -> status.getCurrentRevision().equals(status.getUpdateRevision())
                            && status.getReplicas() == 2);

            cluster.workloads.withoutRoom.clear();
            cluster.runUntil("the pool has grown", cluster::looksSettled);
            assertThat(cluster.members.groups).hasSize(2);
        });
    }

    private void blockGrowth(long seed) {
        start(seed, "abc");
        cluster.volumes.expands = false;
        cluster.workloads.withoutRoom.addAll(SECOND_CELL);
        cluster.members.dataBytes = 8 * GIB;
        run(Duration.ofMinutes(3));
        assertThat(blocked()).contains("MembersPending", "default-a-1 cannot be scheduled");
    }

    @Test
    void shouldLeaveTheRoomToAMemberThatIsDown() {
        blockGrowth(1);
        cluster.workloads.withoutRoom.add("default-b-0");

        cluster.workloads.deletePod("default-b-0", ModelChecks.FAULT);
        run(Duration.ofMinutes(1));
        assertThat(cluster.workloads.pods).doesNotContainKeys(SECOND_CELL.toArray(String[]::new));

        cluster.workloads.withoutRoom.remove("default-b-0");
        run(Duration.ofMinutes(1));
        assertThat(cluster.workloads.pods).containsKeys(SECOND_CELL.toArray(String[]::new));
    }

    @Test
    void shouldWithdrawPendingMembersOnlyWhenTheNeedHasPassed() {
        blockGrowth(1);
        run(Duration.ofMinutes(16));
        assertThat(cells()).isEqualTo(2);

        cluster.members.dataBytes = GIB;
        run(Duration.ofMinutes(16));

        assertThat(cells() + blocked() + cluster.activity()).isEqualTo("1");
    }

    @Test
    void shouldKeepTheCellsOfKubectlScaleUntilTheAnnotation() {
        start(1, "abc");
        cluster.edit("scale", spec -> spec.setCells(2));
        cluster.recordEditor("kubectl", "scale", "cells");

        run(Duration.ofMinutes(34));
        assertThat(cells()).isEqualTo(2);

        cluster.annotate(Annotations.AUTOSCALE_FROM, "2");
        run(Duration.ofMinutes(1));
        assertThat(cells()).isEqualTo(1);
    }

    @Test
    void shouldFollowTheCpuOnlyOntoFurtherNodes() {
        start(1, "abc");
        cluster.members.busyCpus = 3.5;
        run(Duration.ofMinutes(5));
        assertThat(cells()).isEqualTo(1);
        assertThat(blocked()).contains("LimitReached", "Add nodes");

        cluster.nodes = 6;
        run(Duration.ofMinutes(1));

        assertThat(cells()).isEqualTo(2);
    }

    @Test
    void shouldGainZonesOnlyOnce() {
        start(1, "a");
        assertThat(cluster.zones()).isEqualTo("abc");
        cluster.converge();
        run(Duration.ofMinutes(1));
        assertThat(cluster.pool.getSpec().getAutoscaling().zones()).isNull();

        cluster.edit("one zone", spec -> spec.setZones(List.of(new PoolZone("a", Map.of()))));
        cluster.annotate(Annotations.CONFIRM_COPIES, "1");
        run(Duration.ofMinutes(10));

        assertThat(cluster.zones()).isEqualTo("a");
    }

    @Test
    void shouldRevertZonesThatCannotStartAndRetry() {
        start(1, "a", List.of("default-c-0"));

        run(Duration.ofMinutes(18));
        assertThat(cluster.zones() + cluster.activity()).isEqualTo("a");
        assertThat(cluster.pool.getSpec().getPodTemplate().spec().topologySpreadConstraints())
                .isEmpty();
        assertThat(blocked()).contains("MembersPending", "default-c-0 cannot be scheduled");

        cluster.workloads.withoutRoom.clear();
        run(Duration.ofMinutes(65));

        assertThat(cluster.zones() + cluster.activity() + blocked()).isEqualTo("abc");
        assertThat(cluster.annotation(Annotations.ZONES_POSTPONED)).isNull();
    }
}
