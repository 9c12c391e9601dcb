package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import java.util.concurrent.CompletionStage;

/** DescribeContinuousBackups: reports the points in time that a table can be restored to. */
record DescribeContinuousBackups(BackupLookup lookup, ContinuousBackupsDescription description) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return lookup.table(call, call.tableName()).thenCompose(description::of);
    }
}
