package dev.tepui.cli.manifest;

import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.TreeMap;

/** The documented names, labels and annotations of Tepui's resources. */
public final class Names {
    public static final String DEFAULT_POOL = "default";
    public static final String POOL_LABEL = "tepui.dev/pool";
    public static final String ZONE_LABEL = "tepui.dev/zone";
    public static final String EXTERNAL_CREDENTIALS_LABEL = "tepui.dev/external-credentials";
    public static final String FORCE_RECOVERY = "tepui.dev/force-recovery";
    public static final String REJECT_ENTRIES = "tepui.dev/reject-entries";
    public static final String REPLACE_MEMBERS = "tepui.dev/replace-members";
    public static final String VERIFICATION_REQUESTED_AT = "tepui.dev/verification-requested-at";
    public static final String RECONCILE_REQUESTED_AT = "tepui.dev/reconcile-requested-at";
    public static final String MEMBER_CONTAINER = "storage-node";

    private Names() {}

    public static String of(HasMetadata resource) {
        return resource.getMetadata().getName();
    }

    /** The name of the pool that holds a table; {@code namespace/name} for a pool in another namespace. */
    public static String poolOf(Table table) {
        PoolReference pool = PoolReference.of(
                table.getMetadata().getNamespace(), table.getMetadata().getAnnotations(), table.getSpec().poolRef);
        return pool.namespace().equals(table.getMetadata().getNamespace())
                ? pool.name()
                : pool.namespace() + "/" + pool.name();
    }

    /** Parses a result of {@link #poolOf}. */
    public static PoolReference reference(String pool) {
        String[] parts = pool.split("/", 2);
        return parts.length == 1 ? new PoolReference(pool) : new PoolReference(parts[1], parts[0]);
    }

    /** The labels by which the operator finds the PVCs of a pool. */
    public static Map<String, String> claimLabels(String pool) {
        Map<String, String> labels = new TreeMap<>(memberLabels(pool));
        labels.put("app.kubernetes.io/instance", pool);
        labels.put("app.kubernetes.io/component", "storage");
        labels.put("app.kubernetes.io/managed-by", "tepui-operator");
        return labels;
    }

    /** Selects the pods of a pool's members. */
    public static Map<String, String> memberLabels(String pool) {
        return Map.of("app.kubernetes.io/name", "tepui-storage-node", POOL_LABEL, pool);
    }
}
