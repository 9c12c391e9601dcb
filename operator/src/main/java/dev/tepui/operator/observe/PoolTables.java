package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Looks up tables in a pool for provisioning requests. Reads from the API server, because these requests are rare. */
public record PoolTables(KubernetesClient client, NodeClient nodes, AdminTokens tokens) {
    /** See {@link NodeClient#table}. */
    public NodeResponse<TableState> table(Tenancy tenancy, String tableName) {
        return ask(tenancy, access -> nodes.table(access, tableName));
    }

    /** See {@link NodeClient#checkFence}. */
    public NodeResponse<TableState> checkFence(Tenancy tenancy, String tableName, Optional<String> fence) {
        return ask(tenancy, access -> nodes.checkFence(access, tableName, fence));
    }

    /** See {@link NodeClient#tables}. */
    public NodeResponse<List<TableState>> tables(Tenancy tenancy) {
        return ask(tenancy, nodes::tables);
    }

    /** The StoragePool, if it exists. */
    public Optional<StoragePool> pool(Tenancy tenancy) {
        PoolNames names = tenancy.pool();
        return Optional.ofNullable(client.resources(StoragePool.class)
                .inNamespace(names.namespace())
                .withName(names.name())
                .get());
    }

    private <T> NodeResponse<T> ask(Tenancy tenancy, Function<PoolAccess, NodeResponse<T>> call) {
        return pool(tenancy)
                .flatMap(found -> tokens.access(found, tenancy))
                .map(call)
                .orElseGet(() -> new NodeResponse.Unreachable<>("the StoragePool or its admin token does not exist"));
    }
}
