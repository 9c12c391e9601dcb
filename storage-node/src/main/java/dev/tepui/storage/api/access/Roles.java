package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the token service needs to know about the roles of ServiceAccounts. Thread-safe. Non-blocking. */
@FunctionalInterface
public interface Roles {
    /** The account of a namespace's roles; the owner's unless the namespace is a tenant. */
    Account accountOf(String namespace);

    /**
     * Decides whether a caller may start a session through AssumeRole.
     *
     * @param session has the chain that leads to it
     * @return a stage that fails with the {@code ApiError} to respond with unless the caller may
     */
    default CompletionStage<Void> permit(Caller caller, ServiceAccount session) {
        return CompletableFuture.failedFuture(RoleTrust.denial(caller.principal(), RoleTrust.ASSUME_ROLE, session));
    }
}
