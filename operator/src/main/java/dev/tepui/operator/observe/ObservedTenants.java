package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The other namespaces that want to use a pool.
 *
 * @param isDefault whether the pool is the chart's shared pool
 * @param namespaces all namespaces of the cluster, by name
 * @param requests by namespace. Only these namespaces have agreed that the operator acts in them for this pool
 */
public record ObservedTenants(
        StoragePool pool, boolean isDefault, Map<String, Namespace> namespaces, Map<String, Request> requests) {
    /**
     * The objects of a namespace that refer to the pool.
     *
     * @param services the names of the Services that lead to the pool
     * @param otherPools the names under which the namespace knows other pools
     */
    public record Request(List<Table> tables, Set<String> services, Set<String> otherPools) {}
}
