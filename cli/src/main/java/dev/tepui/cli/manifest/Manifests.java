package dev.tepui.cli.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.kept.CreationRequest;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSpec;
import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Builds the manifests of backups and restores. */
public final class Manifests {
    private static final int NAME_MAX_CHARS = 253;
    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Manifests() {}

    /** @param name null for the table's name with the time in UTC */
    public static Backup backup(Table table, String name, Instant now) {
        String resourceName = name != null ? name : derivedName(table, SUFFIX.format(now));
        BackupSpec spec = new BackupSpec();
        spec.backupName = resourceName;
        spec.tableName = table.getSpec().tableName;
        spec.poolRef = table.getSpec().poolRef;
        Backup backup = new Backup();
        backup.setMetadata(metadata(table, resourceName));
        CreationRequest.mark(backup, now);
        backup.setSpec(spec);
        backup.setStatus(null);
        return backup;
    }

    /** @param time null for the latest recovery point */
    public static RestoreSource pointInTime(Table table, Instant time) {
        return new RestoreSource(
                null, null, null, null, table.getSpec().tableName, null, time == null ? null : time.toString());
    }

    /** @param backup the name of a Backup resource, or the ARN of a backup */
    public static RestoreSource backupSource(String backup) {
        return backup.startsWith("arn:")
                ? new RestoreSource(backup, null, null, null, null, null, null)
                : new RestoreSource(null, null, new LocalReference(backup), null, null, null, null);
    }

    /**
     * A new table with the keys, indexes and capacity of the original. It has no settings that act on the restored
     * items or send them elsewhere, such as time to live, stream sinks and replicas.
     *
     * @param name null for the table's name with "restored" and the time in UTC
     */
    public static Table restoredCopy(Table original, RestoreSource source, String name, Instant now) {
        String resourceName = name != null ? name : derivedName(original, "-restored" + SUFFIX.format(now));
        TableSpec from = original.getSpec();
        TableSpec spec = new TableSpec();
        spec.tableName = resourceName;
        spec.poolRef = from.poolRef;
        spec.attributeDefinitions = from.attributeDefinitions;
        spec.keySchema = from.keySchema;
        spec.localSecondaryIndexes = from.localSecondaryIndexes;
        spec.globalSecondaryIndexes = from.globalSecondaryIndexes;
        spec.vectorIndexes = from.vectorIndexes;
        spec.billingMode = from.billingMode;
        spec.provisionedThroughput = from.provisionedThroughput;
        spec.onDemandThroughput = from.onDemandThroughput;
        spec.autoscaling = from.autoscaling;
        spec.restoreFrom = source;
        Table table = new Table();
        table.setMetadata(metadata(original, resourceName));
        CreationRequest.mark(table, now);
        table.setSpec(spec);
        table.setStatus(null);
        return table;
    }

    /**
     * Like {@link #restoredCopy}, in another namespace or pool.
     *
     * @param poolOrNull null for the namespace's default pool
     * @param name null for the original's names
     */
    public static Table clone(
            Table original, RestoreSource source, String namespace, PoolReference poolOrNull, String name) {
        Table copy =
                restoredCopy(original, source.inNamespace(original.getMetadata().getNamespace()), name, Instant.EPOCH);
        copy.setMetadata(new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(name != null ? name : Names.of(original))
                .build());
        copy.getSpec().tableName = name != null ? name : original.getSpec().tableName;
        copy.getSpec().poolRef = poolOrNull;
        return copy;
    }

    /** The complete manifest of a Table with the request, because applying a partial one would remove settings. */
    public static JsonNode withRestoreInPlace(JsonNode table, JsonNode request) {
        ObjectNode manifest = table.<ObjectNode>deepCopy().retain("apiVersion", "kind", "metadata", "spec");
        ObjectNode metadata = manifest.withObject("/metadata").retain("name", "namespace", "labels", "annotations");
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
        manifest.withObject("/spec").set("restoreInPlace", request);
        return manifest;
    }

    private static String derivedName(Table table, String suffix) {
        String name = Names.of(table);
        return name.substring(0, Math.min(name.length(), NAME_MAX_CHARS - suffix.length()))
                        .replaceAll("[.-]+$", "")
                + suffix;
    }

    private static ObjectMeta metadata(Table table, String name) {
        Map<String, String> binding = new HashMap<>(table.getMetadata().getAnnotations());
        binding.keySet().retainAll(Set.of(PoolReference.SHARED_POOL));
        return new ObjectMetaBuilder()
                .withAnnotations(binding)
                .withNamespace(table.getMetadata().getNamespace())
                .withName(name)
                .build();
    }
}
