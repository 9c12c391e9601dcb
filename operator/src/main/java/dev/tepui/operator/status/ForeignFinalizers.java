package dev.tepui.operator.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** Explains why a deleted resource remains after the operator has removed its own finalizer. */
public final class ForeignFinalizers {
    private ForeignFinalizers() {}

    /** Empty if the resource has no other finalizer. */
    public static Optional<String> describe(HasMetadata resource, String ownFinalizer) {
        List<String> others = resource.getFinalizers().stream()
                .filter(name -> !name.equals(ownFinalizer))
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("The operator has finished its part of the deletion. The resource is waiting for the"
                        + " finalizers " + String.join(", ", others)
                        + ". If no controller handles them, remove them from metadata.finalizers.");
    }
}
