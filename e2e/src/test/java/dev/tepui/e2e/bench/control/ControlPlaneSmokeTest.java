package dev.tepui.e2e.bench.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that the control-plane benchmark runs: every resource that it applies, changes or deletes reaches its expected
 * state. It does not check speed, but does check the operator's writes in the steady state.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ControlPlaneSmokeTest {
    @Slow
    @Test
    void shouldMeasureEveryStepAndWriteNothingInBetween() throws IOException {
        // GitOpsProcessTest checks in every run that nothing is written in the steady state.
        String report = ControlPlaneMain.run(ProjectFiles.find(), Scale.SMOKE);

        System.out.println(report);
        assertThat(report)
                .contains(
                        "| Tables applied at once → Ready | 20 |",
                        "| Tables deleted at once → removed | 20 |",
                        "| Tables applied, 40 per second → Ready | 20 |",
                        "| StoragePools applied at once → Ready | 4 |",
                        "| further StoragePools applied, 4 per second → Ready | 1 |",
                        "| writes to the Kubernetes API | 0 | 0 |",
                        "| operator started → every changed resource Ready | 26 |",
                        "| after the restart |",
                        "| one Table per other pool applied while the largest pool hangs → Ready | 5 |");
    }

    @Slow
    @Test
    void shouldMeasureManyTablesOnRealMembers() throws IOException {
        assertThat(ControlPlaneMain.run(ProjectFiles.find(), Scale.TABLES_SMOKE))
                .contains(
                        "| first Table applied → Ready | 20 |",
                        "| operator started → every Table reconciled | 20 |",
                        "| operator started → every changed Table Ready | 20 |");
    }
}
