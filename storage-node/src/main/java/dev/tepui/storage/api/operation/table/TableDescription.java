package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.RestoreSummary;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.table.CapacityHistory;
import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.json.CapacityJson;
import dev.tepui.storage.wire.json.GlobalIndexesJson;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.LocalIndexesJson;
import dev.tepui.storage.wire.json.SimpleSettingsJson;
import dev.tepui.storage.wire.json.StreamJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.json.VectorIndexesJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Writes the TableDescription that several operations return. */
public final class TableDescription {
    /** How many items a table or an index has, and their size in bytes. */
    public record Size(long items, long bytes) {
        static final Size NONE = new Size(0, 0);

        Size plus(Size other) {
            return new Size(items + other.items, bytes + other.bytes);
        }
    }

    /** The sizes of a table and its secondary indexes, keyed by their numbers. */
    public record Statistics(Map<Integer, Size> sizes) {
        /** For a table that has no statistics yet, or no longer has any. */
        public static final Statistics NONE = new Statistics(Map.of());

        Size of(int number) {
            return sizes.getOrDefault(number, Size.NONE);
        }

        private Statistics with(int number, Size size) {
            Map<Integer, Size> all = new HashMap<>(sizes);
            all.put(number, size);
            return new Statistics(all);
        }
    }

    private final LongSupplier epochMillis;
    private final TableEncryption encryption;

    /**
     * @param epochMillis the clock
     * @param encryption the pool's encryption settings, including the region in ARNs
     */
    public TableDescription(LongSupplier epochMillis, TableEncryption encryption) {
        this.encryption = encryption;
        this.epochMillis = epochMillis;
    }

    /** The pool's encryption settings. */
    public TableEncryption encryption() {
        return encryption;
    }

    /** The table's ARN. */
    public String arn(Table table) {
        return ResourceArns.ofTable(encryption.region(), table.name());
    }

    /** Queries every group. The result may be slightly stale. */
    static CompletionStage<Statistics> statistics(Groups groups, Table table) {
        CompletionStage<Statistics> all = CompletableFuture.completedFuture(Statistics.NONE);
        if (table.status() != Table.Status.ACTIVE) {
            return all;
        }
        for (int number : table.numbers().toArray()) {
            all = all.thenCombine(size(groups, number), (statistics, size) -> statistics.with(number, size));
        }
        return all;
    }

    private static CompletionStage<Size> size(Groups groups, int number) {
        CompletionStage<Size> sum = CompletableFuture.completedFuture(Size.NONE);
        for (int group = 0; group < groups.count(); group++) {
            CompletionStage<Size> part = groups.read(group, new Read.GetStatistics(number), false)
                    .thenApply(reply -> reply instanceof ReadReply.StatisticsAre(long items, long bytes)
                            ? new Size(items, bytes)
                            : Size.NONE);
            sum = sum.thenCombine(part, Size::plus);
        }
        // After a split, one group may report a negative size, and groups are not read at the same instant.
        return sum.thenApply(size -> new Size(Math.max(0, size.items()), Math.max(0, size.bytes())));
    }

    /** Writes the description as an object. {@code status} is the table status that the operation reports. */
    void write(JsonOutput out, Table table, String status, Statistics statistics) {
        write(out, table, status, statistics, null);
    }

    /** Writes the description, with the source in {@code restoreOrNull} if the table is being restored. */
    public void write(JsonOutput out, Table table, String status, Statistics statistics, RestoreSummary restoreOrNull) {
        TableDefinition definition = table.definition();
        out.beginObject();
        TableDefinitionJson.describeAttributes(out, definition);
        out.member("TableName", table.localName());
        TableDefinitionJson.writeKeySchema(out, definition);
        out.member("TableStatus", status);
        out.name("CreationDateTime").epochSeconds(table.createdAtMillis());
        writeSummary(out, table, statistics.of(table.number()));
        writeLocalIndexes(out, table, statistics);
        writeGlobalIndexes(out, table, statistics);
        writeVectorIndexes(out, table, statistics);
        writeSettings(out, table, restoreOrNull);
        out.endObject();
    }

    /** Writes the description that DeleteTable returns. As in DynamoDB, it has no schema, indexes or creation time. */
    void writeDeleted(JsonOutput out, Table table) {
        out.beginObject().member("TableName", table.localName()).member("TableStatus", "DELETING");
        writeSummary(out, table, Size.NONE);
        writeSettings(out, table, null);
        out.endObject();
    }

    private void writeSummary(JsonOutput out, Table table, Size size) {
        writeProvisioned(out, table);
        out.member("TableSizeBytes", size.bytes());
        out.member("ItemCount", size.items());
        out.member("TableArn", arn(table));
        if (table.id() != null) {
            out.member("TableId", table.id());
        }
        writeBillingMode(out, table);
    }

    private void writeSettings(JsonOutput out, Table table, RestoreSummary restoreOrNull) {
        TableDefinition definition = table.definition();
        writeStream(out, table);
        if (restoreOrNull != null) {
            restoreOrNull.write(out);
        }
        encryption.write(out, table);
        SimpleSettingsJson.describe(out, definition.options().simple());
        CapacityJson.describeOnDemand(out, definition.options().onDemandThroughput());
        ReplicasDescription.writeWarm(out, definition.warmThroughput());
        ReplicasDescription.write(out, table);
    }

    private void writeProvisioned(JsonOutput out, Table table) {
        TableDefinition definition = table.definition();
        CapacityHistory history = table.history();
        boolean onDemand = definition.billingMode() == BillingMode.PAY_PER_REQUEST;
        Throughput provisioned = onDemand ? new Throughput(0, 0) : definition.provisionedThroughput();
        out.name("ProvisionedThroughput").beginObject();
        writeTime(out, "LastIncreaseDateTime", history.increasedAtMillis());
        writeTime(out, "LastDecreaseDateTime", history.decreasedAtMillis());
        out.member("NumberOfDecreasesToday", history.decreasesOn(epochMillis.getAsLong()))
                .member("ReadCapacityUnits", provisioned.readUnits())
                .member("WriteCapacityUnits", provisioned.writeUnits())
                .endObject();
    }

    /** A table that has never been on-demand has no summary. */
    private static void writeBillingMode(JsonOutput out, Table table) {
        long onDemandAt = table.history().onDemandAtMillis();
        if (onDemandAt != 0) {
            out.name("BillingModeSummary")
                    .beginObject()
                    .member("BillingMode", table.definition().billingMode().name());
            writeTime(out, "LastUpdateToPayPerRequestDateTime", onDemandAt);
            out.endObject();
        }
    }

    private static void writeTime(JsonOutput out, String name, long millisOrNever) {
        if (millisOrNever != 0) {
            out.name(name).epochSeconds(millisOrNever);
        }
    }

    private void writeLocalIndexes(JsonOutput out, Table table, Statistics statistics) {
        List<LocalIndex> indexes = table.definition().localIndexes();
        if (indexes.isEmpty()) {
            return;
        }
        out.name("LocalSecondaryIndexes").beginArray();
        for (int i = 0; i < indexes.size(); i++) {
            out.beginObject();
            LocalIndexesJson.describe(out, table.definition(), indexes.get(i));
            writeSize(out, statistics.of(table.indexNumber(i)));
            out.member("IndexArn", indexArn(table, indexes.get(i).name()));
            out.endObject();
        }
        out.endArray();
    }

    private static void writeSize(JsonOutput out, Size size) {
        out.member("IndexSizeBytes", size.bytes()).member("ItemCount", size.items());
    }

    private String indexArn(Table table, String index) {
        return arn(table) + "/index/" + index;
    }

    /** Includes indexes that are being deleted, which are no longer in the table's definition. */
    private static List<TableIndex> indexes(Table table, Class<? extends IndexDefinition> kind) {
        return table.consumers().indexes().all().stream()
                .filter(index -> kind.isInstance(index.definition()))
                .toList();
    }

    private void writeVectorIndexes(JsonOutput out, Table table, Statistics statistics) {
        List<TableIndex> indexes = indexes(table, VectorIndex.class);
        if (indexes.isEmpty()) {
            return;
        }
        out.name("VectorIndexes").beginArray();
        for (TableIndex index : indexes) {
            out.beginObject();
            VectorIndexesJson.describe(out, (VectorIndex) index.definition());
            writeIndexStatus(out, table, index);
            writeSize(out, statistics.of(index.number()));
            out.member("IndexArn", indexArn(table, index.name()));
            out.endObject();
        }
        out.endArray();
    }

    private void writeGlobalIndexes(JsonOutput out, Table table, Statistics statistics) {
        List<TableIndex> indexes = indexes(table, GlobalIndex.class);
        if (indexes.isEmpty()) {
            return;
        }
        out.name("GlobalSecondaryIndexes").beginArray();
        for (TableIndex index : indexes) {
            GlobalIndex definition = (GlobalIndex) index.definition();
            out.beginObject();
            GlobalIndexesJson.describe(out, definition);
            writeIndexStatus(out, table, index);
            Throughput units = definition.provisionedThroughput();
            out.name("ProvisionedThroughput")
                    .beginObject()
                    .member("NumberOfDecreasesToday", 0)
                    .member("ReadCapacityUnits", units == null ? 0 : units.readUnits())
                    .member("WriteCapacityUnits", units == null ? 0 : units.writeUnits())
                    .endObject();
            writeSize(out, statistics.of(index.number()));
            out.member("IndexArn", indexArn(table, index.name()));
            CapacityJson.describeOnDemand(out, definition.onDemandThroughput());
            ReplicasDescription.writeWarm(out, definition.effectiveWarmThroughput());
            out.endObject();
        }
        out.endArray();
    }

    /** DynamoDB omits Backfilling for an index that is created with its table. */
    private static void writeIndexStatus(JsonOutput out, Table table, TableIndex index) {
        boolean goes = table.status() == Table.Status.DELETING || !index.isWanted();
        if (goes || index.isActive()) {
            out.member("IndexStatus", goes ? "DELETING" : "ACTIVE");
            return;
        }
        out.member("IndexStatus", "CREATING");
        if (table.status() == Table.Status.ACTIVE) {
            out.member("Backfilling", index.isBackfilling());
        }
    }

    /** The current stream is a table setting. The latest stream remains readable after it has been disabled. */
    private void writeStream(JsonOutput out, Table table) {
        if (table.definition().streamViewType() != null) {
            StreamJson.write(out, table.definition().options().stream());
        }
        TableStream latest = table.streams().latest();
        if (latest != null) {
            out.member("LatestStreamLabel", latest.label());
            out.member("LatestStreamArn", latest.arn(arn(table)));
        }
    }
}
