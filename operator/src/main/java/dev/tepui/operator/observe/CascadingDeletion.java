package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.function.BooleanSupplier;

/**
 * Detects that a resource is being deleted together with its namespace or its CRD. That is not a request to delete the
 * resource's data.
 */
final class CascadingDeletion {
    private CascadingDeletion() {}

    /** Reads the Kubernetes API if the resource is being deleted. */
    static boolean includes(HasMetadata resource, KubernetesClient client) {
        return resource.isMarkedForDeletion()
                && (isNamespaceDeleted(resource, client) || isDefinitionDeleted(resource, client));
    }

    /**
     * Like {@link #includes}. A shared pool outlives its tenant's namespace, so the deletion policy applies there. A
     * protected table is kept, instead of blocking the deletion of the namespace. The pool's protection applies if the
     * spec omits the field.
     */
    static boolean keepsDataOf(Table table, BooleanSupplier isProtectedInPool, KubernetesClient client) {
        if (!table.isMarkedForDeletion() || !Tenancy.of(table).isTenant()) {
            return includes(table, client);
        }
        Boolean isProtected = table.getSpec().deletionProtectionEnabled;
        return isDefinitionDeleted(table, client)
                || !Boolean.FALSE.equals(isProtected)
                        && isNamespaceDeleted(table, client)
                        && (isProtected != null || isProtectedInPool.getAsBoolean());
    }

    /** Like {@link #includes}, but the deletion policy applies when a tenant's namespace is deleted. */
    static boolean keepsDataOf(Backup backup, KubernetesClient client) {
        return Tenancy.of(backup).isTenant()
                ? backup.isMarkedForDeletion() && isDefinitionDeleted(backup, client)
                : includes(backup, client);
    }

    static boolean isNamespaceDeleted(HasMetadata resource, KubernetesClient client) {
        Namespace namespace = client.namespaces()
                .withName(resource.getMetadata().getNamespace())
                .get();
        return namespace == null || namespace.isMarkedForDeletion();
    }

    private static boolean isDefinitionDeleted(HasMetadata resource, KubernetesClient client) {
        try {
            HasMetadata definition = client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(resource.getFullResourceName())
                    .get();
            return definition == null || definition.isMarkedForDeletion();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return !allowsCreation(client.getApiResources(resource.getApiVersion()), resource);
        }
    }

    /**
     * Discovery needs no permission, and omits the verb {@code create} while a CRD is being deleted. It is only the
     * fallback, because the API server updates it asynchronously.
     */
    static boolean allowsCreation(APIResourceList discoveryOrNull, HasMetadata resource) {
        return discoveryOrNull != null
                && discoveryOrNull.getResources().stream()
                        .anyMatch(kind -> kind.getName().equals(resource.getPlural())
                                && kind.getVerbs().contains("create"));
    }
}
