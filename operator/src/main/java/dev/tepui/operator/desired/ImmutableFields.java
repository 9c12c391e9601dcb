package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import java.util.Map;
import java.util.TreeMap;

/** The fields of a pool that its StatefulSets and volumes cannot follow in place. */
public final class ImmutableFields {
    private ImmutableFields() {}

    /** A fingerprint of the immutable fields on which the members of one zone depend. */
    public static String fingerprint(StoragePool pool, PoolZone zone) {
        StoragePoolSpec spec = pool.getSpec();
        Map<String, String> fields = new TreeMap<>();
        fields.put("nodes", String.valueOf(zone.nodeSelector() == null ? null : new TreeMap<>(zone.nodeSelector())));
        fields.put("storageClass", String.valueOf(spec.storage.storageClassName()));
        fields.put("region", spec.region);
        fields.put("groups", String.valueOf(spec.replicationGroups));
        return Fingerprint.of(fields);
    }
}
