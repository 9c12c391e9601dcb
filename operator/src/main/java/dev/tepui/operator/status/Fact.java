package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.util.List;

/**
 * A finding of a reconciliation, before it is converted to a condition.
 *
 * @param message a sentence for the user; stable while nothing changes, because every change is a write
 */
public record Fact(ConditionType type, Truth truth, ConditionReason reason, String message) {
    static final String PAUSED = "The annotation " + ConditionType.PAUSED_ANNOTATION
            + " is true: reconciliation is paused until you remove it.";

    /** Value of a condition. */
    public enum Truth {
        TRUE("True"),
        FALSE("False"),
        UNKNOWN("Unknown");

        private final String value;

        Truth(String value) {
            this.value = value;
        }

        String value() {
            return value;
        }
    }

    static Fact isTrue(ConditionType type, ConditionReason reason, String message) {
        return new Fact(type, Truth.TRUE, reason, message);
    }

    static Fact isFalse(ConditionType type, ConditionReason reason, String message) {
        return new Fact(type, Truth.FALSE, reason, message);
    }

    static Fact isUnknown(ConditionType type, ConditionReason reason, String message) {
        return new Fact(type, Truth.UNKNOWN, reason, message);
    }

    /** The facts of a Table or Backup whose deletion waits for the user. */
    static List<Fact> ofBlockedDeletion(ConditionReason reason, String message) {
        return List.of(
                isTrue(ConditionType.STALLED, reason, message),
                isFalse(ConditionType.RESOURCE_SYNCED, reason, message));
    }

    /** The facts of a resource that is moving towards its spec. */
    static List<Fact> ofProgress(Truth ready, ConditionReason reason, String message) {
        return List.of(
                new Fact(ConditionType.READY, ready, reason, message),
                isTrue(ConditionType.RECONCILING, reason, message),
                isFalse(ConditionType.RESOURCE_SYNCED, reason, message));
    }

    /** The facts of a resource whose spec cannot be carried out. */
    static List<Fact> ofRejection(ConditionReason reason, String message) {
        return List.of(
                isFalse(ConditionType.READY, reason, message),
                isTrue(ConditionType.STALLED, reason, message),
                isFalse(ConditionType.RESOURCE_SYNCED, reason, message),
                isTrue(ConditionType.TERMINAL, reason, message));
    }
}
