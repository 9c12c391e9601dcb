package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.ReadOptions;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.transaction.RequestDigest;
import dev.tepui.storage.api.operation.transaction.TransactReader;
import dev.tepui.storage.api.operation.transaction.TransactWriter;
import dev.tepui.storage.feature.partiql.compiler.FullPrimaryKey;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * ExecuteTransaction: atomically executes single-item PartiQL statements, which must be all reads or all writes.
 * Equivalent to TransactGetItems or TransactWriteItems.
 */
public final class ExecuteTransaction implements Operation {
    private final TransactReader reader;
    private final TransactWriter writer;

    /** A SELECT. {@code number} is its position in the transaction. */
    private record RequestedSelect(int number, String table, Statement.Select select, ReadOptions options)
            implements TransactReader.RequestedItem {
        @Override
        public void check(TableAccess access) {
            try {
                if (select.index() != null) {
                    throw ApiError.validation("Reads on indices are not supported within transactions.");
                }
                Optional<FullPrimaryKey> whole =
                        FullPrimaryKey.find(select.where(), access.index(null).keys());
                if (whole.isEmpty() || whole.get().rest() != null) {
                    throw ApiError.validation("Select statements within ExecuteTransaction must specify the primary"
                            + " key in the where clause.");
                }
                options.checkPaths(access);
            } catch (ApiError | ExpressionException rejected) {
                throw rejected(number, rejected);
            }
        }

        @Override
        public ItemKey key(TableAccess access) {
            FullPrimaryKey whole = FullPrimaryKey.of(
                            select.where(), access.index(null).keys())
                    .orElseThrow(() -> new IllegalStateException("the statement was not validated: " + select));
            return access.keyOf(whole.key());
        }
    }

    public ExecuteTransaction(TransactReader reader, TransactWriter writer) {
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public List<RequestStatement> compile(Structure request) {
        return CompiledStatement.allOf(request.structures("TransactStatements"));
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        List<CompiledStatement> compiled = CompiledStatement.of(call);
        checkSyntax(compiled);
        boolean isRead = compiled.getFirst().isRead();
        CompletionStage<Void> checked = CompletableFuture.completedFuture(null);
        for (int i = 0; i < compiled.size(); i++) {
            int number = i;
            checked = checked.thenCompose(earlier -> checkIndex(call, number, compiled.get(number)));
        }
        return checked.thenCompose(all -> execute(call, compiled, isRead));
    }

    private CompletionStage<Void> checkIndex(Call call, int number, CompiledStatement statement) {
        return MultiAttributeKeys.areUsedBy(call, reader.tables(), statement).thenAccept(areUsed -> {
            if (areUsed) {
                throw rejected(number, MultiAttributeKeys.UNSUPPORTED);
            }
        });
    }

    private CompletionStage<ResponseBody> execute(Call call, List<CompiledStatement> compiled, boolean isRead) {
        List<Structure> requests = call.request().structures("TransactStatements");
        List<Statement> statements = new ArrayList<>();
        for (int i = 0; i < compiled.size(); i++) {
            statements.add(statement(i, compiled.get(i)));
        }
        CompletionStage<ResponseBody> response = isRead ? read(call, statements) : write(call, requests, statements);
        return response.exceptionallyCompose(failure -> isNoTable(failure)
                ? withoutTables(call, statements, failure)
                : CompletableFuture.failedFuture(failure));
    }

    /** A missing table cancels the transaction, with a reason for each statement that names it. */
    private CompletionStage<ResponseBody> withoutTables(Call call, List<Statement> statements, Throwable failure) {
        List<CompletableFuture<CancellationReason>> reasons = statements.stream()
                .map(statement -> reason(call, statement).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(reasons.toArray(CompletableFuture[]::new))
                .thenCompose(done -> {
                    call.table(null);
                    List<CancellationReason> all =
                            reasons.stream().map(CompletableFuture::join).toList();
                    boolean isThereNow = all.stream().allMatch(CancellationReason.NONE::equals);
                    return CompletableFuture.failedFuture(isThereNow ? failure : ApiError.transactionCanceled(all));
                });
    }

    private CompletionStage<CancellationReason> reason(Call call, Statement statement) {
        return reader.tables()
                .withTables(
                        call,
                        List.of(StatementText.tableOf(statement)),
                        found -> CompletableFuture.completedFuture(CancellationReason.NONE))
                .exceptionallyCompose(failure -> isNoTable(failure)
                        ? CompletableFuture.completedFuture(new CancellationReason(
                                "ResourceNotFound", ApiError.tableNotFound().getMessage(), null))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isNoTable(Throwable failure) {
        return ApiErrorMapper.toApiError(failure)
                .filter(error -> error.type() == ApiError.Type.RESOURCE_NOT_FOUND)
                .isPresent();
    }

    private CompletionStage<ResponseBody> read(Call call, List<Statement> statements) {
        List<RequestedSelect> wanted = new ArrayList<>();
        for (Statement statement : statements) {
            Statement.Select select = (Statement.Select) statement;
            String table = StatementText.tableOf(select);
            wanted.add(new RequestedSelect(wanted.size(), table, select, SelectReader.options(select, true)));
        }
        Capacity capacity = Capacity.of(call.request());
        return reader.read(call, wanted).thenApply(found -> out -> found.write(out, capacity, false));
    }

    private CompletionStage<ResponseBody> write(Call call, List<Structure> requests, List<Statement> statements) {
        Capacity capacity = Capacity.of(call.request());
        List<StatementAction> actions = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            boolean itemOnFailure = StatementText.wantsItemOnFailure(requests.get(i));
            StatementWriter.ParsedStatementWrite asked =
                    new StatementWriter.ParsedStatementWrite(itemOnFailure, capacity);
            actions.add(new StatementAction(i, statements.get(i), asked));
        }
        String token = call.request().string("ClientRequestToken");
        Bytes digest = token == null ? null : RequestDigest.of(requests);
        return writer.write(call, actions, new TransactWriter.RequestedTransaction(token, digest, capacity))
                .thenApply(written -> out -> {
                    out.beginObject();
                    written.writeCapacity(out, capacity);
                    out.name("Responses").beginArray().endArray().endObject();
                });
    }

    private static void checkSyntax(List<CompiledStatement> statements) {
        for (int i = 0; i < statements.size(); i++) {
            boolean isRead;
            try {
                isRead = statements.get(i).isRead();
            } catch (ExpressionException rejected) {
                throw rejected(i, rejected);
            }
            if (isRead != statements.getFirst().isRead()) {
                throw ApiError.validation(
                        "ExecuteTransaction API does not support both read and write operations in the same request.");
            }
        }
    }

    private static Statement statement(int number, CompiledStatement compiled) {
        // DynamoDB validates parameter values with the request, so their errors do not name the statement.
        compiled.text().checkParameters();
        try {
            Statement statement = compiled.statement();
            StatementText.tableOf(statement);
            return statement;
        } catch (ApiError | ExpressionException rejected) {
            throw rejected(number, rejected);
        }
    }

    /** The error that rejects a transaction because of one statement. {@code number} is zero-based. */
    static ApiError rejected(int number, RuntimeException rejection) {
        return ApiError.validation(
                "Validation failed in TransactStatements[" + number + "]: " + rejection.getMessage());
    }
}
