package dev.tepui.operator.observe;

import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks that a resource is in the namespace that has an account, and not in a new one of the same name. A resource
 * never changes its namespace, so that is read once. Thread-safe.
 */
final class NamespaceIdentities {
    private static final int KNOWN_MAX = 50_000;

    private final Map<String, String> byResource = new ConcurrentHashMap<>();

    boolean mayUse(HasMetadata resource, PoolAccess access, KubernetesClient client) {
        return access.tenant() == null || access.tenant().equals(namespaceOf(resource.getMetadata(), client));
    }

    private String namespaceOf(ObjectMeta resource, KubernetesClient client) {
        String uid = byResource.get(resource.getUid());
        if (uid == null) {
            Namespace namespace =
                    client.namespaces().withName(resource.getNamespace()).get();
            uid = namespace == null ? "" : namespace.getMetadata().getUid();
            if (byResource.size() >= KNOWN_MAX) {
                byResource.clear();
            }
            byResource.put(resource.getUid(), uid);
        }
        return uid;
    }
}
