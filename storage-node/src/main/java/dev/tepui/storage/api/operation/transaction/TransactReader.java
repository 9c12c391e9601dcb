package dev.tepui.storage.api.operation.transaction;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.ThrottlingErrors;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ReadOutcome;
import dev.tepui.storage.pool.request.transaction.Transactions;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Reads a consistent snapshot of items from several tables, for TransactGetItems and ExecuteTransaction. */
public record TransactReader(TableLookup tables, Groups groups, Transactions transactions) {
    /** Source: DynamoDB's limits. */
    private static final long RESPONSE_MAX_BYTES = 4L << 20;

    /** One item to read. */
    public interface RequestedItem {
        /** The table's name or ARN, as ConsumedCapacity must report it. */
        String table();

        ReadOptions options();

        /**
         * Runs the checks that reject the whole request instead of producing a cancellation reason.
         *
         * @throws ApiError the error to respond with
         * @throws ExpressionException the error to respond with
         */
        default void check(TableAccess access) {
            options().checkPaths(access);
        }

        /**
         * The item's encoded key.
         *
         * @throws ApiError if the key does not match the table
         * @throws ExpressionException if the key does not match the table
         */
        ItemKey key(TableAccess access);
    }

    /**
     * The result for one key. {@code item} is null if it does not exist.
     *
     * @param table the table's name or ARN, as ConsumedCapacity must report it
     */
    record FoundItem(String table, Bytes item, ReadOptions options) {}

    /** The results of all reads, in request order. */
    public record Found(List<FoundItem> items) {
        /** Writes the whole response. With {@code omitsEmpty}, an empty projection looks like a missing item. */
        public void write(JsonOutput out, Capacity capacity, boolean omitsEmpty) {
            out.beginObject();
            writeCapacity(out, capacity);
            out.name("Responses").beginArray();
            for (FoundItem item : items) {
                out.beginObject();
                if (item.item() != null && !(omitsEmpty && item.options().selectsNothing(item.item()))) {
                    item.options().write(out.name("Item"), item.item());
                }
                out.endObject();
            }
            out.endArray().endObject();
        }

        private void writeCapacity(JsonOutput out, Capacity capacity) {
            Map<String, CapacityUnits> units = new LinkedHashMap<>();
            items.forEach(item ->
                    units.merge(item.table(), TransactWriter.transactReadUnits(item.item()), CapacityUnits::plus));
            capacity.writeElements(out, units, "ReadCapacityUnits");
        }
    }

    /** Completes with the items, or fails if they keep changing. */
    public CompletionStage<Found> read(Call call, List<? extends RequestedItem> wanted) {
        List<String> names = TransactWriter.names(wanted.stream().map(RequestedItem::table));
        return tables.withTables(call, names, found -> {
            List<TableAccess> tablesOf = wanted.stream()
                    .map(one -> found.get(names.indexOf(one.table())))
                    .toList();
            List<ItemKey> keys = keys(wanted, tablesOf);
            return call.execute(
                    TableDemand.ofGet(tablesOf.getFirst(), keys.getFirst(), keys.size()),
                    () -> plans(wanted, tablesOf, keys),
                    () -> read(call, wanted, tablesOf, keys));
        });
    }

    private static List<ItemPlan> plans(
            List<? extends RequestedItem> wanted, List<TableAccess> tablesOf, List<ItemKey> keys) {
        return IntStream.range(0, keys.size())
                .mapToObj(i -> ItemPlan.ofReads(
                        tablesOf.get(i), List.of(keys.get(i)), wanted.get(i).options()))
                .toList();
    }

    private CompletionStage<Found> read(
            Call call, List<? extends RequestedItem> wanted, List<TableAccess> tablesOf, List<ItemKey> keys) {
        MeteredReads reads = call.reads(groups);
        ThrottlingErrors.checkTransaction(IntStream.range(0, keys.size())
                .mapToObj(i -> tablesOf.get(i)
                        .admission()
                        .rejection(call, null, Units.READ, keys.get(i).key()))
                .toList());
        tablesOf.forEach(table -> table.admission().payRead(null));
        return transactions
                .read(keys, (group, read) -> reads.read(group, read, true))
                .thenApply(outcome -> switch (outcome) {
                    case ReadOutcome.Items(var items) -> {
                        countReads(call, tablesOf, keys, items);
                        yield found(wanted, items);
                    }
                    case ReadOutcome.Conflicts(var conflicts) -> throw cancelled(call, tablesOf, conflicts);
                    case ReadOutcome.NoSuchTable() -> throw new TableLookup.OutdatedException(ApiError.tableNotFound());
                });
    }

    private static List<ItemKey> keys(List<? extends RequestedItem> wanted, List<TableAccess> tablesOf) {
        List<ItemKey> keys = new ArrayList<>();
        List<CancellationReason> reasons = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            RequestedItem one = wanted.get(i);
            TableAccess table = tablesOf.get(i);
            one.check(table);
            try {
                keys.add(one.key(table));
                reasons.add(CancellationReason.NONE);
            } catch (ApiError | ExpressionException rejected) {
                reasons.add(CancellationReason.validation(rejected.getMessage()));
            }
        }
        TransactWriter.checkDistinct(keys.stream());
        if (keys.size() < wanted.size()) {
            throw TransactWriter.invalidAction(reasons);
        }
        return keys;
    }

    private static void countReads(Call call, List<TableAccess> tablesOf, List<ItemKey> keys, List<Bytes> items) {
        for (int i = 0; i < items.size(); i++) {
            CapacityUnits units = TransactWriter.transactReadUnits(items.get(i));
            call.recordRead(tablesOf.get(i), units);
            tablesOf.get(i).admission().countAccess(null, keys.get(i).key(), units.table());
        }
    }

    private static ApiError cancelled(Call call, List<TableAccess> tablesOf, List<Boolean> conflicts) {
        List<CancellationReason> reasons = new ArrayList<>();
        for (int i = 0; i < conflicts.size(); i++) {
            if (conflicts.get(i)) {
                call.recordTransactionConflict(tablesOf.get(i));
            }
            reasons.add(conflicts.get(i) ? CancellationReason.conflict() : CancellationReason.NONE);
        }
        return ApiError.transactionCanceled(reasons);
    }

    private static Found found(List<? extends RequestedItem> wanted, List<Bytes> items) {
        long bytes = items.stream()
                .mapToLong(item -> item == null ? 0 : ItemCodec.sizeBytes(item.array()))
                .sum();
        if (bytes > RESPONSE_MAX_BYTES) {
            throw ApiError.validation("Payload in response is too large.");
        }
        List<FoundItem> found = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            found.add(new FoundItem(
                    wanted.get(i).table(), items.get(i), wanted.get(i).options()));
        }
        return new Found(found);
    }
}
