package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedTenants;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Chooses the names under which a tenant knows a shared pool: those of its Service, its Secret and its CA bundle. */
public final class PoolAliases {
    private PoolAliases() {}

    /** An existing name stays, because applications use it. */
    public static Set<String> of(ObservedTenants observed, String namespace) {
        ObservedTenants.Request request = observed.requests().get(namespace);
        PoolNames pool = PoolNames.of(observed.pool());
        Set<String> aliases = new TreeSet<>(request.services());
        UnaryOperator<String> free = wanted ->
                request.otherPools().contains(wanted) && !request.services().contains(wanted)
                        ? pool.longAlias()
                        : wanted;
        request.tables().stream()
                .filter(table -> !Labels.isManagedByOperator(table))
                .map(table -> Objects.requireNonNullElse(table.getSpec().poolRef, PoolReference.DEFAULT)
                        .name())
                .map(free)
                .forEach(aliases::add);
        return aliases.isEmpty()
                ? Set.of(free.apply(observed.isDefault() ? PoolNames.DEFAULT_POOL : pool.name()))
                : aliases;
    }
}
