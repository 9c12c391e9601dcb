package dev.tepui.operator.observe;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.nodeclient.NodeResponse;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;

/**
 * The observed objects of a pool that is not bootstrapped yet, including those of zones that were removed from its
 * spec.
 *
 * @param claims the PVCs by name
 * @param members the responses of the StatefulSets' members, by PVC name; no member is polled if the pool has no
 *     StatefulSet
 */
public record ObservedBootstrap(
        StoragePool pool,
        List<StatefulSet> statefulSets,
        Map<String, PersistentVolumeClaim> claims,
        Map<String, NodeResponse<NodeStatus>> members) {}
