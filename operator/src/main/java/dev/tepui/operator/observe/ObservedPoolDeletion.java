package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.nodeclient.NodeResponse;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of a pool that is being deleted.
 *
 * @param tableResources the names of the Table resources that use it
 * @param catalogue all tables in the pool, regardless of their origin; empty if the pool was not queried because
 *     resources remain anyway or no member is serving
 * @param cascading whether the pool is being deleted with its namespace or its CRD; nothing else is then read
 */
public record ObservedPoolDeletion(
        StoragePool pool,
        List<String> tableResources,
        Optional<NodeResponse<List<TableState>>> catalogue,
        boolean cascading) {}
