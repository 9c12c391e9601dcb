package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.table.TableDescription;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.wire.json.CapacityJson;
import dev.tepui.storage.wire.json.GlobalIndexesJson;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.LocalIndexesJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.json.TimeToLiveJson;
import dev.tepui.storage.wire.json.VectorIndexesJson;

/** Writes the descriptions of a backup in API responses. */
record BackupDescription(TableDescription tables) {
    /** The ARN of a backup. */
    String arn(Backup backup) {
        return backup.arn(tables.arn(backup.table()));
    }

    /** Writes the member BackupDescription. {@code status} is the backup status that the operation reports. */
    void write(JsonOutput out, Backup backup, String status) {
        out.name("BackupDescription").beginObject();
        writeDetails(out, backup, status);
        writeTable(out, backup);
        writeFeatures(out, backup.table());
        out.endObject();
    }

    /** Writes the member BackupDetails. */
    void writeDetails(JsonOutput out, Backup backup, String status) {
        out.name("BackupDetails").beginObject();
        writeMembers(out, backup, status);
        out.endObject();
    }

    /** Writes what BackupDetails and BackupSummary have in common. */
    private void writeMembers(JsonOutput out, Backup backup, String status) {
        out.member("BackupArn", arn(backup))
                .member("BackupName", backup.name())
                .member("BackupSizeBytes", backup.bytes())
                .member("BackupStatus", status)
                .member("BackupType", backup.type().name())
                .name("BackupCreationDateTime")
                .epochSeconds(backup.createdAtMillis());
        if (backup.expiresAtMillis() != 0) {
            out.name("BackupExpiryDateTime").epochSeconds(backup.expiresAtMillis());
        }
    }

    /** Writes a BackupSummary. */
    void writeSummary(JsonOutput out, Backup backup) {
        Table table = backup.table();
        out.beginObject()
                .member("TableName", table.localName())
                .member("TableId", table.id())
                .member("TableArn", tables.arn(table));
        writeMembers(out, backup, backup.status().name());
        out.endObject();
    }

    private void writeTable(JsonOutput out, Backup backup) {
        Table table = backup.table();
        TableDefinition definition = table.definition();
        out.name("SourceTableDetails")
                .beginObject()
                .member("TableName", table.localName())
                .member("TableId", table.id())
                .member("TableArn", tables.arn(table))
                .member("TableSizeBytes", backup.bytes());
        TableDefinitionJson.writeKeySchema(out, definition);
        out.name("TableCreationDateTime").epochSeconds(table.createdAtMillis());
        writeProvisioned(out, definition.provisionedThroughput());
        CapacityJson.describeOnDemand(out, definition.options().onDemandThroughput());
        out.member("ItemCount", backup.items())
                .member("BillingMode", definition.billingMode().name())
                .endObject();
    }

    private static void writeProvisioned(JsonOutput out, Throughput unitsOrNull) {
        out.name("ProvisionedThroughput")
                .beginObject()
                .member("ReadCapacityUnits", unitsOrNull == null ? 0 : unitsOrNull.readUnits())
                .member("WriteCapacityUnits", unitsOrNull == null ? 0 : unitsOrNull.writeUnits())
                .endObject();
    }

    /** Omits the features that the table did not have. */
    private static void writeFeatures(JsonOutput out, Table table) {
        TableDefinition definition = table.definition();
        out.name("SourceTableFeatureDetails").beginObject();
        if (!definition.localIndexes().isEmpty()) {
            out.name("LocalSecondaryIndexes").beginArray();
            for (LocalIndex index : definition.localIndexes()) {
                out.beginObject();
                LocalIndexesJson.describe(out, definition, index);
                out.endObject();
            }
            out.endArray();
        }
        if (!definition.globalIndexes().isEmpty()) {
            out.name("GlobalSecondaryIndexes").beginArray();
            for (GlobalIndex index : definition.globalIndexes()) {
                out.beginObject();
                GlobalIndexesJson.describe(out, index);
                writeProvisioned(out, index.provisionedThroughput());
                CapacityJson.describeOnDemand(out, index.onDemandThroughput());
                out.endObject();
            }
            out.endArray();
        }
        if (!definition.vectorIndexes().isEmpty()) {
            out.name("VectorIndexes").beginArray();
            for (VectorIndex index : definition.vectorIndexes()) {
                out.beginObject();
                VectorIndexesJson.describe(out, index);
                out.endObject();
            }
            out.endArray();
        }
        if (definition.streamViewType() != null) {
            out.name("StreamDescription")
                    .beginObject()
                    .member("StreamEnabled", true)
                    .member("StreamViewType", definition.streamViewType().name())
                    .endObject();
        }
        if (table.timeToLive().attribute() != null) {
            TimeToLiveJson.write(out, table.timeToLive());
        }
        out.endObject();
    }
}
