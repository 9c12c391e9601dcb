package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/** Adds validation rules to the Backup and BackupSchedule schemas. */
final class BackupSchema {
    /** One part of a cron field: a wildcard, a value or a range, with an optional step. */
    private static final String CRON_PART = "(\\\\*|[0-9A-Za-z]+(-[0-9A-Za-z]+)?)(/[0-9]+)?";

    private static final String CRON_FIELD = CRON_PART + "(," + CRON_PART + ")*";

    private BackupSchema() {}

    static void refineBackup(JSONSchemaProps root) {
        table(root, "a backup belongs to one table. Create a new Backup instead");
        addRules(
                at(root, "spec.backupName"),
                rule(
                        TableSchema.NAME_RULE,
                        "Invalid backup name. Backup names must be between 3 and 255 characters long, and may contain"
                                + " only the characters a-z, A-Z, 0-9, '_', '-', and '.'"),
                rule(
                        "self == oldSelf",
                        "backupName is immutable: a backup cannot be renamed. Create a new Backup instead"));
    }

    static void refineSchedule(JSONSchemaProps root) {
        table(root, "the existing backups belong to one table. Create a new BackupSchedule instead");
        // The name is the prefix of the Backups' names, followed by the time, and is also one of their label values.
        addRules(
                root,
                rule("size(self.metadata.name) <= 63", "The name of a BackupSchedule must have at most 63 characters"));
        addRules(
                at(root, "spec.schedule"),
                rule(
                        "self.matches('^" + CRON_FIELD + "( +" + CRON_FIELD + "){4}$')",
                        "schedule must be a cron expression with five fields (minute, hour, day of month, month, day"
                                + " of week), such as 30 2 * * *"));
    }

    private static void table(JSONSchemaProps root, String why) {
        at(root, "spec.poolRef").setXKubernetesMapType("atomic");
        addRules(
                at(root, "spec.tableName"),
                rule(TableSchema.NAME_RULE, TableSchema.NAME_TEXT),
                rule("self == oldSelf", "tableName is immutable: " + why));

        addRules(
                at(root, "spec"),
                rule(SharingSchema.SAME_POOL, "poolRef is immutable: " + why).pointingAt("poolRef"));
    }
}
