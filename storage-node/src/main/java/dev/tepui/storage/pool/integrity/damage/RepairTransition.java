package dev.tepui.storage.pool.integrity.damage;

import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.CONFIRMED;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.REBUILDING;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.REPAIRED;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.REPLACEABLE;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.SET_ASIDE;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.SUSPECTED;
import static dev.tepui.storage.pool.integrity.damage.Incident.Stage.UNUSABLE;

import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import java.util.Set;

/**
 * The transitions of a repair: each event, the stages in which it can happen, and the stage that follows. Other classes
 * report events, and never choose a stage. Besides, an incident that {@link Stage#isOpenToReview} can be withdrawn.
 */
public enum RepairTransition {
    ERROR_PERSISTED(Set.of(SUSPECTED), CONFIRMED),
    /** Other members have verified their copies of the whole store, so this member exits. */
    STORE_COPIES_VERIFIED(Set.of(CONFIRMED), REPLACEABLE),
    START_FAILED(Set.of(CONFIRMED), UNUSABLE),
    /** Each process finds out for itself whether files are unusable. */
    PROCESS_RESTARTED(Set.of(UNUSABLE), CONFIRMED),
    FILES_SET_ASIDE(Set.of(CONFIRMED, REPLACEABLE, UNUSABLE), SET_ASIDE),
    STORE_BROUGHT_BACK(Set.of(SET_ASIDE), CONFIRMED),
    DATA_DISCARDED(Set.of(CONFIRMED, REPLACEABLE, SET_ASIDE), REBUILDING),
    REPLICAS_REBUILT(Set.of(REBUILDING), REPAIRED);

    private final Set<Stage> from;
    private final Stage to;

    RepairTransition(Set<Stage> from, Stage to) {
        this.from = from;
        this.to = to;
    }

    boolean isLegalIn(Stage stage) {
        return from.contains(stage);
    }

    Stage to() {
        return to;
    }
}
