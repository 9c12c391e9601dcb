package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
            spec.autoscaling = new PoolAutoscaling(1, 3, true, zones.length() == 1 ? 3 : null);
            spec.storage =
                    new PoolStorage(null, null, "Delete", null, new PoolStorageGrowth(new Quantity("20Gi"), 60, 50));
            if (zones.length() == 1) {
                spec.zones = List.of(new PoolZone("a", Map.of()));
            }
        });
        run(Duration.ofMinutes(1));
    }

    private void run(Duration duration) {
        cluster.run((int) duration.dividedBy(ModelCluster.TICK));
    }

    private int cells() {
        return cluster.pool.getSpec().cells;
    }

    private String blocked() {
        return condition(ConditionType.GROWTH_BLOCKED);
    }

    private String condition(ConditionType type) {
        return Conditions.find(cluster.pool.getStatus().conditions, type)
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
        assertThat(cells() + " " + cluster.pool.getStatus().storage.size()).isEqualTo("1 20Gi");
        writeUntil(26 * GIB);
        assertThat(cells() + blocked()).isEqualTo("2");

        cluster.members.dataBytes = GIB;
        run(Duration.ofMinutes(29));
        assertThat(cells()).isEqualTo(2);
        run(Duration.ofMinutes(3));
        assertThat(cluster.volumes.claims).hasSize(3);
    }

    @Test
    void shouldKeepTheCellOfADeletedTableUntilItIsPurged() {
        start(1, "abc");
        writeUntil(26 * GIB);

        cluster.members.keptBytes = 25 * GIB;
        run(Duration.ofMinutes(35));
        assertThat(cells()).isEqualTo(2);
        assertThat(cluster.pool.getStatus().autoscaling.message()).contains("deleted tables need their space");

        cluster.members.keptBytes = 0;
        cluster.members.dataBytes = GIB;
        run(Duration.ofMinutes(32));
        assertThat(cells()).isEqualTo(1);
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
            cluster.edit("image", spec -> spec.image = "next");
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
        cluster.edit("scale", spec -> spec.cells = 2);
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

    @ParameterizedTest
    @CsvSource({"4, 0.5, 0.5", "4, 1, 0.9", "16, Infinity, 3.5"})
    void shouldAddCellsOnNodesWithCpusThatItsMembersCannotUse(double nodeCpus, double injectedCpus, double busyCpus) {
        start(1, "abc");
        cluster.members.nodeCpus = nodeCpus;
        cluster.members.injectedCpus = injectedCpus;
        cluster.members.busyCpus = busyCpus;

        run(Duration.ofMinutes(5));

        assertThat(cells() + blocked()).isEqualTo("2");
    }

    @Test
    void shouldGrowForClientsButNotForAJob() {
        start(1, "abc");
        cluster.members.runsJob = true;
        run(Duration.ofMinutes(5));
        assertThat(cells() + blocked()).isEqualTo("1");

        cluster.nodes = 6;
        cluster.members.busyCpus = 3.5;
        run(Duration.ofMinutes(5));

        assertThat(cells()).isEqualTo(2);
    }

    private void assertUnchanged() {
        assertThat(cells() + blocked() + cluster.activity()).isEqualTo("1");
        assertThat(cluster.volumes.claims.values()).map(ModelVolumes::size).containsOnly(new Quantity("10Gi"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotGrowWhenOtherDataFillsItsDisk(boolean isSelfManaged) {
        start(1, "abc");
        cluster.edit("autoscaling", spec -> spec.autoscaling = new PoolAutoscaling(1, 3, isSelfManaged, null));
        cluster.members.dataBytes = 27 << 20;
        cluster.members.sharedDiskBytes = 15 * GIB;
        cluster.members.otherBytes = 15 * GIB * 77 / 100;
        run(Duration.ofMinutes(1));
        assertUnchanged();

        cluster.members.otherBytes = 14 * GIB;
        run(Duration.ofMinutes(4));

        assertUnchanged();
        assertThat(condition(ConditionType.STORAGE_LOW))
                .contains("Other data fills the disks of default-a-0, default-b-0, default-c-0")
                .doesNotContain("spec.storage.size");
    }

    @Test
    void shouldAddCellsForItsOwnDataOnASharedDisk() {
        start(1, "abc");
        cluster.members.sharedDiskBytes = 30 * GIB;
        cluster.members.otherBytes = 12 * GIB;

        writeUntil(14 * GIB);

        assertThat(cells() + condition(ConditionType.STORAGE_LOW)).isEqualTo("2");
        assertThat(cluster.volumes.claims.values()).map(ModelVolumes::size).containsOnly(new Quantity("10Gi"));
    }

    @Test
    void shouldKeepGrowingAfterACorrectedSize() {
        start(1, "abc");
        cluster.volumes.limitExpansions("16Gi");
        PoolStorageGrowth growth = cluster.pool.getSpec().storage.growth();
        for (String size : List.of("19Gi", "10Gi")) {
            cluster.edit(
                    size, spec -> spec.storage = new PoolStorage(new Quantity(size), null, "Delete", null, growth));
            run(Duration.ofMinutes(1));
        }
        assertThat(cluster.activity()).isEmpty();

        writeUntil(8 * GIB);

        assertThat(cluster.volumes.claims.values()).map(ModelVolumes::capacity).containsOnly(new Quantity("15Gi"));
        assertThat(cluster.checks.discarded).isEmpty();
    }

    /** {@code -Dseed} and {@code -Druns} select other clusters. */
    @Test
    void shouldGrowOnlyForItsOwnDataOrLoad() {
        String first = System.getProperty("seed", "1");
        long seed = "random".equals(first) ? new SplittableRandom().nextInt(Integer.MAX_VALUE) : Long.parseLong(first);

        LongStream.range(seed, seed + Integer.getInteger("runs", 4))
                .forEach(each -> assertThatCode(() -> disturbAndThenLoad(each))
                        .as("-Dseed=%d -Druns=1", each)
                        .doesNotThrowAnyException());
    }

    private void disturbAndThenLoad(long seed) {
        start(seed, "abc");
        SplittableRandom random = cluster.random;
        ModelMembers members = cluster.members;
        members.sharedDiskBytes = cluster.happens(70) ? random.nextLong(10 * GIB, 60 * GIB) : 0;
        members.nodeCpus = 2 << random.nextInt(4);
        members.injectedCpus = cluster.happens(50) ? 0.5 : Double.POSITIVE_INFINITY;
        cluster.volumes.limitExpansions(cluster.happens(50) ? "10Gi" : null);
        double usableCpus = Math.min(Math.min(4, members.nodeCpus), members.injectedCpus);
        for (int round = 0; round < 2; round++) {
            members.dataBytes = random.nextLong(1, 2 * GIB);
            members.otherBytes = random.nextLong(Math.max(1, members.sharedDiskBytes - members.dataBytes));
            members.busyCpus = random.nextDouble(0.4) * usableCpus;
            members.runsJob = cluster.happens(50);
            run(Duration.ofMinutes(4));
            assertUnchanged();
        }

        cluster.nodes = 6;
        if (cluster.happens(50)) {
            members.busyCpus = usableCpus;
        } else {
            members.otherBytes = 0;
            members.dataBytes = 15 * GIB;
        }
        cluster.runUntil("the pool adds a cell", () -> cells() > 1);
    }

    @Test
    void shouldGainZonesOnlyOnce() {
        start(1, "a");
        assertThat(cluster.zones()).isEqualTo("abc");
        cluster.converge();
        run(Duration.ofMinutes(1));
        assertThat(cluster.pool.getSpec().autoscaling.zones()).isNull();

        cluster.edit("one zone", spec -> spec.zones = List.of(new PoolZone("a", Map.of())));
        cluster.annotate(Annotations.CONFIRM_COPIES, "1");
        run(Duration.ofMinutes(10));

        assertThat(cluster.zones()).isEqualTo("a");
    }

    @Test
    void shouldRevertZonesThatCannotStartAndRetry() {
        start(1, "a", List.of("default-c-0"));

        run(Duration.ofMinutes(18));
        assertThat(cluster.zones() + cluster.activity()).isEqualTo("a");
        assertThat(cluster.pool.getSpec().podTemplate.spec().topologySpreadConstraints())
                .isEmpty();
        assertThat(blocked()).contains("MembersPending", "default-c-0 cannot be scheduled");

        cluster.workloads.withoutRoom.clear();
        run(Duration.ofMinutes(65));

        assertThat(cluster.zones() + cluster.activity() + blocked()).isEqualTo("abc");
        assertThat(cluster.annotation(Annotations.ZONES_POSTPONED)).isNull();
    }
}
