package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The PVCs that a manual scale-up of a StatefulSet leaves behind, in a pool that retains volumes. */
class UnboundClaimsTest {
    private static final String CLAIM = "data-default-a-1";

    private final ModelCluster cluster = new ModelCluster(1).start("abc", 1, null);

    @BeforeEach
    void leaveAClaim() {
        cluster.volumes.create(
                CLAIM,
                cluster.workloads
                        .sets
                        .get("default-a")
                        .getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst());
    }

    @Test
    void shouldDeleteAClaimThatNeverHadAVolume() {
        cluster.run(10);

        assertThat(cluster.volumes.claims).doesNotContainKey(CLAIM).hasSize(3);
    }

    @Test
    void shouldRetainABoundClaim() {
        cluster.volumes.bind(CLAIM, "a");

        cluster.run(10);

        assertThat(cluster.volumes.claims).containsKey(CLAIM);
    }

    @Test
    void shouldKeepAClaimToWhichAUserIsReattachingAVolume() {
        cluster.volumes.addStaticVolume("a");
        cluster.volumes
                .available(ModelVolumes.STATIC_CLASS, "a")
                .findFirst()
                .orElseThrow()
                .getSpec()
                .setClaimRef(new ObjectReferenceBuilder()
                        .withNamespace(ModelCluster.NAMESPACE)
                        .withName(CLAIM)
                        .build());

        cluster.run(10);

        assertThat(cluster.volumes.claims).containsKey(CLAIM);
    }
}
