package dev.tepui.operator.observe;

import dev.tepui.operator.naming.Tenancy;
import java.util.Set;

/**
 * A namespace that may use a shared pool.
 *
 * @param aliases the names under which it knows the pool
 */
public record ActiveTenant(Tenancy tenancy, String account, Set<String> aliases) {}
