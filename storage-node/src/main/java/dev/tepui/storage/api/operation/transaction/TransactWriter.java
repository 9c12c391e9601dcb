package dev.tepui.storage.api.operation.transaction;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.ReturnValues;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.item.GetItem;
import dev.tepui.storage.api.operation.item.TableWriteTotals;
import dev.tepui.storage.api.operation.item.WriteAdmission;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.Transactions;
import dev.tepui.storage.pool.request.transaction.WriteOutcome;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Executes the actions of a write transaction, and translates the outcome to DynamoDB's results and errors. */
public record TransactWriter(TableLookup tables, Groups groups, Transactions transactions) {
    /** Source: DynamoDB's limits. */
    private static final long PAYLOAD_MAX_BYTES = 4L << 20;

    /**
     * The options of a transaction request.
     *
     * @param token the ClientRequestToken, or null
     * @param digest the digest of the actions; null without a token
     */
    public record RequestedTransaction(String token, Bytes digest, Capacity capacity) {}

    /**
     * The result of a committed transaction.
     *
     * @param tables the write totals per table; empty if an earlier request already committed it
     * @param units the consumed units, keyed by the table names in the request
     * @param kind the response member that duplicates these units
     */
    public record Written(List<TableWriteTotals> tables, Map<String, CapacityUnits> units, String kind) {
        /** Writes the member ConsumedCapacity, if it was requested. */
        public void writeCapacity(JsonOutput out, Capacity capacity) {
            capacity.writeElements(out, units, kind);
        }
    }

    /** An action, resolved against its table. */
    private record ResolvedAction(TransactAction action, TableAccess table, Command.OfItem command) {
        ItemPlan plan() {
            return ItemPlan.ofWrite(table, command, ReturnValues.NONE);
        }
    }

    /** Completes when all actions are committed, or fails with the cancellation reasons. */
    public CompletionStage<Written> write(
            Call call, List<? extends TransactAction> actions, RequestedTransaction wanted) {
        List<String> names = names(actions.stream().map(TransactAction::table));
        return tables.withTables(call, names, found -> {
            List<ResolvedAction> placed = placed(actions, names, found);
            ResolvedAction first = placed.getFirst();
            return call.execute(
                    TableDemand.ofWrite(
                            call, first.table(), first.command().write().key(), placed.size()),
                    () -> placed.stream().map(ResolvedAction::plan).toList(),
                    () -> submit(call, placed, wanted));
        });
    }

    private CompletionStage<Written> submit(Call call, List<ResolvedAction> placed, RequestedTransaction wanted) {
        List<TableAccess> tablesOf = placed.stream().map(ResolvedAction::table).toList();
        tablesOf.forEach(TableAccess::checkWritable);
        List<Command.OfItem> commands =
                placed.stream().map(ResolvedAction::command).toList();
        call.cache().recordWrites(commands);
        WriteAdmission admission = new WriteAdmission(call, groups, 2);
        return admission
                .beginAll(tablesOf, commands)
                .thenCompose(begun -> transactions.write(
                        commands, call.account().qualify(wanted.token()), wanted.digest(), call.timeline()))
                .thenCompose(outcome -> switch (outcome) {
                    case WriteOutcome.Committed(var writes) -> {
                        for (int i = 0; i < writes.size(); i++) {
                            admission.end(tablesOf.get(i), commands.get(i), writes.get(i));
                        }
                        Written written = written(placed, writes);
                        written.tables().forEach(table -> table.countTwice(call));
                        yield CompletableFuture.completedFuture(written);
                    }
                    case WriteOutcome.Repeated() -> repeated(call, placed, wanted.capacity());
                    case WriteOutcome.Cancelled(var outcomes) -> throw cancelled(call, placed, outcomes);
                    case WriteOutcome.TokenRejected(var problem) ->
                        throw switch (problem) {
                            case MISMATCH -> ApiError.idempotentParameterMismatch();
                            case IN_PROGRESS -> ApiError.transactionInProgress();
                        };
                });
    }

    /** The distinct names, in order of first occurrence. */
    static List<String> names(Stream<String> tables) {
        return tables.distinct().toList();
    }

    private static List<ResolvedAction> placed(
            List<? extends TransactAction> actions, List<String> names, List<TableAccess> found) {
        List<ResolvedAction> placed = new ArrayList<>();
        List<CancellationReason> reasons = new ArrayList<>();
        List<ItemKey> keys = new ArrayList<>();
        for (TransactAction action : actions) {
            TableAccess table = found.get(names.indexOf(action.table()));
            action.check(table);
            try {
                Command.OfItem command = action.command(table);
                placed.add(new ResolvedAction(action, table, command));
                reasons.add(CancellationReason.NONE);
                keys.add(command.write().key());
            } catch (ApiError | ExpressionException rejected) {
                reasons.add(CancellationReason.validation(rejected.getMessage()));
                keyIfValid(action, table).ifPresent(keys::add);
            }
        }
        checkDistinct(keys.stream());
        if (placed.size() < actions.size()) {
            throw invalidAction(reasons);
        }
        long bytes = placed.stream()
                .mapToLong(action -> payloadBytes(action.command()))
                .sum();
        if (bytes > PAYLOAD_MAX_BYTES) {
            throw ApiError.validation("Transaction payload size cannot exceed 4MB. Payload Size: " + bytes);
        }
        return placed;
    }

    /** The key of a rejected action; empty if the key itself is the reason. */
    private static Optional<ItemKey> keyIfValid(TransactAction action, TableAccess table) {
        try {
            return Optional.of(table.keyOf(table.keyAttributes(action.attributes(table))));
        } catch (ApiError | ExpressionException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Cancels a transaction with actions that do not match their tables. As in DynamoDB, only the first is reported.
     */
    static ApiError invalidAction(List<CancellationReason> reasons) {
        List<CancellationReason> reported = new ArrayList<>();
        boolean isReported = false;
        for (CancellationReason reason : reasons) {
            reported.add(isReported ? CancellationReason.NONE : reason);
            isReported |= !reason.equals(CancellationReason.NONE);
        }
        return ApiError.transactionCanceled(reported);
    }

    /** Rejects a transaction that names an item twice. */
    static void checkDistinct(Stream<ItemKey> keys) {
        Set<ItemKey> seen = new HashSet<>();
        if (!keys.allMatch(seen::add)) {
            throw ApiError.validation("Transaction request cannot include multiple operations on one item");
        }
    }

    private static long payloadBytes(Command.OfItem command) {
        return command instanceof Command.PutItem put
                ? ItemCodec.sizeBytes(put.item().array())
                : command.write().key().key().array().length;
    }

    private static Written written(List<ResolvedAction> placed, List<Reply.Written> writes) {
        Map<String, TableWriteTotals> tables = new LinkedHashMap<>();
        for (int i = 0; i < placed.size(); i++) {
            ResolvedAction action = placed.get(i);
            tables.computeIfAbsent(action.action().table(), name -> new TableWriteTotals(name, action.table()))
                    .take(
                            action.action().attributes(action.table()),
                            writes.get(i).footprint());
        }
        Map<String, CapacityUnits> units = new LinkedHashMap<>();
        tables.forEach((name, table) -> units.put(name, table.units().twice()));
        return new Written(List.copyOf(tables.values()), units, "WriteCapacityUnits");
    }

    /** A retry of a committed transaction consumes the capacity of reading its items. Source: the API reference. */
    private CompletionStage<Written> repeated(Call call, List<ResolvedAction> placed, Capacity capacity) {
        if (capacity == Capacity.NONE) {
            return CompletableFuture.completedFuture(new Written(List.of(), Map.of(), null));
        }
        MeteredReads reads = call.reads(groups);
        List<CompletableFuture<Bytes>> items = placed.stream()
                .map(action -> action.command().write().key())
                .map(key -> reads.read(groups.groupOf(key.hash()), new Read.GetItem(key), true)
                        .thenApply(GetItem::item)
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(items.toArray(CompletableFuture[]::new)).thenApply(all -> {
            Map<String, CapacityUnits> units = new LinkedHashMap<>();
            for (int i = 0; i < items.size(); i++) {
                units.merge(
                        placed.get(i).action().table(),
                        transactReadUnits(items.get(i).join()),
                        CapacityUnits::plus);
            }
            return new Written(List.of(), units, "ReadCapacityUnits");
        });
    }

    /** The units for reading an item, which may be null, in a transaction. */
    static CapacityUnits transactReadUnits(Bytes item) {
        long bytes = item == null ? 0 : ItemCodec.sizeBytes(item.array());
        return CapacityUnits.ofTable(Capacity.readUnits(bytes, true)).twice();
    }

    private static RuntimeException cancelled(Call call, List<ResolvedAction> placed, List<Reply> outcomes) {
        if (outcomes.stream().anyMatch(Reply.NoSuchTable.class::isInstance)) {
            return new TableLookup.OutdatedException(ApiError.tableNotFound());
        }
        List<CancellationReason> reasons = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof Reply.TransactionConflict) {
                call.recordTransactionConflict(placed.get(i).table());
            }
            reasons.add(reason(placed.get(i).action(), outcomes.get(i)));
        }
        return ApiError.transactionCanceled(reasons);
    }

    private static CancellationReason reason(TransactAction action, Reply outcome) {
        return switch (outcome) {
            case Reply.Written ignored -> CancellationReason.NONE;
            case Reply.ConditionFailed(var item) -> action.conditionFailed(item);
            case Reply.TransactionConflict() -> CancellationReason.conflict();
            case Reply.Rejected(var kind, var message)
            when kind == Reply.Rejected.Kind.VALIDATION ->
                CancellationReason.validation(
                        message.equals(ItemSize.NESTING_EXCEEDED) ? ItemSize.ITEM_TOO_DEEP : message);
            case Reply.Rejected(var kind, var message)
            when kind == Reply.Rejected.Kind.ITEM_COLLECTION_SIZE_LIMIT ->
                new CancellationReason("ItemCollectionSizeLimitExceeded", message, null);
            default -> throw new IllegalStateException("unexpected outcome of a transaction action: " + outcome);
        };
    }
}
