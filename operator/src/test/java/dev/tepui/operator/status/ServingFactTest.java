package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServingFactTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void shouldCountOnlyTheFirstElectionAsBootstrap() {
        assertThat(reasonAfter(ConditionReason.FORMING, 10)).isEqualTo(ConditionReason.FORMING);
        assertThat(reasonAfter(ConditionReason.FORMING, 301)).isEqualTo(ConditionReason.MEMBERS_NOT_READY);
        assertThat(reasonAfter(ConditionReason.SERVING, 10)).isEqualTo(ConditionReason.MEMBERS_NOT_READY);
    }

    private static ConditionReason reasonAfter(ConditionReason before, int seconds) {
        StoragePool pool = new StoragePool();
        pool.getMetadata().setCreationTimestamp(CREATED.toString());
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().conditions = Conditions.merge(List.of(), List.of(notReady(before)), 1L, CREATED);

        Fact ready = ServingFact.allowingFirstElection(
                notReady(ConditionReason.MEMBERS_NOT_READY), pool, CREATED.plusSeconds(seconds));

        return ready.reason();
    }

    private static Fact notReady(ConditionReason reason) {
        return Fact.isFalse(ConditionType.READY, reason, "A message.");
    }
}
