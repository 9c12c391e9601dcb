package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.operator.desired.ScheduleMembership;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedBackup;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Stores the {@link ScheduleMembership} of a pool's backups in a ConfigMap, by backup ID. The ConfigMap has no owner,
 * so it survives the deletion of the CRDs. A backup without an entry returns as retained. Thread-safe.
 */
public final class ScheduledBackups {
    private static final Logger LOG = Logger.getLogger(ScheduledBackups.class);

    /** The entries that are known to be stored, by resource UID, so that a steady state causes no API calls. */
    private final Map<String, Entry> stored = new ConcurrentHashMap<>();

    private record Entry(String id, Optional<ScheduleMembership> membership) {}

    /** Reads the entry of a backup from the Kubernetes API. */
    public static Optional<ScheduleMembership> find(Tenancy tenancy, String id, KubernetesClient client) {
        return Optional.ofNullable(configMap(tenancy, client).get())
                .map(ConfigMap::getData)
                .map(data -> data.get(id))
                .map(ScheduleMembership::parse);
    }

    /** Stores the current metadata of a resource, as soon as it has a backup. */
    public void save(Backup backup, KubernetesClient client) {
        idOf(backup).ifPresent(id -> store(backup, new Entry(id, ScheduleMembership.of(backup)), client));
    }

    /** Updates the entry of a resource for the last time, before its finalizer is removed. */
    public void release(Backup backup, boolean backupRemains, KubernetesClient client) {
        Optional<ScheduleMembership> membership = backupRemains ? ScheduleMembership.of(backup) : Optional.empty();
        idOf(backup).ifPresent(id -> store(backup, new Entry(id, membership), client));
        stored.remove(backup.getMetadata().getUid());
    }

    private static Optional<String> idOf(Backup backup) {
        return ObservedBackup.arnOf(backup).map(arn -> arn.substring(arn.lastIndexOf('/') + 1));
    }

    private void store(Backup backup, Entry entry, KubernetesClient client) {
        String uid = backup.getMetadata().getUid();
        if (entry.equals(stored.get(uid))) {
            return;
        }
        stored.remove(uid);
        Tenancy tenancy = Tenancy.of(backup);
        Optional<ScheduleMembership> before = find(tenancy, entry.id(), client);
        try {
            if (before.isEmpty() && entry.membership().isPresent()) {
                ApiWrites.tryCreate(empty(tenancy), client);
            }
            if (!before.equals(entry.membership())) {
                patch(tenancy, entry, client);
            }
            stored.put(uid, entry);
        } catch (KubernetesClientException e) {
            // An outdated entry could get a retained backup pruned. A missing one is safe, so a quota or a terminating
            // namespace must not block the resource.
            if (before.isPresent()) {
                throw e;
            }
            LOG.warnf(
                    "cannot record the schedule of a backup namespace=%s name=%s reason=%s",
                    tenancy.namespace(), backup.getMetadata().getName(), FailureText.ofRejection(e));
        }
    }

    /** A merge patch of one key does not conflict with the reconciles of other backups. */
    private static void patch(Tenancy tenancy, Entry entry, KubernetesClient client) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("data")
                .put(
                        entry.id(),
                        entry.membership().map(ScheduleMembership::text).orElse(null));
        configMap(tenancy, client).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    private static ConfigMap empty(Tenancy tenancy) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(tenancy.namespace())
                .withName(tenancy.pool().scheduledBackups())
                .withLabels(Labels.ofPool(tenancy.pool()))
                .endMetadata()
                .build();
    }

    private static Resource<ConfigMap> configMap(Tenancy tenancy, KubernetesClient client) {
        return client.configMaps()
                .inNamespace(tenancy.namespace())
                .withName(tenancy.pool().scheduledBackups());
    }
}
