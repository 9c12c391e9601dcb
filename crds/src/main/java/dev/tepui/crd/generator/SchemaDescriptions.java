package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.SchemaPath.at;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/** Adds the descriptions that have no annotated field in the model: those of the kinds and of Kubernetes' types. */
final class SchemaDescriptions {

    private SchemaDescriptions() {}

    static void addTo(JSONSchemaProps root, String kind) {
        switch (kind) {
            case "Table" ->
                describeKind(
                        root,
                        "A Table is a DynamoDB table that a StoragePool stores. Its fields are compatible with the"
                                + " Table of AWS Controllers for Kubernetes (ACK). After you delete the resource,"
                                + " the pool keeps the table for the undo period, and applying the resource again"
                                + " brings it back. The annotation `tepui.dev/deletion-policy` changes that: `delete`"
                                + " deletes the table permanently, and `retain` lets it keep serving.",
                        "The desired state of the table. An omitted field is unmanaged: the table keeps its current"
                                + " value, which clients can change through the DynamoDB API. The exceptions are"
                                + " `billingMode`, which has a default, and `autoscaling`, `migration` and the resource"
                                + " policies, which are removed with their fields.");
            case "GlobalTable" ->
                describeKind(
                        root,
                        "A GlobalTable lists the regions to which a Table is replicated. It is an alternative to the"
                                + " Table's `spec.tableReplicas`, for compatibility with AWS Controllers for Kubernetes"
                                + " (ACK). Deleting it deletes no data and leaves the regions unchanged.",
                        "The table to replicate, and its regions.");
            case "StoragePool" ->
                describeKind(
                        root,
                        "A StoragePool is a set of storage nodes, its members, that serves the tables of a namespace"
                                + " behind one DynamoDB endpoint. If you apply a Table without creating a pool, the"
                                + " operator creates one named `default`.",
                        "The desired state of the pool. `replicationGroups` and `region`"
                                + " are immutable after the pool has bootstrapped, which is"
                                + " when `status.poolID` appears.");
            case "Backup" ->
                describeKind(
                        root,
                        "A Backup is an on-demand backup of a table in the object store of its pool. It outlives the"
                                + " table. After you delete the resource, the pool keeps the backup for the undo"
                                + " period, and applying the resource again brings it back. The annotation"
                                + " `tepui.dev/deletion-policy` changes that: `delete` deletes the backup permanently,"
                                + " and `retain` leaves it available.",
                        "The table to back up, and the name of the backup. All fields are immutable.");
            case "BackupSchedule" ->
                describeKind(
                        root,
                        "A BackupSchedule creates Backups of a table on a cron schedule, and deletes them according"
                                + " to its retention policy. Deleting the schedule deletes no backups.",
                        "The table to back up, the schedule and the retention policy.");
            default -> throw new IllegalStateException("no description for " + kind);
        }
        at(root, "status").setDescription("The observed state of the " + kind + ". Only the operator writes it.");
        describeCondition(at(root, "status.conditions[]"));
        if (kind.equals("StoragePool")) {
            describeResources(at(root, "spec.resources"));
        }
    }

    private static void describeKind(JSONSchemaProps root, String kind, String spec) {
        root.setDescription(kind);
        at(root, "spec").setDescription(spec);
    }

    private static void describeCondition(JSONSchemaProps condition) {
        at(condition, "type").setDescription("The type of the condition, such as `Ready`.");
        at(condition, "status").setDescription("The status of the condition: `True`, `False` or `Unknown`.");
        at(condition, "reason").setDescription("A machine-readable reason for the status, in CamelCase.");
        at(condition, "message").setDescription("A human-readable explanation of the status.");
        at(condition, "lastTransitionTime").setDescription("The time at which the status last changed.");
        at(condition, "observedGeneration").setDescription("The `metadata.generation` that the condition describes.");
    }

    private static void describeResources(JSONSchemaProps resources) {
        at(resources, "limits").setDescription("The resource limits of each member. Must include `memory`.");
        at(resources, "requests").setDescription("The resource requests of each member.");
        at(resources, "claims").setDescription("The resource claims that the container uses, as in a Kubernetes Pod.");
    }
}
