package dev.tepui.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.volume.VolumeSelection;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReattachmentTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String RECORD = """
            '{"epochMillis": %d, "poolID": "%s", "cells": 1,\
             "membership": {"zones": [{"name": "a"}, {"name": "x"}]}}'""";

    private final List<PersistentVolume> volumes = new ArrayList<>();

    @Test
    void shouldSelectTheLastVolumeOfEachMemberOfTheLastPool() {
        add("replaced", "a-0", "new", 1, "Superseded");
        add("kept", "a-0", "new", 2, "InUse");
        add("still empty", "a-0", "new", 3, "Joining");
        add("moved", "c-0", "new", 1, "InUse");
        add("earlier", "x-0", "old", 7, "InUse");

        assertThat(detached(null)).containsExactly("kept");
        assertThat(reattachment(null, List.of()).nextStep())
                .isEqualTo("These members get new volumes: db-x-0. Apply the StoragePool with the zones a, x, and the"
                        + " Tables.");
        assertThat(detached("old")).containsExactly("earlier");
    }

    @Test
    void shouldSelectTheFirstVolumeOfAMemberThatWasStillJoining() {
        add("with replicas", "a-0", "new", 1, "Joining");
        add("empty", "a-0", "new", 2, "Joining");

        assertThat(detached(null)).containsExactly("with replicas");
    }

    @Test
    void shouldSelectUnlabelledVolumesByTheTimeOfTheirRelease() {
        addUnlabelled("last", "a-0", "2027-01-04T12:00:00Z");
        addUnlabelled("first", "a-0", "2027-01-03T12:00:00Z");
        assertThat(detached(null)).containsExactly("last");

        addUnlabelled("twin", "a-0", "2027-01-04T12:00:00Z");
        assertThatThrownBy(() -> detached(null)).hasMessageContaining("the last volume of data-db-a-0");
    }

    @Test
    void shouldResumeButNeverDisplaceAnotherVolume() {
        add("own", "a-0", "new", 1, "InUse");

        assertThat(reattachment(null, List.of(claim("own"))).detached()).isEmpty();
        assertThatThrownBy(reattachment(null, List.of(claim("other")))::detached)
                .hasMessageContaining("another volume");
    }

    @Test
    void shouldDisplaceOnlyAClaimFromWhichTheMemberHasNeverServed() {
        addKept("10Gi");
        PersistentVolumeClaim other = claim("other");
        Reattachment reattachment = reattachment(null, List.of(other));

        assertThat(reattachment.detached()).isEqualTo(volumes);
        assertThat(reattachment.nextStep()).endsWith("kubectl delete --namespace shop pvc/data-db-a-0 pod/db-a-0");

        other.getMetadata().getLabels().put("tepui.dev/volume-state", "InUse");
        assertThatThrownBy(reattachment::detached).hasMessageContaining("another volume");
    }

    @Test
    void shouldKeepTheStatefulSetFromCreatingAClaimThatTheVolumeCannotSatisfy() {
        addKept("5Gi");

        assertThat(reattachment(null, List.of(claim("other"))).nextStep()).endsWith("""
                  kubectl annotate --namespace shop storagepool/db tepui.dev/paused=true --overwrite
                  kubectl delete --namespace shop --cascade=orphan statefulset/db-a
                  kubectl delete --namespace shop pvc/data-db-a-0 pod/db-a-0
                  kubectl tepui reattach --namespace shop db
                  kubectl annotate --namespace shop storagepool/db tepui.dev/paused-\
                """);
    }

    private void addKept(String capacity) {
        add("own", "a-0", "new", 1, "InUse");
        PersistentVolume volume = volumes.getFirst();
        volume.getMetadata().getLabels().put("tepui.dev/content", "Tables");
        volume.getSpec().setPersistentVolumeReclaimPolicy("Retain");
        volume.getSpec().setCapacity(Map.of("storage", new Quantity(capacity)));
    }

    private List<String> detached(String poolId) {
        return reattachment(poolId, List.of()).detached().stream()
                .map(Names::of)
                .toList();
    }

    private Reattachment reattachment(String poolId, List<PersistentVolumeClaim> claims) {
        return new Reattachment(VolumeSelection.of("shop", "db", poolId, volumes), claims);
    }

    private static PersistentVolumeClaim claim(String volume) {
        return YAML.unmarshal("""
                metadata: {name: data-db-a-0, namespace: shop}
                spec: {volumeName: %s, resources: {requests: {storage: 10Gi}}}
                """.formatted(volume), PersistentVolumeClaim.class);
    }

    private void add(String name, String member, String poolId, int generation, String state) {
        volumes.add(YAML.unmarshal(
                """
                metadata:
                  name: %s
                  labels: {tepui.dev/pool-id: %s, tepui.dev/generation: "%d", tepui.dev/volume-state: %s}
                  annotations: {tepui.dev/pool-record: %s}
                spec: {claimRef: {namespace: shop, name: data-db-%s}}
                """.formatted(
                                name,
                                poolId,
                                generation,
                                state,
                                RECORD.formatted("new".equals(poolId) ? 2 : 1, poolId),
                                member),
                PersistentVolume.class));
    }

    private void addUnlabelled(String name, String member, String released) {
        volumes.add(YAML.unmarshal("""
                metadata: {name: %s}
                spec: {claimRef: {namespace: shop, name: data-db-%s}}
                status: {lastPhaseTransitionTime: "%s"}
                """.formatted(name, member, released), PersistentVolume.class));
    }
}
