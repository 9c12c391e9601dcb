package dev.tepui.operator.apply;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.TableResources.Result;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.PoolTables;
import dev.tepui.operator.plan.access.TenantSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Rejects a tenant's CreateTable beyond its quota before a resource exists. The pool counts only the tables that it
 * already has, so concurrent requests would otherwise all report success. Thread-safe; blocks.
 */
final class TableQuotaGate {
    private final KubernetesClient client;
    private final PoolTables pools;
    private final Map<Tenancy, Object> locks = new ConcurrentHashMap<>();

    TableQuotaGate(KubernetesClient client, PoolTables pools) {
        this.client = client;
        this.pools = pools;
    }

    /** Runs the creation unless the tenant has no room for a table of that name. */
    Result admit(Tenancy tenancy, String tableName, Supplier<Result> creation) {
        long quota = tenancy.isTenant() ? quotaOf(tenancy) : 0;
        if (quota == 0) {
            return creation.get();
        }
        synchronized (locks.computeIfAbsent(tenancy, first -> new Object())) {
            if (!(pools.tables(tenancy) instanceof NodeResponse.Ok<List<TableState>>(List<TableState> tables))) {
                return new Result.Rejected(HttpURLConnection.HTTP_UNAVAILABLE, "The pool did not list the tables.");
            }
            Set<String> names = new HashSet<>();
            tables.forEach(table -> names.add(table.name()));
            client.resources(Table.class).inNamespace(tenancy.namespace()).list().getItems().stream()
                    .filter(table -> Tenancy.of(table).equals(tenancy) && !table.isMarkedForDeletion())
                    .forEach(table -> names.add(table.getSpec().tableName));
            return names.size() < quota || names.contains(tableName)
                    ? creation.get()
                    : new Result.OverQuota("The namespace " + tenancy.namespace() + " has reached its quota of " + quota
                            + " tables. Delete a table, or ask the pool's owner to raise the quota");
        }
    }

    private long quotaOf(Tenancy tenancy) {
        return pools.pool(tenancy)
                .map(pool -> pool.getSpec().sharing)
                .map(sharing -> new TenantSettings(sharing, tenancy.namespace())
                        .limits()
                        .tables())
                .map(Number::longValue)
                .orElse(0L);
    }
}
