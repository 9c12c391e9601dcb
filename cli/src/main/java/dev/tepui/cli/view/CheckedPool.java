package dev.tepui.cli.view;

import dev.tepui.crd.v1alpha1.StoragePool;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Comparator;
import java.util.Objects;

/** A pool, and whether the operator has just confirmed its status. */
public record CheckedPool(StoragePool pool, Result result) {
    static final String RUNBOOK = "docs/quorum-loss.md#bring-the-operator-back";

    /** The outcome of the request for a reconciliation. */
    public enum Result {
        CURRENT,
        STALE,
        NOT_PERMITTED
    }

    /** Why the status may be outdated, unless the result is {@code CURRENT}. */
    public String doubt() {
        String lastChange = pool.getMetadata().getManagedFields().stream()
                .filter(entry -> "status".equals(entry.getSubresource()))
                .map(ManagedFieldsEntry::getTime)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .map(time -> " It was last changed at " + time + ".")
                .orElse("");
        return result == Result.STALE
                ? "The operator does not respond, so the pool's status is stale." + lastChange
                        + " Check that the operator runs, and that the pool is not paused."
                : "The pool's status may be stale: checking it needs patch and watch on storagepools." + lastChange;
    }

    /** {@link #doubt} with its runbook. */
    public String doubtWithRunbook() {
        return doubt() + " See " + RUNBOOK + ".";
    }
}
