package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.transaction.ConflictRetries;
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
 * Has one item written and answers: what PutItem, UpdateItem and DeleteItem have in common.
 *
 * @param conflicts what to do when a transaction has locked the item
 */
record ItemWriter(TableLookup tables, Groups groups, ConflictRetries conflicts) {
    /**
     * The write that a request wants.
     *
     * @param attributes the item or its key
     * @param key checks {@code attributes} against the table and finds the item's place
     * @param command completes the command, having checked what else depends on the table
     * @param refusal what it is refused with in any case, once its condition has held; null when nothing is wrong
     */
    record Wish(
            Map<String, AttributeValue> attributes,
            Function<TableAccess, ItemKey> key,
            BiFunction<TableAccess, ItemWrite, Command.OfItem> command,
            ApiError refusal) {}

    /** All that a request asks for. */
    record Asked(WriteOptions options, Wish wish) {}

    /** {@code reading} finds out what a request asks for; it looks at nothing but the request. */
    CompletionStage<Operation.Answer> write(Call call, Function<Structure, Asked> reading) {
        Asked asked = read(call.request(), reading);
        WriteOptions options = asked.options();
        Wish wish = asked.wish();
        return tables.withTable(call, table -> {
            ItemKey key = wish.key().apply(table);
            if (wish.refusal() != null) {
                return refuse(call, table, options.write(table, key), wish.refusal());
            }
            Command.OfItem command = wish.command().apply(table, options.write(table, key));
            WriteAnswer answer = new WriteAnswer(call.request().string("TableName"), table, options, wish.attributes());
            return write(call, table, command, options.returnValues())
                    .thenApply(reply -> answer.of(counted(call, table, reply, WriteAnswer::written)));
        });
    }

    private static Asked read(Structure request, Function<Structure, Asked> reading) {
        try {
            return reading.apply(request);
        } catch (ApiError refused) {
            throw Validation.detected(request, refused);
        } catch (ExpressionException refused) {
            throw Validation.detected(request, ApiError.validation(refused.getMessage()));
        }
    }

    /** Refuses a write, with its condition if that does not hold: it is looked at first. */
    private CompletionStage<Operation.Answer> refuse(Call call, TableAccess table, ItemWrite write, ApiError refusal) {
        if (write.condition() == null) {
            throw refusal;
        }
        return write(call, table, new Command.CheckItem(write), ReturnValues.NONE)
                .thenApply(reply -> {
                    WriteAnswer.written(reply);
                    throw refusal;
                });
    }

    /**
     * What a reply says to have been written; tells the call.
     *
     * @param written throws what stands in the way
     */
    static Reply.Written counted(Call call, TableAccess table, Reply reply, Function<Reply, Reply.Written> written) {
        if (reply instanceof Reply.TransactionConflict) {
            call.hasMetTransaction(table);
        }
        Reply.Written done = written.apply(reply);
        call.hasWritten(table, table.unitsWithoutGlobal(done.footprint()));
        return done;
    }

    /** Authorizes a command on one item and submits it. */
    CompletionStage<Reply> write(Call call, TableAccess table, Command.OfItem command, ReturnValues returnValues) {
        return call.execute(
                () -> List.of(ItemPlan.ofWrite(table, command, returnValues)), () -> submit(call, table, command));
    }

    /**
     * The reply to an authorized command on one item of a table, after a while when a transaction has locked it. Fails
     * with an {@code ApiError} when capacity is used up.
     */
    CompletionStage<Reply> submit(Call call, TableAccess table, Command.OfItem command) {
        call.checkAuthorized();
        if (!table.admission().isLimited()) {
            return write(call, command);
        }
        WriteAdmission admission = new WriteAdmission(call, groups, 1);
        return admission.refusal(table, command).thenCompose(refusal -> {
            if (refusal != null) {
                throw refusal;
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
                () -> groups.write(groups.groupOf(key.hash()), command, attempt),
                Reply.TransactionConflict.class::isInstance);
    }

    /**
     * As {@link #submit}, for several items, each by itself; together they take one entry of each group's log.
     *
     * @param tables whose items they are, in the order of the commands
     */
    CompletionStage<List<Batch.Outcome<Reply>>> submitAll(
            Call call, List<TableAccess> tables, List<Command.OfItem> commands) {
        call.checkAuthorized();
        if (tables.stream().noneMatch(table -> table.admission().isLimited())) {
            return writeAll(call, commands);
        }
        WriteAdmission admission = new WriteAdmission(call, groups, 1);
        return admission.beginEach(tables, commands).thenCompose(refusals -> {
            List<Integer> begun = IntStream.range(0, commands.size())
                    .filter(i -> refusals.get(i) == null)
                    .boxed()
                    .toList();
            return writeAll(call, begun.stream().map(commands::get).toList()).thenApply(done -> {
                List<Batch.Outcome<Reply>> outcomes = new ArrayList<>();
                refusals.forEach(refusal -> outcomes.add(new Batch.Outcome<>(null, refusal)));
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
        return new GroupedWrites(groups, call.attempt("items"), commands).run(conflicts);
    }
}
