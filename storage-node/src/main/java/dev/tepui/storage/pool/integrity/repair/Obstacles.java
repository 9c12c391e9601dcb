package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.pool.integrity.repair.RepairPlanner.Wait;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the stages of a repair are waiting for. Thread-safe. */
final class Obstacles {
    private static final Logger LOG = LoggerFactory.getLogger(Obstacles.class);

    /** A normal repair waits for elections and for the restart of another member. */
    static final long NORMAL_MILLIS = 60_000;

    private record Obstacle(Wait step, long sinceMillis) {}

    private final LongSupplier nowMillis;
    private final Map<Stage, Obstacle> byStage = new ConcurrentHashMap<>();

    Obstacles(LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
    }

    void record(Stage stage, Wait step) {
        Obstacle before = byStage.get(stage);
        byStage.put(stage, new Obstacle(step, before == null ? nowMillis.getAsLong() : before.sinceMillis()));
        if (before == null || !before.step().equals(step)) {
            LOG.warn("the repair of damaged data is waiting reason={}", step.reason());
        }
    }

    /** The wait so far has been normal. */
    void excuse(Stage stage) {
        byStage.computeIfPresent(stage, (same, obstacle) -> new Obstacle(obstacle.step(), nowMillis.getAsLong()));
    }

    void clear(Stage stage) {
        byStage.remove(stage);
    }

    void clear(Stage stage, Wait ended) {
        byStage.computeIfPresent(stage, (same, obstacle) -> obstacle.step().equals(ended) ? null : obstacle);
    }

    /** Whether confirmed damage could not be repaired even if it was this member's turn. */
    boolean preventRepair() {
        Obstacle obstacle = byStage.get(Stage.CONFIRMED);
        return obstacle != null && !obstacle.step().isForQuorum();
    }

    /** The reason, if the wait has lasted longer than in a normal repair. */
    Optional<String> lasting(Stage stage) {
        return Optional.ofNullable(byStage.get(stage))
                .filter(obstacle -> nowMillis.getAsLong() - obstacle.sinceMillis() >= NORMAL_MILLIS)
                .map(obstacle -> obstacle.step().reason());
    }
}
