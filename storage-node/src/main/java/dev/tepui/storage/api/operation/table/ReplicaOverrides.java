package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;

/**
 * Validates the per-region setting overrides of a replica. All regions share the same settings, so an override is
 * accepted only if it equals the table's setting.
 */
record ReplicaOverrides(Table table, TableEncryption encryption) {
    private static final String KEY = "KMSMasterKeyId";
    private static final String PROVISIONED = "ProvisionedThroughputOverride";
    private static final String ON_DEMAND = "OnDemandThroughputOverride";
    private static final String TABLE_CLASS = "TableClassOverride";

    /** {@code members} are those of a replica action. */
    void check(Structure members) {
        TableDefinition shared = SharedSettings.of(table.definition()).definition();
        String tableClass = members.string(TABLE_CLASS);
        if (tableClass != null && !tableClass.equals(shared.options().simple().tableClass())) {
            throw ApiError.unsupported(TABLE_CLASS);
        }
        if (members.has(KEY) && !encryption.isKeyOfThePool(members.string(KEY))) {
            throw ApiError.unsupported(KEY);
        }
        check(members, shared.provisionedThroughput(), shared.options().onDemandThroughput());
        for (Structure override : members.structures("GlobalSecondaryIndexes")) {
            // DynamoDB ignores an override for a missing index.
            for (GlobalIndex index : shared.globalIndexes()) {
                if (index.name().equals(override.string("IndexName"))) {
                    check(override, index.provisionedThroughput(), index.onDemandThroughput());
                }
            }
        }
    }

    private static void check(Structure overrides, Throughput provisionedOrNull, Throughput onDemandOrNull) {
        check(
                overrides,
                PROVISIONED,
                "ReadCapacityUnits",
                provisionedOrNull == null ? 0 : provisionedOrNull.readUnits());
        check(overrides, ON_DEMAND, "MaxReadRequestUnits", onDemandOrNull == null ? -1 : onDemandOrNull.readUnits());
    }

    private static void check(Structure overrides, String member, String units, long present) {
        Structure override = overrides.structure(member);
        if (override != null && override.has(units) && override.number(units) != present) {
            throw ApiError.unsupported(member);
        }
    }
}
