package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The conditions of a pool that recovers from a total loss. */
class RecoveryFactsTest {
    private static List<Condition> conditions(String objectStoreOrNull, List<Condition> before) {
        NodeResponse<NodeStatus> response = objectStoreOrNull == null
                ? new NodeResponse.Unreachable<>("refused")
                : new NodeResponse.Ok<>(
                        new KubernetesSerialization().unmarshal("""
                        node: default-a-0
                        groups: [{group: -1, role: LEADER}]
                        objectStore: {%s}
                        """.formatted(objectStoreOrNull), NodeStatus.class));
        ObservedPool observed = new ObservedPool(
                new StoragePool(),
                Map.of(),
                Map.of(),
                false,
                Optional.empty(),
                Map.of("a", response),
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
        return Conditions.merge(before, RecoveryFacts.of(observed, before), 1L, Instant.EPOCH);
    }

    private static List<String> describe(String objectStore) {
        return conditions(objectStore, List.of()).stream()
                .map(found ->
                        found.getType() + "=" + found.getStatus() + " " + found.getReason() + ": " + found.getMessage())
                .toList();
    }

    @Test
    void shouldNameAMissingKey() {
        assertThat(describe("missingKey: it needs key-1, recovery: {searched: false, problem: it needs key-1}"))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("BackupsReadable=False EncryptionKeyMissing", "key-1", "spec.encryption"),
                        second ->
                                assertThat(second).contains("TablesRecovered=False SearchingForPredecessor", "key-1"));
    }

    @Test
    void shouldNameThePredecessorAndTheHeldTables() {
        assertThat(describe("recovery: {searched: true, predecessors: [0b7c]}").getFirst())
                .contains("PredecessorActive", "0b7c", "lostPools");
        assertThat(describe("recovery: {searched: true, heldCount: 3, heldNames: [carts, orders]}")
                        .getFirst())
                .contains("HeldForRecovery", "carts, orders and 1 more");
    }

    @Test
    void shouldKeepTheConditionsUntilAMemberReportsTheirEnd() {
        List<Condition> before = conditions("missingKey: key-1, recovery: {searched: false}", List.of());

        assertThat(conditions(null, before)).hasSize(2).isEqualTo(before);
        assertThat(conditions("configured: true", before)).isEmpty();
    }
}
