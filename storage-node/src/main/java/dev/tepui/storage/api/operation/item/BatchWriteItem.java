package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * BatchWriteItem: puts and deletes items in several tables, each independently. A write that failed in its group or has
 * an unknown outcome is returned as unprocessed, because it is safe to retry.
 */
public final class BatchWriteItem implements Operation {
    /** Source: DynamoDB's limits. */
    private static final int WRITES_MAX = 25;

    private final TableLookup tables;
    private final ItemWriter writer;

    /**
     * One write.
     *
     * @param attributes the item, or the key of the item to delete
     * @param item the encoded item; null for a delete
     */
    private record Write(Map<String, AttributeValue> attributes, Bytes item) {
        static Write of(Structure request) {
            Structure put = request.structure("PutRequest");
            Structure delete = request.structure("DeleteRequest");
            if ((put == null) == (delete == null)) {
                // DynamoDB uses this message even if neither is set.
                throw ApiError.validation("Supplied AttributeValue has more than one datatypes set, "
                        + "must contain exactly one of the supported datatypes");
            }
            if (put == null) {
                return new Write(RequestReader.attributes(delete, delete.shape().require("Key")), null);
            }
            Map<String, AttributeValue> attributes =
                    RequestReader.attributes(put, put.shape().require("Item"));
            return new Write(attributes, PutItem.encode(attributes));
        }

        ItemKey key(TableAccess table) {
            return item == null ? table.keyOf(attributes) : table.keyOfBatched(attributes);
        }

        Command.OfItem command(TableAccess table, ItemKey key, Capacity capacity) {
            ItemWrite write = new ItemWrite(
                    key, null, ItemWrite.Returns.NOTHING, table.localIndexes(), table.countedIndexes(capacity));
            return item == null ? new Command.DeleteItem(write) : new Command.PutItem(write, item);
        }

        void write(JsonOutput out) {
            out.beginObject()
                    .name(item == null ? "DeleteRequest" : "PutRequest")
                    .beginObject()
                    .name(item == null ? "Key" : "Item");
            out.item(attributes);
            out.endObject().endObject();
        }
    }

    /** The writes to one table. {@code name} is spelled as in the request. */
    private record RequestedWrite(String name, List<Write> writes) {}

    public BatchWriteItem(TableLookup tables, ItemWriter writer) {
        this.tables = tables;
        this.writer = writer;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        List<RequestedWrite> wanted = wanted((Map<?, ?>) request.get("RequestItems"));
        List<String> names = wanted.stream().map(part -> part.name()).toList();
        Capacity capacity = Capacity.of(request);
        boolean metrics = "SIZE".equals(request.string("ReturnItemCollectionMetrics"));
        return tables.withTables(call, names, found -> {
            List<Command.OfItem> commands = commands(wanted, found, capacity);
            TableDemand demand = TableDemand.ofWrite(
                    call, found.getFirst(), commands.getFirst().write().key(), commands.size());
            return call.execute(
                            demand,
                            () -> plans(wanted, found, commands),
                            () -> write(call, tables(wanted, found), commands))
                    .thenApply(outcomes -> {
                        List<Part> parts = parts(wanted, found, outcomes);
                        parts.forEach(part -> part.count(call));
                        return out -> write(out, parts, capacity, metrics);
                    });
        });
    }

    /** One plan for each table, as in IAM. */
    private static List<ItemPlan> plans(
            List<RequestedWrite> wanted, List<TableAccess> found, List<Command.OfItem> commands) {
        List<ItemPlan> plans = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < wanted.size(); i++) {
            int to = from + wanted.get(i).writes().size();
            plans.add(ItemPlan.ofBatch(found.get(i), commands.subList(from, to)));
            from = to;
        }
        return plans;
    }

    private static List<RequestedWrite> wanted(Map<?, ?> requestItems) {
        int count = requestItems.values().stream()
                .mapToInt(requests -> ((List<?>) requests).size())
                .sum();
        if (count > WRITES_MAX) {
            throw ApiError.validation("Too many items requested for the BatchWriteItem call");
        }
        List<RequestedWrite> wanted = new ArrayList<>();
        requestItems.forEach((name, requests) -> wanted.add(new RequestedWrite(
                (String) name,
                ((List<?>) requests)
                        .stream().map(request -> Write.of((Structure) request)).toList())));
        return wanted;
    }

    /** The table of each write. */
    private static List<TableAccess> tables(List<RequestedWrite> wanted, List<TableAccess> found) {
        List<TableAccess> tables = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            tables.addAll(Collections.nCopies(wanted.get(i).writes().size(), found.get(i)));
        }
        return tables;
    }

    private static List<Command.OfItem> commands(
            List<RequestedWrite> wanted, List<TableAccess> found, Capacity capacity) {
        List<Command.OfItem> commands = new ArrayList<>();
        Set<ItemKey> seen = new HashSet<>();
        for (int i = 0; i < wanted.size(); i++) {
            TableAccess table = found.get(i);
            for (Write write : wanted.get(i).writes()) {
                ItemKey key = write.key(table);
                if (!seen.add(key)) {
                    throw ApiError.validation("Provided list of item keys contains duplicates");
                }
                commands.add(write.command(table, key, capacity));
            }
        }
        return commands;
    }

    private CompletionStage<List<Batch.Outcome<Reply>>> write(
            Call call, List<TableAccess> tablesOf, List<Command.OfItem> commands) {
        return writer.submitAll(call, tablesOf, commands).thenApply(replies -> {
            List<Batch.Outcome<Reply>> outcomes = deferMissingTables(replies);
            outcomes.stream().filter(outcome -> !outcome.failed()).forEach(outcome -> checked(outcome.value()));
            return Batch.requireResponse(outcomes);
        });
    }

    /**
     * Leaves the writes to a replaced or deleted table unprocessed if another write has succeeded. {@link TableLookup}
     * would otherwise run that write again, and overwrite later updates of its item.
     */
    private static List<Batch.Outcome<Reply>> deferMissingTables(List<Batch.Outcome<Reply>> outcomes) {
        if (outcomes.stream().noneMatch(outcome -> outcome.value() instanceof Reply.Written)) {
            return outcomes;
        }
        return outcomes.stream()
                .map(outcome -> outcome.value() instanceof Reply.NoSuchTable
                        ? new Batch.Outcome<Reply>(null, ApiError.tableNotFound())
                        : outcome)
                .toList();
    }

    /** Throws for a failed write, except for a transaction conflict. */
    private static Reply checked(Reply reply) {
        return reply instanceof Reply.TransactionConflict ? reply : WriteResponse.written(reply);
    }

    /** Assigns the outcomes to the tables of their writes. */
    private static List<Part> parts(
            List<RequestedWrite> wanted, List<TableAccess> found, List<Batch.Outcome<Reply>> outcomes) {
        List<Part> parts = new ArrayList<>();
        Iterator<Batch.Outcome<Reply>> next = outcomes.iterator();
        for (int i = 0; i < wanted.size(); i++) {
            Part part = new Part(wanted.get(i).name(), found.get(i));
            parts.add(part);
            for (Write write : wanted.get(i).writes()) {
                part.take(write, next.next());
            }
        }
        return parts;
    }

    private static void write(JsonOutput out, List<Part> parts, Capacity capacity, boolean metrics) {
        out.beginObject().name("UnprocessedItems").beginObject();
        parts.forEach(part -> part.writeUnprocessed(out));
        out.endObject();
        if (metrics) {
            TableWriteTotals.writeCollections(
                    out, parts.stream().map(part -> part.written).toList());
        }
        if (capacity != Capacity.NONE) {
            out.name("ConsumedCapacity").beginArray();
            parts.forEach(part -> capacity.writeElement(out, part.written.name(), part.written.units()));
            out.endArray();
        }
        out.endObject();
    }

    /** The part of the response for one table. */
    private static final class Part {
        private final TableWriteTotals written;
        private final List<Write> unprocessed = new ArrayList<>();
        private final TableAccess table;
        private int locked;

        Part(String name, TableAccess table) {
            this.table = table;
            written = new TableWriteTotals(name, table);
        }

        /** An item that a transaction has locked is left unprocessed. */
        void take(Write write, Batch.Outcome<Reply> outcome) {
            if (outcome.failed() || outcome.value() instanceof Reply.TransactionConflict) {
                unprocessed.add(write);
                locked += outcome.failed() ? 0 : 1;
            } else {
                written.take(
                        write.attributes(),
                        WriteResponse.written(outcome.value()).footprint());
            }
        }

        void count(Call call) {
            call.recordWrite(table, written.units().withoutGlobal());
            for (int i = 0; i < locked; i++) {
                call.recordTransactionConflict(table);
            }
        }

        void writeUnprocessed(JsonOutput out) {
            if (!unprocessed.isEmpty()) {
                out.name(written.name()).beginArray();
                unprocessed.forEach(write -> write.write(out));
                out.endArray();
            }
        }
    }
}
