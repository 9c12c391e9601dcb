package dev.tepui.operator.naming;

import dev.tepui.crd.volume.VolumeLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.TreeMap;

/** Labels of the objects of a pool. */
public final class Labels {
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    public static final String OPERATOR = "tepui-operator";
    public static final String POOL = VolumeLabels.POOL;
    public static final String ZONE = VolumeLabels.ZONE;
    /** On the objects of a shared pool in the namespace of a tenant. */
    public static final String POOL_NAMESPACE = "tepui.dev/pool-namespace";
    /** On the ConfigMap with which an operator claims a namespace. The chart creates it. */
    public static final String CLAIM = "tepui.dev/claim";
    /** On a Backup: the name of the BackupSchedule that created it. */
    public static final String SCHEDULE = "tepui.dev/schedule";
    /** On a Secret: the pool in the same namespace for which the Secret holds a client key. */
    public static final String CREDENTIALS = "tepui.dev/credentials";
    /** On a Secret, with the value {@code true}: Tables may send its content to external systems. */
    public static final String EXTERNAL_CREDENTIALS = "tepui.dev/external-credentials";
    /** Well-known label of cluster nodes. */
    public static final String TOPOLOGY_ZONE = "topology.kubernetes.io/zone";
    /** Well-known label of cluster nodes. */
    public static final String HOSTNAME = "kubernetes.io/hostname";
    /** Well-known label of the pods of a StatefulSet. */
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    /** Well-known label of namespaces. */
    public static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";
    /** Restricts the operator's informers to its own objects, so that they do not cache the whole cluster. */
    public static final String OWN_OBJECTS_SELECTOR = MANAGED_BY + "=" + OPERATOR;

    private static final String NAME = "app.kubernetes.io/name";
    private static final String INSTANCE = "app.kubernetes.io/instance";
    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String STORAGE_NODE = "tepui-storage-node";

    private Labels() {}

    /** Whether the operator created the resource, for an SDK or a schedule. */
    public static boolean isManagedByOperator(HasMetadata resource) {
        Map<String, String> labels = resource.getMetadata().getLabels();
        return labels != null && OPERATOR.equals(labels.get(MANAGED_BY));
    }

    /** Whether the owner of a Secret permits Tables to use it. */
    public static boolean holdsExternalCredentials(HasMetadata secret) {
        Map<String, String> labels = secret.getMetadata().getLabels();
        return labels != null && "true".equals(labels.get(EXTERNAL_CREDENTIALS));
    }

    /** Labels of every object of the pool. */
    public static Map<String, String> ofPool(PoolNames pool) {
        Map<String, String> labels = new TreeMap<>(selectorOfPool(pool));
        labels.put(INSTANCE, pool.name());
        labels.put(COMPONENT, "storage");
        labels.put(MANAGED_BY, OPERATOR);
        return labels;
    }

    /** Labels of the objects of one zone of the pool. */
    public static Map<String, String> ofZone(PoolNames pool, String zone) {
        Map<String, String> labels = ofPool(pool);
        labels.put(ZONE, zone);
        return labels;
    }

    /** Selects all pods of the pool. Selectors of StatefulSets are immutable: this never changes. */
    public static Map<String, String> selectorOfPool(PoolNames pool) {
        return new TreeMap<>(Map.of(NAME, STORAGE_NODE, POOL, pool.name()));
    }

    /** Selects the pods of one zone of the pool. Immutable as well. */
    public static Map<String, String> selectorOfZone(PoolNames pool, String zone) {
        Map<String, String> labels = selectorOfPool(pool);
        labels.put(ZONE, zone);
        return labels;
    }

    /** Labels of the objects through which a tenant reaches the pool. */
    public static Map<String, String> ofAlias(PoolNames pool) {
        return new TreeMap<>(Map.of(MANAGED_BY, OPERATOR, POOL, pool.name(), POOL_NAMESPACE, pool.namespace()));
    }

    /** Whether an object has the labels {@link #ofAlias}. */
    public static boolean leadsTo(HasMetadata object, PoolNames pool) {
        return object.getMetadata()
                .getLabels()
                .entrySet()
                .containsAll(ofAlias(pool).entrySet());
    }
}
