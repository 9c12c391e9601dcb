package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides whether the caller of a request has permission for it. Thread-safe. Non-blocking. */
@FunctionalInterface
public interface Authorization {
    /** Allows every request. */
    Authorization OPEN = (call, entry) -> CompletableFuture.completedFuture(null);

    /**
     * Authorizes a request with a valid shape, before its operation starts.
     *
     * @return a stage that completes when the operation may start, and is already complete if the decision needs no
     *     lookup. On denial, it fails with the {@code ApiError} to respond with. Its value must authorize the
     *     operation's plans, and is null if no policy has conditions on them
     */
    CompletionStage<PlanAuthorizer> permit(Call call, Operations.Entry entry);

    /**
     * Decides whether a caller may look up the key and attribute names of items. Any permission on items is sufficient.
     *
     * @param tableOrNull the name or ARN of the table whose items the caller uses; null if it specifies none
     * @return a stage that completes if the caller is allowed, and otherwise fails with the {@code ApiError} to respond
     *     with
     */
    default CompletionStage<Void> permit(Caller caller, ItemAccessKind use, String tableOrNull) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Fails with the {@code ApiError} to respond with if the principal may no longer use the role that it has assumed.
     */
    default CompletionStage<Void> verifySession(Principal principal) {
        return CompletableFuture.completedFuture(null);
    }

    /** The pool's tenants, as far as this member knows them. */
    default Tenants tenants() {
        return Tenants.NONE;
    }

    /** Brings {@link #tenants} up to date. */
    default CompletionStage<Tenants> latestTenants() {
        return CompletableFuture.completedFuture(tenants());
    }
}
