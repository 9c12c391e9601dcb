package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServingFactTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"FORMING, 10, FORMING", "FORMING, 301, MEMBERS_NOT_READY", "SERVING, 10, MEMBERS_NOT_READY"})
    void shouldCountOnlyTheFirstElectionAsBootstrap(ConditionReason before, int seconds, ConditionReason expected) {
        StoragePool pool = new StoragePool();
        pool.getMetadata().setCreationTimestamp(CREATED.toString());
        pool.setStatus(new StoragePoolStatus());
        pool.getStatus().setConditions(Conditions.merge(List.of(), List.of(notReady(before)), 1L, CREATED));

        Fact ready = ServingFact.allowingFirstElection(
                notReady(ConditionReason.MEMBERS_NOT_READY), pool, CREATED.plusSeconds(seconds));

        assertThat(ready.reason()).isEqualTo(expected);
    }

    private static Fact notReady(ConditionReason reason) {
        return Fact.isFalse(ConditionType.READY, reason, "A message.");
    }
}
