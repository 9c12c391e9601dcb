package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SdkAttemptTest {
    private static final String ONE = "00000000-0000-0001-0000-000000000002";
    private static final String OTHER = "00000000-0000-0001-0000-000000000003";

    private final Table table =
            TableFromCreateTable.resource(Tenancy.ofOwner(new PoolNames("shop", "default")), "orders", new TableSpec());

    private static SdkAttempt attempt(String request, int number) {
        return SdkAttempt.parse(request + "/" + number).orElseThrow();
    }

    @Test
    void shouldRecognizeATableCreatedByAnotherAttempt() {
        assertThat(attempt(ONE, 2).isRetryFor(table)).as("made by a manifest").isFalse();
        attempt(ONE, 1).recordOn(table, Optional.empty());

        assertThat(attempt(ONE, 2).isRetryFor(table)).isTrue();
        assertThat(attempt(OTHER, 2).isRetryFor(table)).isFalse();
    }

    /** An import numbers its attempts at random. */
    @Test
    void shouldRecognizeARetryWithAnyAttemptNumber() {
        attempt(ONE, Integer.MAX_VALUE).recordOn(table, Optional.empty());

        assertThat(attempt(ONE, 1_000_000_000).isRetryFor(table)).isTrue();
    }

    /** Such a client uses the same ID for all its requests. */
    @Test
    void shouldTreatTheSameAttemptAsAnotherRequest() {
        attempt(ONE, 1).recordOn(table, Optional.empty());

        assertThat(attempt(ONE, 1).isRetryFor(table)).isFalse();
    }

    @Test
    void shouldIgnoreInvalidAttempts() {
        assertThat(SdkAttempt.parse(null)).isEqualTo(Optional.empty());
        assertThat(SdkAttempt.parse(ONE)).isEqualTo(Optional.empty());
        assertThat(SdkAttempt.parse(ONE + "/12345678901")).isEqualTo(Optional.empty());
    }
}
