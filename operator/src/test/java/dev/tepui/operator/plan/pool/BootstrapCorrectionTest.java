package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedBootstrap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests each rule in the class comment of {@link BootstrapCorrection}. A mistake in any of them deletes data. */
class BootstrapCorrectionTest {
    private static final NodeDefaults DEFAULTS = new NodeDefaults(
            "node:1", List.of(), "http://operator", "", new PoolEgress(null, null, null), PodIds.OF_IMAGE);

    private final StoragePool before = pool("fsat", "a", "b", "c");
    private final Map<String, PersistentVolumeClaim> claims = new TreeMap<>();
    private final Map<String, NodeResponse<NodeStatus>> members = new TreeMap<>();

    @Test
    void shouldKeepObjectsThatMatchTheSpec() {
        claims("Pending");

        assertThat(decide(before)).isEqualTo(new BootstrapCorrection.None());
    }

    /** No member can respond, because no pod starts without its volume. */
    @Test
    void shouldRecreateMembersWithoutVolumes() {
        claims("Pending");

        assertThat(decide(pool("fast", "a", "b", "c"))).isEqualTo(new BootstrapCorrection.Remake(allClaims(), sets()));
    }

    @Test
    void shouldReplaceZonesThatWereRemovedFromTheSpec() {
        claims("Bound");
        respond(false, "a", "b", "c");

        assertThat(decide(pool("fsat", "a", "b", "d")))
                .isEqualTo(new BootstrapCorrection.Remake(
                        List.of(claims.get("data-default-c-0")), List.of(sets().get(2))));
    }

    @Test
    void shouldWaitForAMemberThatMayHoldData() {
        claims("Bound");
        respond(false, "a", "b");

        assertThat(decide(pool("fast", "a", "b", "c")))
                .isInstanceOfSatisfying(
                        BootstrapCorrection.Waiting.class,
                        waiting -> assertThat(waiting.message()).endsWith("empty: data-default-c-0."));
    }

    /** The pool was applied over retained volumes, with a mistake that keeps its members from starting. */
    @Test
    void shouldKeepTheClaimsOfAnEarlierPoolAndRecreateOnlyTheStatefulSets() {
        claims("Bound");
        claims.values().forEach(claim -> claim.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z"));
        StoragePool corrected = pool("fast", "a", "b", "c");
        corrected.getMetadata().setCreationTimestamp("2026-11-23T12:00:00Z");

        assertThat(decide(corrected)).isEqualTo(new BootstrapCorrection.Remake(List.of(), sets()));
    }

    /** The member cannot start, for example because its image does not exist. */
    @Test
    void shouldNotWaitForAMemberWhoseClaimWasDeleted() {
        claims("Bound");
        respond(false, "a", "b");
        claims.get("data-default-c-0").getMetadata().setDeletionTimestamp("2026-11-23T12:00:00Z");

        assertThat(decide(pool("fast", "a", "b", "c"))).isEqualTo(new BootstrapCorrection.Remake(allClaims(), sets()));
    }

    @Test
    void shouldTouchNothingWhenOneMemberHoldsData() {
        claims("Bound");
        respond(false, "a", "b");
        respond(true, "c");

        assertThat(decide(pool("fast", "a", "b", "c"))).isEqualTo(new BootstrapCorrection.None());
    }

    /** A pod that is still running would respond in place of its successor. */
    @Test
    void shouldWaitUntilThePreviousPodsAreDeleted() {
        claims("Bound");
        respond(false, "a", "b", "c");
        List<StatefulSet> going = sets();
        going.forEach(set -> set.getMetadata().setDeletionTimestamp("2026-11-23T12:00:00Z"));

        assertThat(BootstrapCorrection.decide(new ObservedBootstrap(before, going, claims, members)))
                .isEqualTo(new BootstrapCorrection.Waiting(BootstrapCorrection.REMADE));
    }

    /** PVCs outlive their pool, and one that waits for a nonexistent storage class would wait forever. */
    @Test
    void shouldDeleteClaimsWithoutVolumesOfAnEarlierPool() {
        claims("Pending");
        claims.put("data-default-a-0", claim("a", "Bound"));
        ObservedBootstrap observed = new ObservedBootstrap(pool("fast", "a", "b", "c"), List.of(), claims, members);

        assertThat(BootstrapCorrection.decide(observed))
                .isEqualTo(new BootstrapCorrection.Remake(
                        List.of(claims.get("data-default-b-0"), claims.get("data-default-c-0")), List.of()));
    }

    /** For example, a PVC that is restored from a snapshot gets its data with its volume. */
    @Test
    void shouldKeepAClaimWithADataSource() {
        claims("Pending");
        claims.get("data-default-a-0")
                .getSpec()
                .setDataSource(new TypedLocalObjectReference("snapshot.storage.k8s.io", "VolumeSnapshot", "monday"));

        assertThat(decide(pool("fast", "a", "b", "c")))
                .isInstanceOfSatisfying(
                        BootstrapCorrection.Waiting.class,
                        waiting -> assertThat(waiting.message()).endsWith("empty: data-default-a-0."));
    }

    private BootstrapCorrection decide(StoragePool now) {
        return BootstrapCorrection.decide(new ObservedBootstrap(now, sets(), claims, members));
    }

    private List<StatefulSet> sets() {
        return DesiredPool.of(before, DEFAULTS, DesiredTls.NONE, Map.of(), List.of())
                .statefulSets();
    }

    private void claims(String phase) {
        Stream.of("a", "b", "c").forEach(zone -> claims.put("data-default-" + zone + "-0", claim(zone, phase)));
    }

    private List<PersistentVolumeClaim> allClaims() {
        return List.copyOf(claims.values());
    }

    private void respond(boolean formed, String... zones) {
        for (String zone : zones) {
            members.put(
                    "data-default-" + zone + "-0",
                    new NodeResponse.Ok<>(new NodeStatus(
                            "n", zone, "default", formed, null, false, "1", null, null, null, null, null, null, null,
                            null, null, null, null, null, null, null, List.of(), null, null, null)));
        }
    }

    private static PersistentVolumeClaim claim(String zone, String phase) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-default-" + zone + "-0")
                .endMetadata()
                .withNewSpec()
                .withStorageClassName("fsat")
                .withVolumeName("Bound".equals(phase) ? "pv-" + zone : null)
                .endSpec()
                .withNewStatus()
                .withPhase(phase)
                .endStatus()
                .build();
    }

    private static StoragePool pool(String storageClass, String... zones) {
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.zones = Stream.of(zones).map(name -> new PoolZone(name, null)).toList();
        spec.storage = new PoolStorage(null, storageClass, null, null, null);
        StoragePool pool = new StoragePool();
        pool.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("default")
                .withUid("uid")
                .build());
        pool.setSpec(spec);
        return pool;
    }
}
