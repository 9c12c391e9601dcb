package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReturnValues;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ConflictRetries;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.Validation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Executes a single-item write and builds its response. Shared by PutItem, UpdateItem and DeleteItem.
 *
 * @param conflicts the retry policy for an item that a transaction has locked
 */
public record ItemWriter(TableLookup tables, Groups groups, ConflictRetries conflicts) {
    /**
     * A requested write, before it is resolved against its table.
     *
     * @param attributes the item or its key
     * @param key validates {@code attributes} against the table and encodes the item's key
     * @param command builds the command, after the remaining table-dependent checks
     * @param rejection the error that rejects the write even if its condition holds; null if the write is valid
     */
    public record WriteIntent(
            Map<String, AttributeValue> attributes,
            Function<TableAccess, ItemKey> key,
            BiFunction<TableAccess, ItemWrite, Command.OfItem> command,
            ApiError rejection) {}

    /** A parsed write request. */
    record ParsedWrite(WriteOptions options, WriteIntent intent) {}

    /** {@code reading} parses the request, and depends on nothing else. */
    CompletionStage<Operation.ResponseBody> write(Call call, Function<Structure, ParsedWrite> reading) {
        ParsedWrite asked = read(call.request(), reading);
        WriteOptions options = asked.options();
        WriteIntent wish = asked.intent();
        return tables.withTable(call, table -> {
            ItemKey key = wish.key().apply(table);
            if (wish.rejection() != null) {
                return reject(call, table, options.write(table, key), wish.rejection());
            }
            Command.OfItem command = wish.command().apply(table, options.write(table, key));
            WriteResponse response =
                    new WriteResponse(call.request().string("TableName"), table, options, wish.attributes());
            return write(call, table, command, options.returnValues())
                    .thenApply(reply -> response.of(counted(call, table, reply, WriteResponse::written)));
        });
    }

    private static ParsedWrite read(Structure request, Function<Structure, ParsedWrite> reading) {
        try {
            return reading.apply(request);
        } catch (ApiError rejected) {
            throw Validation.detected(request, rejected);
        } catch (ExpressionException rejected) {
            throw Validation.detected(request, ApiError.validation(rejected.getMessage()));
        }
    }

    /** Rejects a write. Its condition is evaluated first, and a failed condition takes precedence. */
    private CompletionStage<Operation.ResponseBody> reject(
            Call call, TableAccess table, ItemWrite write, ApiError rejection) {
        if (write.condition() == null) {
            throw rejection;
        }
        return write(call, table, new Command.CheckItem(write), ReturnValues.NONE)
                .thenApply(reply -> {
                    WriteResponse.written(reply);
                    throw rejection;
                });
    }

    /**
     * Extracts the successful write from a reply, and records its usage in the call.
     *
     * @param written throws if the write failed
     */
    public static Reply.Written counted(
            Call call, TableAccess table, Reply reply, Function<Reply, Reply.Written> written) {
        if (reply instanceof Reply.TransactionConflict) {
            call.recordTransactionConflict(table);
        }
        Reply.Written done = written.apply(reply);
        call.recordWrite(table, table.unitsWithoutGlobal(done.footprint()));
        return done;
    }

    /** Authorizes a command on one item and submits it. */
    public CompletionStage<Reply> write(
            Call call, TableAccess table, Command.OfItem command, ReturnValues returnValues) {
        return call.execute(
                TableDemand.ofWrite(call, table, command.write().key(), 1),
                () -> List.of(ItemPlan.ofWrite(table, command, returnValues)),
                () -> submit(call, table, command));
    }

    /**
     * Submits an authorized command on one item, retrying briefly if a transaction has locked it. Fails with an
     * {@code ApiError} if capacity is exhausted.
     */
    CompletionStage<Reply> submit(Call call, TableAccess table, Command.OfItem command) {
        call.checkAuthorized();
        table.checkWritable();
        call.cache().recordWrites(List.of(command));
        if (!table.admission().metersWrites()) {
            return write(call, command);
        }
        WriteAdmission admission = new WriteAdmission(call, groups, 1);
        return admission.rejection(table, command).thenCompose(rejection -> {
            if (rejection != null) {
                throw rejection;
            }
            admission.begin(table, command);
            return write(call, command).thenApply(reply -> {
                admission.end(table, command, reply);
                return reply;
            });
        });
    }

    private CompletionStage<Reply> write(Call call, Command.OfItem command) {
        ItemKey key = command.write().key();
        Attempt attempt = call.attempt(key);
        return conflicts.run(
                () -> groups.timedBy(call.timeline()).write(groups.groupOf(key.hash()), command, attempt),
                Reply.TransactionConflict.class::isInstance);
    }

    /**
     * Like {@link #submit}, for several independent items. Together they use one log entry per group.
     *
     * @param tables the table of each command, in order
     */
    CompletionStage<List<Batch.Outcome<Reply>>> submitAll(
            Call call, List<TableAccess> tables, List<Command.OfItem> commands) {
        call.checkAuthorized();
        tables.forEach(TableAccess::checkWritable);
        call.cache().recordWrites(commands);
        if (tables.stream().noneMatch(table -> table.admission().metersWrites())) {
            return writeAll(call, commands);
        }
        WriteAdmission admission = new WriteAdmission(call, groups, 1);
        return admission.beginEach(tables, commands).thenCompose(rejections -> {
            List<Integer> begun = IntStream.range(0, commands.size())
                    .filter(i -> rejections.get(i) == null)
                    .boxed()
                    .toList();
            return writeAll(call, begun.stream().map(commands::get).toList()).thenApply(done -> {
                List<Batch.Outcome<Reply>> outcomes = new ArrayList<>();
                rejections.forEach(rejection -> outcomes.add(new Batch.Outcome<>(null, rejection)));
                for (int i = 0; i < begun.size(); i++) {
                    int number = begun.get(i);
                    outcomes.set(number, done.get(i));
                    admission.end(
                            tables.get(number),
                            commands.get(number),
                            done.get(i).value());
                }
                return outcomes;
            });
        });
    }

    private CompletionStage<List<Batch.Outcome<Reply>>> writeAll(Call call, List<Command.OfItem> commands) {
        return new GroupedWrites(groups.timedBy(call.timeline()), call.attempt("items"), commands).run(conflicts);
    }
}
