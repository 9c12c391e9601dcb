package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;
import static dev.tepui.crd.generator.SchemaPath.enumOf;

import dev.tepui.crd.v1alpha1.Migration;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds validation rules for the live migration of a Table. The rules that read the status only report mistakes early:
 * the status can be out of date, so the pool makes the final decision.
 */
final class MigrationSchema {
    private static final String NEW = "self.spec.migration";
    private static final String OLD = "oldSelf.spec.migration";
    private static final String NOT_STARTED = "!has(oldSelf.status) || !has(oldSelf.status.migration)";
    private static final String NOT_EDITED = "!has(" + NEW + ") || !has(" + OLD + ")";

    private MigrationSchema() {}

    static void refine(JSONSchemaProps root) {
        at(root, "spec.migration.primary").setEnum(enumOf(Migration.SOURCE, Migration.TARGET));
        source(at(root, "spec.migration.source"));
        addRules(
                at(root, "spec"),
                rule(
                                "!has(self.migration) || !has(self.restoreFrom) && !has(self.restoreInPlace)",
                                "migration cannot be combined with restoreFrom or restoreInPlace. Restore into another"
                                        + " table, or end the migration first")
                        .pointingAt("migration"),
                rule(
                                "!has(self.migration) || !has(self.tableReplicas) || size(self.tableReplicas) == 0",
                                "migration cannot be combined with tableReplicas. Add the regions after you have cut"
                                        + " over and removed migration")
                        .pointingAt("migration"));
        transitions(root);
    }

    private static void source(JSONSchemaProps source) {
        at(source, "region").setPattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$");
        SinkSchema.secretName(at(source, "credentialsSecretName"));
        addRules(at(source, "tableName"), rule(TableSchema.NAME_RULE, TableSchema.NAME_TEXT));
        String same = Stream.of("tableName", "region", "endpoint", "streamsEndpoint")
                .map(field -> "(has(self.F) ? self.F : '') == (has(oldSelf.F) ? oldSelf.F : '')".replace("F", field))
                .collect(Collectors.joining(" && "));
        addRules(
                source,
                SinkSchema.url("endpoint"),
                SinkSchema.url("streamsEndpoint"),
                rule(
                                "has(self.credentialsSecretName) || !has(self.endpoint) && !has(self.streamsEndpoint)",
                                "endpoint and streamsEndpoint require credentialsSecretName, because members use their"
                                        + " own AWS identity only with AWS's endpoints")
                        .pointingAt("credentialsSecretName"),
                rule(
                        same,
                        "source is immutable, except for credentialsSecretName. To migrate from another table, delete"
                                + " this Table and create it again"));
    }

    private static void transitions(JSONSchemaProps root) {
        String cutOver = "has(oldSelf.status) && has(oldSelf.status.migration) && has(oldSelf.status.migration.phase)"
                + " && oldSelf.status.migration.phase == 'CutOver'";
        String awaitsDecision = "has(oldSelf.status.migration.problem) && has(oldSelf.status.migration.problem.reason)"
                + " && oldSelf.status.migration.problem.reason == 'RecoveryNeedsDecision'";
        String notAfterCutover = NOT_EDITED + " || !(" + cutOver + " && " + isTarget(OLD) + ")";
        addRules(
                root,
                rule(
                                "has(" + NEW + ") || !has(" + OLD + ") || " + NOT_STARTED + " || " + cutOver + " && "
                                        + isTarget(OLD) + " || " + awaitsDecision,
                                "migration cannot be removed before the cutover, because the table may be incomplete."
                                        + " Set primary to Target and wait for the phase CutOver. To abort the"
                                        + " migration, delete the Table")
                        .pointingAt("spec.migration"),
                rule(
                                notAfterCutover + " || " + isTarget(NEW) + " || " + replicatesBack(OLD) + " && "
                                        + replicatesBack(NEW),
                                "a rollback requires reverseReplication, because the source would otherwise lack the"
                                        + " writes since the cutover")
                        .pointingAt("spec.migration.primary"),
                rule(
                                notAfterCutover + " || " + replicatesBack(OLD) + " || !(" + replicatesBack(NEW) + ")",
                                "reverseReplication cannot be enabled after the cutover, because the writes since then"
                                        + " were not captured")
                        .pointingAt("spec.migration.reverseReplication"));
    }

    private static String isTarget(String migration) {
        return "has(" + migration + ".primary) && " + migration + ".primary == 'Target'";
    }

    private static String replicatesBack(String migration) {
        return "has(" + migration + ".reverseReplication) && " + migration + ".reverseReplication";
    }
}
