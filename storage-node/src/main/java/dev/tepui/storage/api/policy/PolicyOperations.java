package dev.tepui.storage.api.policy;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.Map;
import java.util.Set;

/** The operations on resource-based policies. */
public final class PolicyOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of("DeleteResourcePolicy", "GetResourcePolicy", "PutResourcePolicy");

    private PolicyOperations() {}

    /** The operations by name. They are thread-safe. */
    public static Map<String, Operation> of(Tables tables, Provisioning provisioning, PoolTime poolTime) {
        PolicyLookup lookup = new PolicyLookup(tables);
        return Map.of(
                "DeleteResourcePolicy", new DeleteResourcePolicy(lookup, provisioning),
                "GetResourcePolicy", new GetResourcePolicy(lookup),
                "PutResourcePolicy", new PutResourcePolicy(lookup, provisioning, poolTime));
    }
}
