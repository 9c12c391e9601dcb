package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolStorageGrowth;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VolumeSizePlanTest {
    private static final PoolStorageGrowth TO_14 = new PoolStorageGrowth(new Quantity("14Gi"), 80, 25);

    private final Map<String, PersistentVolumeClaim> claims = new TreeMap<>();
    private final Map<String, NodeResponse<NodeStatus>> responses = new TreeMap<>();

    private static PersistentVolumeClaim claim(String name, String requested, String capacity) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("shop")
                .withUid("uid-of-" + name)
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", new Quantity(requested))
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase(capacity == null ? "Pending" : "Bound")
                .withCapacity(capacity == null ? null : Map.of("storage", new Quantity(capacity)))
                .endStatus()
                .build();
    }

    private void has(String name, String requested, String capacity) {
        claims.put(name, claim(name, requested, capacity));
    }

    /** Adds a member's report of its volume usage. Null omits the usage, as an older release does. */
    private void reports(String member, Integer usedPercent) {
        reportsDisk(
                member,
                usedPercent == null
                        ? null
                        : new NodeStatus.Disk(100, 100 - usedPercent, false, null, 0, (long) usedPercent));
    }

    private void reportsDisk(String member, NodeStatus.Disk disk) {
        responses.put(
                member,
                new NodeResponse.Ok<>(new NodeStatus(
                        member, "a", "default", true, "id", true, "0.1", null, disk, null, null, null, null, null, null,
                        null, null, null, null, null, null, List.of(), null, null, null)));
    }

    private VolumeSizePlan decide(String size, PoolStorageGrowth growth) {
        StoragePool pool = new StoragePool();
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.storage = new PoolStorage(new Quantity(size), null, null, null, growth);
        pool.setSpec(spec);
        return VolumeSizePlan.decide(new ObservedPool(
                pool,
                Map.of(),
                claims,
                true,
                Optional.empty(),
                responses,
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE));
    }

    private static List<String> names(List<PersistentVolumeClaim> claims) {
        return claims.stream().map(claim -> claim.getMetadata().getName()).toList();
    }

    @Test
    void shouldReportTheConditionThatIsAboutTheExpansion() {
        has("a", "20Gi", "10Gi");
        claims.get("a")
                .getStatus()
                .setConditions(Stream.of("Unused", "Resizing", "ControllerResizeError")
                        .map(type -> new PersistentVolumeClaimConditionBuilder()
                                .withType(type)
                                .withMessage("about " + type)
                                .build())
                        .toList());

        assertThat(decide("20Gi", null).waitsFor()).contains("about ControllerResizeError");
    }

    @Test
    void shouldNotGrowForKeptTables() {
        has("a", "10Gi", "10Gi");
        reportsDisk("a", new NodeStatus.Disk(100, 5, false, null, 60, 95L));
        assertThat(decide("10Gi", TO_14).expand()).isEmpty();

        reportsDisk("a", new NodeStatus.Disk(100, 5, false, null, 1, 95L));
        assertThat(decide("10Gi", TO_14).expand()).hasSize(1);
    }

    @Test
    void shouldExpandALowVolumeWhoseFileSystemHasMuchOverhead() {
        has("a", "10Gi", "10Gi");
        reportsDisk("a", new NodeStatus.Disk(100, 9, true, null, 0, 70L));

        assertThat(decide("10Gi", new PoolStorageGrowth(new Quantity("14Gi"), 89, 25))
                        .expand())
                .hasSize(1);
    }

    @Test
    void shouldStopExpandingAFileSystemThatIgnoresItsPvc() {
        has("data-a", "23Gi", "23Gi");
        reportsDisk("a", new NodeStatus.Disk(15L << 30, 2L << 30, false, null, 0, 12L << 30));

        assertThat(decide("10Gi", new PoolStorageGrowth(new Quantity("100Gi"), 60, 50))
                        .expand())
                .isEmpty();
    }

    @Test
    void shouldLeaveVolumesOfTheRightSizeAlone() {
        has("a", "10Gi", "10Gi");
        has("b", "10240Mi", "11Gi");
        VolumeSizePlan volumes = decide("10Gi", null);
        assertThat(volumes.size()).isEqualTo(new Quantity("10Gi"));
        assertThat(volumes.expand()).isEmpty();
        assertThat(volumes.expanding()).isEmpty();
    }

    @Test
    void shouldRequestOnlyTheSizeInTheSpec() {
        has("a", "10Gi", "10Gi");
        has("b", "20Gi", "10Gi");
        VolumeSizePlan volumes = decide("20Gi", null);
        assertThat(names(volumes.expand())).containsExactly("a");
        PersistentVolumeClaim applied = volumes.expand().getFirst();
        assertThat(applied.getMetadata().getUid()).isEqualTo("uid-of-a");
        assertThat(applied.getSpec().getResources().getRequests()).isEqualTo(Map.of("storage", new Quantity("20Gi")));
        assertThat(applied.getSpec().getAccessModes()).isEmpty();
        assertThat(volumes.expanding()).containsExactly("a", "b");
    }

    @Test
    void shouldMakeNewVolumesAsLargeAsThoseThatHaveGrown() {
        has("a", "13Gi", "13Gi");
        has("new", "10Gi", "10Gi");
        VolumeSizePlan volumes = decide("10Gi", null);
        assertThat(volumes.size()).isEqualTo(new Quantity("13Gi"));
        assertThat(names(volumes.expand())).containsExactly("new");
    }

    /** Kubernetes rejects the expansion of an unbound PVC, and the PVC may wait for its node indefinitely. */
    @Test
    void shouldNotWaitForClaimsWithoutAVolume() {
        has("a", "13Gi", "13Gi");
        has("new", "10Gi", null);
        reports("a", 80);
        VolumeSizePlan volumes = decide("10Gi", TO_14);
        assertThat(volumes.size()).as("grown once more").isEqualTo(new Quantity("14Gi"));
        assertThat(names(volumes.expand())).containsExactly("a");
        assertThat(volumes.expanding()).containsExactly("a");
    }

    @Test
    void shouldGrowWhenOneMemberReachesTheThresholdAndStopAtTheLimit() {
        has("a", "10Gi", "10Gi");
        has("b", "10Gi", "10Gi");
        reports("a", 12);
        reports("b", 79);
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("10Gi"));
        reports("b", 80);
        assertThat(decide("10Gi", null).size()).isEqualTo(new Quantity("10Gi"));
        VolumeSizePlan first = decide("10Gi", TO_14);
        assertThat(first.size()).isEqualTo(new Quantity("12800Mi"));
        assertThat(names(first.expand())).containsExactly("a", "b");
        has("a", "12800Mi", "12800Mi");
        has("b", "12800Mi", "12800Mi");
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("14Gi"));
        has("a", "14Gi", "14Gi");
        has("b", "14Gi", "14Gi");
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("14Gi"));
        assertThat(decide("10Gi", TO_14).expand()).isEmpty();
    }

    @Test
    void shouldNotGrowAgainBeforeAllVolumesHaveGrown() {
        has("a", "12800Mi", "12800Mi");
        has("b", "12800Mi", "10Gi");
        reports("b", 99);
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("12800Mi"));
        has("b", "10Gi", "10Gi");
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("12800Mi"));
    }

    @Test
    void shouldTreatUnreportedVolumeUsageAsUnknown() {
        has("a", "10Gi", "10Gi");
        reports("a", null);
        assertThat(decide("10Gi", TO_14).size()).isEqualTo(new Quantity("10Gi"));
    }
}
