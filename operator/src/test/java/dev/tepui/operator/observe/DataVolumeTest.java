package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataVolumeTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final PoolNames POOL = new PoolNames("shop", "db");
    private static final String OWN = "labels: {tepui.dev/pool: db}";
    private static final String BOUND = "volumeName: bound";

    @Test
    void shouldFindTheClaimsOfThePoolThatMayHoldData() {
        List<PersistentVolumeClaim> claims = List.of(
                claim("data-db-eu-1-12", OWN, BOUND),
                claim("data-db-restored-0", "", "dataSource: {kind: VolumeSnapshot, name: monday}"),
                claim("data-db-pending-0", OWN, ""),
                claim("data-db-deleted-0", OWN + ", deletionTimestamp: '2026-11-23T12:00:00Z'", BOUND),
                claim("data-db-2-a-0", "labels: {tepui.dev/pool: db-2}", BOUND),
                claim("data-db-postgres-0", "labels: {app: postgres}", BOUND),
                claim("objects", "", BOUND));

        assertThat(DataVolume.among(
                        POOL, Instant.MAX, claims, List.of(volume("foreign", "data-db-postgres-0", "uid", "Retain"))))
                .containsExactly(
                        new DataVolume(
                                "PersistentVolumeClaim data-db-eu-1-12", "eu-1", 12, false, false, Optional.empty()),
                        new DataVolume(
                                "PersistentVolumeClaim data-db-restored-0",
                                "restored",
                                0,
                                false,
                                false,
                                Optional.empty()));
    }

    @Test
    void shouldFindRetainedVolumesThatNoOtherVolumeHasReplaced() {
        List<PersistentVolume> volumes = List.of(
                volume("replaced", "data-db-a-0", "uid", "Retain"),
                volume("older", "data-db-b-0", "uid", "Retain"),
                volume("reserved", "data-db-b-0", null, "Retain"),
                volume("oldest", "data-db-b-0", "uid", "Retain"),
                volume("released", "data-db-c-0", "uid", "Retain"),
                volume("reclaimed", "data-db-d-0", "uid", "Delete"));

        assertThat(DataVolume.among(POOL, Instant.MAX, List.of(claim("data-db-a-0", OWN, BOUND)), volumes))
                .containsExactly(
                        new DataVolume("PersistentVolumeClaim data-db-a-0", "a", 0, false, false, Optional.empty()),
                        new DataVolume("PersistentVolume reserved", "b", 0, false, false, Optional.empty()),
                        new DataVolume("PersistentVolume released", "c", 0, true, false, Optional.empty()));
    }

    @Test
    void shouldIgnoreTheVolumesThatACorrectedPoolHasReleased() {
        List<PersistentVolume> volumes = List.of(volume("own", "data-db-typo-0", "uid", "Retain"));

        assertThat(DataVolume.among(POOL, Instant.EPOCH, List.of(), volumes)).isEmpty();
    }

    private static PersistentVolumeClaim claim(String name, String metadata, String spec) {
        return YAML.unmarshal("""
                metadata: {name: %s, %s}
                spec: {%s}
                """.formatted(name, metadata, spec), PersistentVolumeClaim.class);
    }

    private static PersistentVolume volume(String name, String claim, String uidOrNull, String policy) {
        return YAML.unmarshal("""
                metadata: {name: %s, creationTimestamp: '2026-11-23T12:00:00Z'}
                spec: {claimRef: {name: %s, uid: %s}, persistentVolumeReclaimPolicy: %s}
                """.formatted(name, claim, uidOrNull, policy), PersistentVolume.class);
    }
}
