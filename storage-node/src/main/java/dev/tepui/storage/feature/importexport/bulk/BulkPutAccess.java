package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import java.util.concurrent.CompletionStage;

/** Checks that the client that started a bulk put still has the permissions for it. Thread-safe. Non-blocking. */
@FunctionalInterface
public interface BulkPutAccess {
    /** Authorizes single records, for policies with conditions on items. */
    @FunctionalInterface
    interface RecordCheck {
        /** Completes if the record may be written, and otherwise fails with an {@code ApiError}. */
        CompletionStage<Void> authorize(Command.PutItem put);
    }

    /**
     * Authorizes a job by the current roles and policies.
     *
     * @return a stage that fails with an {@code ApiError} if the job must not continue. Its value must authorize each
     *     record, and is null if no policy has conditions on items
     */
    CompletionStage<RecordCheck> authorize(BulkPut job, Table table);
}
