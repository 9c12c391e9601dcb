package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.feature.partiql.compiler.ParsedStatement.NamedIndex;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Rejects PartiQL statements on an index with a multi-attribute key. DynamoDB reports this before every other error of
 * a statement, except for errors in its syntax or its parameters.
 */
final class MultiAttributeKeys {
    static final ApiError UNSUPPORTED = ApiError.validation("PartiQL statements cannot be executed on tables with"
            + " multi-attribute HASH keys or multi-attribute RANGE keys.");

    private MultiAttributeKeys() {}

    /** Fails with {@link #UNSUPPORTED} if the statement addresses such an index. */
    static CompletionStage<Void> check(Call call, TableLookup tables, CompiledStatement statement) {
        return areUsedBy(call, tables, statement).thenAccept(areUsed -> {
            if (areUsed) {
                throw UNSUPPORTED;
            }
        });
    }

    /** A table or index that cannot be read yields false: the statement's own validation reports that later. */
    static CompletionStage<Boolean> areUsedBy(Call call, TableLookup tables, CompiledStatement statement) {
        if (!(statement.namedIndex() instanceof NamedIndex(String table, String index))) {
            return CompletableFuture.completedFuture(false);
        }
        return tables.withTables(
                        call,
                        List.of(TableName.resolve(table)),
                        found -> CompletableFuture.completedFuture(
                                found.get(0).index(index).keys().areComposite()))
                .exceptionallyCompose(failure -> isUnreadable(failure)
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isUnreadable(Throwable failure) {
        return Stages.unwrap(failure) instanceof ApiError error
                && (error.type() == ApiError.Type.RESOURCE_NOT_FOUND || error.type() == ApiError.Type.VALIDATION);
    }
}
