package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Checks that the client that started a bulk put still has the permissions for it. Thread-safe. Non-blocking. */
@FunctionalInterface
public interface BulkPutAccess {
    /** Authorizes single records, for policies with conditions on items. */
    @FunctionalInterface
    interface RecordCheck {
        /** Completes if the record may be written, and otherwise fails with an {@code ApiError}. */
        CompletionStage<Void> authorize(Command.OfItem write);
    }

    /**
     * Authorizes a job by the current roles and policies.
     *
     * @return a stage that fails with an {@code ApiError} if the job must not continue. Its value must authorize each
     *     record, and is null if no policy has conditions on items
     */
    CompletionStage<RecordCheck> authorize(BulkPut job, Table table);

    /** Waits for a decision, and fails the job if access is denied. */
    static <T> T await(CompletionStage<T> decision) throws InterruptedException {
        try {
            return decision.toCompletableFuture().get();
        } catch (ExecutionException failure) {
            Throwable cause = failure.getCause();
            if (cause instanceof ApiError denied && denied.type().isAccessError()) {
                throw new JobFailedException("DynamoDBAccessDeniedException", denied.getMessage(), null);
            }
            String reason = cause instanceof ApiError ? cause.getMessage() : FailureReason.of(cause);
            throw new OperationalException("cannot check the job's permissions: " + reason, cause);
        }
    }
}
