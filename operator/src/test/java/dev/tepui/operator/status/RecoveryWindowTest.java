package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryWindowTest {
    private static final long DAY_SECONDS = 86_400;

    private final Table table = new Table();

    /** Reports a window of at most one day, and returns whether the status has changed. */
    private boolean report(long earliest, long latest) {
        String json = "{\"continuousBackups\": {\"enabled\": true, \"recoveryPeriodInDays\": 1, \"earliest\": %d,"
                + " \"latest\": %d}}";
        TableState state = new KubernetesSerialization().unmarshal(json.formatted(earliest, latest), TableState.class);
        TableStatus status = new TableStatus();
        status.continuousBackups = RecoveryStatusOf.continuousBackups(table, state);
        boolean changed =
                table.getStatus() == null || !status.continuousBackups.equals(table.getStatus().continuousBackups);
        table.setStatus(status);
        return changed;
    }

    @Test
    void shouldShowAtOnceThatRecoveryPointsAreLost() {
        report(1_000, 1_100);

        assertThat(report(1_000, 1_130)).isFalse();
        assertThat(report(1_140, 1_150)).isTrue();
    }

    @Test
    void shouldNotWriteTheStatusWheneverAFullWindowMoves() {
        report(1_000, 1_000 + DAY_SECONDS);

        assertThat(report(1_030, 1_030 + DAY_SECONDS)).isFalse();
    }

    @Test
    void shouldExpectANewWindowShortlyAfterARestoreInPlace() {
        Instant switched = Instant.parse("2026-12-23T14:05:00Z");
        TableStatus status = new TableStatus();
        status.restoreInPlace = new RestoreInPlaceStatus(null, 100, null, switched.toString(), "id", null);

        assertThat(RecoveryStatusOf.isWindowChangeLikely(status, Optional.empty(), switched.plusSeconds(60)))
                .isTrue();
        assertThat(RecoveryStatusOf.isWindowChangeLikely(status, Optional.empty(), switched.plusSeconds(600)))
                .isFalse();
    }
}
