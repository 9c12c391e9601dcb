package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.scaling.Units;

/**
 * An account of a shared pool, and what the pool's owner allows it. From pool version 14.
 *
 * @param uid the UID of the namespace that has, or last had, the account
 */
public record Tenant(
        Account account, String namespace, String uid, State state, Limits limits, Destinations destinations) {
    /** The reason for which a tenant's table cannot have replicas. */
    public static final String NO_GLOBAL_TABLES =
            "Global tables are not supported for the tenants of a shared pool. Use a dedicated pool";

    /** See docs/decisions/tenancy.md. */
    public enum State {
        ACTIVE,
        SUSPENDED,
        RETIRED,
        RECOVERED
    }

    /** The quotas of all the tenant's tables together; 0 for none. Reads and writes are capacity units per second. */
    public record Limits(long tables, long bytes, long reads, long writes) {
        public static final Limits NONE = new Limits(0, 0, 0, 0);

        /** Rejects negative quotas. */
        public Limits {
            if (tables < 0 || bytes < 0 || reads < 0 || writes < 0) {
                throw new IllegalArgumentException("a quota must be 0 or more");
            }
        }

        public long perSecond(Units units) {
            return units == Units.READ ? reads : writes;
        }
    }

    /** Rejects the owner's account. */
    public Tenant {
        if (!account.isTenant()) {
            throw new IllegalArgumentException("the account " + account.id() + " belongs to the pool's own namespace");
        }
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }

    /** The entry in the registry of a pool's successor. */
    public Tenant inherited() {
        return state == State.RETIRED
                ? this
                : new Tenant(account, namespace, uid, State.RECOVERED, limits, destinations);
    }

    /** Why the tenant cannot create a table in addition to these; null if it can. */
    public String obstacleToCreation(long tables) {
        return limits.tables() == 0 || tables < limits.tables()
                ? null
                : "The namespace " + namespace + " has reached its quota of " + limits.tables()
                        + " tables. Delete a table, or ask the pool's owner to raise the quota";
    }
}
