package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.ThrottlingErrors;
import dev.tepui.storage.api.operation.item.GetItem;
import dev.tepui.storage.api.operation.item.ItemWriter;
import dev.tepui.storage.feature.partiql.compiler.FullPrimaryKey;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * BatchExecuteStatement: executes single-item PartiQL statements, which must be all reads or all writes. Each runs
 * independently, and its error is reported at its position in the response.
 */
public final class BatchExecuteStatement implements Operation {
    private final TableLookup tables;
    private final Groups groups;
    private final StatementWriter writer;

    /**
     * The result of one statement.
     *
     * @param table the table's name; null if the statement's item could not be determined
     * @param item writes the returned item; null if there is none
     * @param units null if the statement failed
     * @param error null if the statement succeeded
     */
    private record Response(String table, Consumer<JsonOutput> item, CapacityUnits units, ApiError error) {
        static Response failed(CompiledStatement part, boolean found, ApiError error) {
            return new Response(found ? StatementText.tableOf(part.statement()) : null, null, null, error);
        }
    }

    /** A single-item SELECT, resolved against its table. */
    private record BatchEntry(ItemKey key, ReadOptions options) {}

    public BatchExecuteStatement(TableLookup tables, Groups groups, ItemWriter writer) {
        this.tables = tables;
        this.groups = groups;
        this.writer = new StatementWriter(tables, writer);
    }

    @Override
    public List<RequestStatement> compile(Structure request) {
        return CompiledStatement.allOf(request.structures("Statements"));
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Capacity capacity = Capacity.of(call.request());
        List<CompiledStatement> parts = CompiledStatement.of(call);
        checkKind(parts);
        List<Integer> all = IntStream.range(0, parts.size()).boxed().toList();
        return forEach(all, i -> key(call, parts.get(i))).thenCompose(keys -> {
            checkDistinct(keys);
            return forEach(all, i -> execute(call, parts.get(i), keys.get(i), capacity))
                    .thenApply(responses -> {
                        label(call, responses);
                        return out -> write(out, responses, capacity);
                    });
        });
    }

    private static void checkKind(List<CompiledStatement> parts) {
        Set<Boolean> kinds = new HashSet<>();
        for (CompiledStatement part : parts) {
            if (part.isValid()) {
                kinds.add(part.statement().isRead());
            }
        }
        if (kinds.size() > 1) {
            throw ApiError.validation("Read and write requests together in the same batch is not supported.");
        }
    }

    private static void checkDistinct(List<Optional<ItemKey>> keys) {
        Set<ItemKey> seen = new HashSet<>();
        for (Optional<ItemKey> key : keys) {
            if (key.isPresent() && !seen.add(key.get())) {
                throw ApiError.validation("Provided list of item keys contains duplicates");
            }
        }
    }

    /** A multi-table request gets no table label. */
    private static void label(Call call, List<Response> responses) {
        Set<String> names = new HashSet<>();
        responses.forEach(response -> names.add(response.table()));
        if (names.size() > 1) {
            call.table(null);
        }
    }

    /** Runs {@code work} for all statement numbers concurrently. A batch has at most 25. */
    private static <T> CompletionStage<List<T>> forEach(
            List<Integer> numbers, Function<Integer, CompletionStage<T>> work) {
        List<CompletableFuture<T>> running = numbers.stream()
                .map(number -> work.apply(number).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
                .thenApply(done -> running.stream().map(CompletableFuture::join).toList());
    }

    /**
     * The item that a statement addresses; empty if the statement is invalid, which its execution reports. The
     * statement is authorized here too, so that a denial fails the batch before any statement runs.
     */
    private CompletionStage<Optional<ItemKey>> key(Call call, CompiledStatement part) {
        return attempt(
                call,
                part,
                statement -> tables.withTables(call, List.of(StatementText.tableOf(statement)), found -> {
                    TableAccess table = found.get(0);
                    ItemKey key = statement instanceof Statement.Select select
                            ? wanted(table, select, part.request()).key()
                            : StatementWriter.key(table, statement);
                    int items = CompiledStatement.of(call).size();
                    TableDemand demand = statement.isRead()
                            ? TableDemand.ofGet(table, key, items)
                            : TableDemand.ofWrite(call, table, key, items);
                    return call.execute(
                            demand,
                            () -> plans(table, part),
                            () -> CompletableFuture.completedFuture(Optional.of(key)));
                }),
                error -> Optional.empty());
    }

    /** No plan if the statement does not match the table, because it is then not executed. */
    private static List<ItemPlan> plans(TableAccess table, CompiledStatement part) {
        try {
            if (part.statement() instanceof Statement.Select select) {
                BatchEntry wanted = wanted(table, select, part.request());
                return List.of(ItemPlan.ofReads(table, List.of(wanted.key()), wanted.options()));
            }
            StatementWriter.Prepared write =
                    StatementWriter.prepare(table, part.statement(), asked(part, Capacity.NONE));
            return List.of(ItemPlan.ofWrite(table, write.command(), write.returnValues()));
        } catch (ApiError | ExpressionException invalid) {
            return List.of();
        }
    }

    private CompletionStage<Response> execute(
            Call call, CompiledStatement part, Optional<ItemKey> key, Capacity capacity) {
        return attempt(
                call,
                part,
                statement -> statement instanceof Statement.Select select
                        ? read(call, select, part.request())
                        : writer.write(call, statement, asked(part, capacity))
                                .thenApply(BatchExecuteStatement::written),
                error -> Response.failed(part, key.isPresent(), error));
    }

    private static StatementWriter.ParsedStatementWrite asked(CompiledStatement part, Capacity capacity) {
        return new StatementWriter.ParsedStatementWrite(StatementText.wantsItemOnFailure(part.request()), capacity);
    }

    /** A client error or group failure becomes the statement's outcome. A denial or a bug fails the batch. */
    private <T> CompletionStage<T> attempt(
            Call call,
            CompiledStatement part,
            Function<Statement, CompletionStage<T>> work,
            Function<ApiError, T> failed) {
        CompletionStage<T> attempt =
                MultiAttributeKeys.check(call, tables, part).thenCompose(checked -> work.apply(part.statement()));
        return attempt.exceptionallyCompose(failure -> ApiErrorMapper.toApiError(failure)
                .filter(error -> !error.type().isAccessError())
                .<CompletionStage<T>>map(error -> CompletableFuture.completedFuture(failed.apply(error)))
                .orElseGet(() -> CompletableFuture.failedFuture(failure)));
    }

    private static Response written(StatementWriter.Outcome outcome) {
        return new Response(
                outcome.table().localName(),
                outcome.returnValues().attributes(outcome.written()),
                outcome.units(),
                null);
    }

    private CompletionStage<Response> read(Call call, Statement.Select select, Structure request) {
        return tables.withTables(call, List.of(StatementText.tableOf(select)), found -> {
            TableAccess table = found.get(0);
            BatchEntry wanted = wanted(table, select, request);
            ReadOptions options = wanted.options();
            return GetItem.read(call, groups, table, wanted.key(), options)
                    .thenApply(item -> new Response(
                            table.localName(),
                            item == null ? null : out -> options.write(out, item),
                            CapacityUnits.ofTable(options.units(item)),
                            null));
        });
    }

    /** Rejects a SELECT that does not address exactly one item of the table. */
    private static BatchEntry wanted(TableAccess table, Statement.Select select, Structure request) {
        FullPrimaryKey whole = FullPrimaryKey.of(
                        select.where(), table.index(null).keys())
                .filter(key -> key.rest() == null && select.index() == null)
                .orElseThrow(() -> ApiError.validation("Select statements within BatchExecuteStatement must specify"
                        + " the primary key in the where clause."));
        ReadOptions options = SelectReader.options(select, request.isTrue("ConsistentRead"));
        options.checkPaths(table);
        return new BatchEntry(table.keyOf(whole.key()), options);
    }

    private static void write(JsonOutput out, List<Response> responses, Capacity capacity) {
        out.beginObject().name("Responses").beginArray();
        responses.forEach(response -> write(out, response));
        out.endArray();
        if (capacity != Capacity.NONE) {
            out.name("ConsumedCapacity").beginArray();
            for (Response response : responses) {
                if (response.units() != null) {
                    capacity.writeElement(out, response.table(), response.units());
                }
            }
            out.endArray();
        }
        out.endObject();
    }

    private static void write(JsonOutput out, Response response) {
        out.beginObject();
        if (response.error() != null) {
            writeError(out.name("Error"), response.error());
        }
        if (response.table() != null) {
            out.member("TableName", response.table());
        }
        if (response.item() != null) {
            response.item().accept(out.name("Item"));
        }
        out.endObject();
    }

    private static void writeError(JsonOutput out, ApiError error) {
        out.beginObject().member("Code", code(error.type()));
        out.member("Message", error.getMessage());
        Bytes item = error.item();
        if (item != null) {
            out.name("Item").item(item);
        }
        out.endObject();
    }

    /** Source: BatchStatementErrorCodeEnum of DynamoDB's model. */
    private static String code(ApiError.Type type) {
        return switch (type) {
            case CONDITIONAL_CHECK_FAILED -> "ConditionalCheckFailed";
            case DUPLICATE_ITEM -> "DuplicateItem";
            case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> "ItemCollectionSizeLimitExceeded";
            case RESOURCE_NOT_FOUND -> "ResourceNotFound";
            case PROVISIONED_THROUGHPUT_EXCEEDED, THROTTLING -> ThrottlingErrors.code(type);
            case TRANSACTION_CONFLICT -> "TransactionConflict";
            case VALIDATION -> "ValidationError";
            default -> "InternalServerError";
        };
    }
}
