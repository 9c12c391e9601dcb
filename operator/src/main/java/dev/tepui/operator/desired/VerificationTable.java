package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.AttributeDefinition;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BillingMode;
import dev.tepui.crd.v1alpha1.KeySchemaElement;
import dev.tepui.crd.v1alpha1.LocalReference;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the Table into which a backup is restored for verification. It has only the items, no indexes. */
public final class VerificationTable {
    private VerificationTable() {}

    /** Name of the resource and of the table. */
    public static String name(String schedule) {
        return schedule + "-proof";
    }

    /** Whether a Table verifies a backup of the schedule in its label. */
    public static boolean isOfAnySchedule(Table table) {
        Map<String, String> labels = table.getMetadata().getLabels();
        return labels != null && labels.containsKey(Labels.SCHEDULE) && isOf(labels.get(Labels.SCHEDULE), table);
    }

    /** Whether a Table is the schedule's own, rather than a user's table or a copy that a user keeps. */
    public static boolean isOf(BackupSchedule schedule, Table table) {
        return isOf(schedule.getMetadata().getName(), table);
    }

    private static boolean isOf(String schedule, Table table) {
        RestoreSource source = table.getSpec().restoreFrom;
        return name(schedule).equals(table.getMetadata().getName())
                && table.getMetadata().getLabels() != null
                && schedule.equals(table.getMetadata().getLabels().get(Labels.SCHEDULE))
                && source != null
                && source.backupRef() != null;
    }

    /**
     * Builds the Table, which is deleted together with its schedule.
     *
     * @param original the schedule's source table, whose key schema is copied
     */
    public static Table of(BackupSchedule schedule, String backup, Table original) {
        String name = name(schedule.getMetadata().getName());
        List<KeySchemaElement> key = original.getSpec().keySchema;
        Set<String> used = key.stream().map(KeySchemaElement::attributeName).collect(Collectors.toSet());
        List<AttributeDefinition> definitions = original.getSpec().attributeDefinitions.stream()
                .filter(definition -> used.contains(definition.attributeName()))
                .toList();
        TableSpec spec = new TableSpec();
        spec.tableName = name;
        spec.keySchema = key;
        spec.attributeDefinitions = definitions;
        spec.billingMode = BillingMode.PAY_PER_REQUEST;
        spec.poolRef = Tenancy.of(schedule).reference();
        spec.restoreFrom = new RestoreSource(null, null, new LocalReference(backup), null, null, null, null);
        Table table = new Table();
        table.setMetadata(new ObjectMetaBuilder()
                .withNamespace(schedule.getMetadata().getNamespace())
                .withName(name)
                .withLabels(Map.of(
                        Labels.MANAGED_BY,
                        Labels.OPERATOR,
                        Labels.SCHEDULE,
                        schedule.getMetadata().getName()))
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(schedule.getApiVersion())
                        .withKind(schedule.getKind())
                        .withName(schedule.getMetadata().getName())
                        .withUid(schedule.getMetadata().getUid())
                        .build())
                .build());
        table.setSpec(spec);
        table.setStatus(null);
        return table;
    }
}
