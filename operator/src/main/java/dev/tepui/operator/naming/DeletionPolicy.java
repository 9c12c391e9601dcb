package dev.tepui.operator.naming;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;
import java.util.Optional;

/** What the annotation {@code deletion-policy} specifies for the data of a deleted resource. */
public enum DeletionPolicy {
    /** The annotation is absent, so the data is kept for the undo period. */
    DEFAULT,
    /** The data is deleted at once. */
    DELETE,
    /** The data stays in the pool. */
    RETAIN,
    /** The value may be a misspelling of either, so it blocks the deletion. */
    UNKNOWN;

    public static DeletionPolicy of(HasMetadata resource) {
        return Annotations.deletionPolicy(resource.getMetadata().getAnnotations())
                .map(value -> switch (value.toLowerCase(Locale.ROOT)) {
                    case Annotations.DELETE -> DELETE;
                    case Annotations.RETAIN -> RETAIN;
                    default -> UNKNOWN;
                })
                .orElse(DEFAULT);
    }

    /** Why the policy blocks the deletion of a resource; empty if it does not. */
    public static Optional<String> problem(HasMetadata resource) {
        return Annotations.deletionPolicy(resource.getMetadata().getAnnotations())
                .filter(value -> of(resource) == UNKNOWN)
                .map(value -> "The deletion is blocked, because the deletion policy \"" + value + "\" is unknown. Set"
                        + " the annotation " + Annotations.OWN_DELETION_POLICY + " to retain or delete, or remove it.");
    }

    public boolean allowsDeletion() {
        return this == DEFAULT || this == DELETE;
    }
}
