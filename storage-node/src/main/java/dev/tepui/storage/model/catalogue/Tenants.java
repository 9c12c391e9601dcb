package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.Urls;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The registry of a shared pool's accounts, by ID. Immutable. */
public record Tenants(SortedMap<String, Tenant> byAccount) {
    public static final Tenants NONE = new Tenants(Collections.emptySortedMap());

    public Collection<Tenant> all() {
        return byAccount.values();
    }

    /** Empty for the owner, and for an unknown account. */
    public Optional<Tenant> find(Account account) {
        return Optional.ofNullable(byAccount.get(account.id()));
    }

    /** Whether clients may use the account. */
    public boolean isActive(Account account) {
        return !account.isTenant() || find(account).filter(Tenant::isActive).isPresent();
    }

    public Tenant.Limits limitsOf(Account account) {
        return find(account).map(Tenant::limits).orElse(Tenant.Limits.NONE);
    }

    /** The account of a namespace, even if it is not active; the owner's if the namespace has none. */
    public Account accountOf(String namespace) {
        return all().stream()
                .filter(tenant -> tenant.namespace().equals(namespace))
                .max(Comparator.comparing(Tenant::isActive))
                .map(Tenant::account)
                .orElse(Account.OWNER);
    }

    /**
     * A tenant's table as {@code namespace/table}, for metrics and logs; empty unless the stored name is a tenant's.
     */
    public Optional<String> displayName(String table) {
        // Another account can have the name of a deleted namespace.
        return find(Account.of(table))
                .map(tenant -> switch (tenant.state()) {
                    case ACTIVE, SUSPENDED -> tenant.namespace();
                    case RETIRED, RECOVERED ->
                        tenant.namespace() + "." + tenant.account().id();
                })
                .map(namespace -> namespace + "/" + Account.localName(table));
    }

    /** Why members must not contact these {@link Destinations} for an account; null if they may. */
    public String obstacleToContact(Account account, List<String> destinations) {
        if (!isActive(account)) {
            return notShared(account);
        }
        return find(account)
                .flatMap(tenant -> destinations.stream()
                        .filter(wanted -> !tenant.destinations().contains(wanted))
                        .findFirst())
                .map(denied -> "The pool's owner has not allowed the destination " + Urls.withoutSecrets(denied)
                        + " for this namespace. Ask the owner to add it to allowedDestinations in spec.sharing")
                .orElse(null);
    }

    /** Why a table's migration must not run; null if it may, or if there is none. */
    public String obstacleToMigration(Table table) {
        return table.migration() == null
                ? null
                : obstacleToContact(
                        table.account(), Destinations.of(table.migration().spec()));
    }

    /** The message for an account that is not active. */
    public static String notShared(Account account) {
        return "The pool is not shared with the account " + account.id();
    }
}
