package dev.tepui.storage.feature.region.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.ReplicasDescription;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * DescribeTableReplicaAutoScaling: reports a global table's autoscaling bounds in this region. For other regions, only
 * the replica status is known.
 */
record DescribeTableReplicaAutoScaling(Tables tables, String region) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        return tables.latest().thenApply(catalogue -> {
            Table table = shared(catalogue, name);
            call.table(name);
            return out -> write(out, catalogue, table);
        });
    }

    /** Returns the table, and rejects one without replicas in other regions. */
    static Table shared(Catalogue catalogue, String name) {
        Table table = catalogue.get(name);
        if (table == null || ReplicasDescription.replicas(table).isEmpty()) {
            throw ApiError.resourceNotFound(GlobalTableOperations.noGlobalTable(name));
        }
        return table;
    }

    private void write(JsonOutput out, Catalogue catalogue, Table table) {
        out.beginObject()
                .name("TableAutoScalingDescription")
                .beginObject()
                .member("TableName", table.localName())
                .member("TableStatus", table.status().shown())
                .name("Replicas")
                .beginArray()
                .beginObject()
                .member("RegionName", region)
                .member("ReplicaStatus", "ACTIVE");
        for (Units units : Units.values()) {
            write(out, "Replica", catalogue, new ScalableDimension(table.name(), null, units));
        }
        writeIndexes(out, catalogue, table);
        out.endObject();
        for (TableReplica replica : ReplicasDescription.replicas(table)) {
            out.beginObject()
                    .member("RegionName", replica.region())
                    .member("ReplicaStatus", replica.status().name())
                    .endObject();
        }
        out.endArray().endObject().endObject();
    }

    private static void writeIndexes(JsonOutput out, Catalogue catalogue, Table table) {
        List<GlobalIndex> indexes = table.definition().globalIndexes();
        if (indexes.isEmpty()) {
            return;
        }
        out.name("GlobalSecondaryIndexes").beginArray();
        for (GlobalIndex index : indexes) {
            out.beginObject().member("IndexName", index.name()).member("IndexStatus", "ACTIVE");
            for (Units units : Units.values()) {
                write(out, "", catalogue, new ScalableDimension(table.name(), index.name(), units));
            }
            out.endObject();
        }
        out.endArray();
    }

    private static void write(JsonOutput out, String prefix, Catalogue catalogue, ScalableDimension of) {
        ScalableTarget target = catalogue.scaling().get(of.text());
        if (target != null) {
            out.name(prefix + "Provisioned" + of.units().displayName() + "CapacityAutoScalingSettings")
                    .beginObject()
                    .member("MinimumUnits", target.minUnits())
                    .member("MaximumUnits", target.maxUnits())
                    .endObject();
        }
    }
}
