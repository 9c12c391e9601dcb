package dev.tepui.storage.pool.integrity.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Wait;
import org.junit.jupiter.api.Test;

class ObstaclesTest {
    private static final Wait NO_COPY = new Wait("No copy.", false);
    private static final Wait NO_QUORUM = new Wait("No quorum.", true);

    private long nowMillis;
    private final Obstacles obstacles = new Obstacles(() -> nowMillis);

    @Test
    void shouldReportOnlyAWaitThatOutlastsARestartOfAnotherMember() {
        obstacles.record(Stage.CONFIRMED, NO_COPY);
        nowMillis += Obstacles.NORMAL_MILLIS - 1;
        obstacles.record(Stage.CONFIRMED, NO_QUORUM);
        assertThat(obstacles.lasting(Stage.CONFIRMED)).isEmpty();

        nowMillis++;

        assertThat(obstacles.lasting(Stage.CONFIRMED)).contains("No quorum.");
    }

    @Test
    void shouldNotReportAWaitForTheRepairOfAnotherMember() {
        obstacles.record(Stage.CONFIRMED, NO_QUORUM);
        nowMillis += 100 * Obstacles.NORMAL_MILLIS;

        obstacles.excuse(Stage.CONFIRMED);

        assertThat(obstacles.lasting(Stage.CONFIRMED)).isEmpty();
        assertThat(obstacles.preventRepair()).isFalse();
    }
}
