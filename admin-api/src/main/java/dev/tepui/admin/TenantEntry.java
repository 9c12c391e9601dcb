package dev.tepui.admin;

import java.util.List;

/**
 * An account of a shared pool, which is the body of {@code PUT /v1/accounts}. See docs/decisions/tenancy.md.
 *
 * @param uid the UID of the namespace that has, or last had, the account
 */
public record TenantEntry(
        String account, String namespace, String uid, State state, Limits limits, List<String> destinations) {
    /** Only an active account can be used. */
    public enum State {
        ACTIVE,
        SUSPENDED,
        RETIRED,
        RECOVERED
    }

    /** The quotas; 0 for none. Reads and writes are capacity units per second. */
    public record Limits(long tables, long bytes, long reads, long writes) {}

    /**
     * An account with what the pool holds for it.
     *
     * @param tables includes those that are held back for recovery
     * @param hasCopies whether it has, or may have, backups or jobs, or kept tables
     */
    public record Holding(TenantEntry tenant, int tables, boolean hasCopies) {}

    /** The response to {@code GET /v1/accounts}. */
    public record Registry(List<Holding> accounts) {}

    /** Returns a copy in another state. */
    public TenantEntry in(State other) {
        return new TenantEntry(account, namespace, uid, other, limits, destinations);
    }
}
