package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.model.identity.Grant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Checks the Kubernetes RBAC permissions of a ServiceAccount. Thread-safe and non-blocking. */
@FunctionalInterface
public interface AccessReviews {
    /** For a pool without Kubernetes: denies everything, because there are no roles. */
    AccessReviews NONE = (user, grants) -> CompletableFuture.completedFuture(
            grants.stream().map(grant -> false).toList());

    /**
     * Checks which grants a ServiceAccount currently has.
     *
     * @param user the ServiceAccount's Kubernetes user name
     * @param grants at most {@value #GRANTS_MAX}, all of one account
     * @return the results in the same order; fails if there is no response
     */
    CompletionStage<List<Boolean>> ask(String user, List<Grant> grants);

    /** The maximum number of grants per call. Kubernetes is queried for them sequentially while requests wait. */
    int GRANTS_MAX = 20;
}
