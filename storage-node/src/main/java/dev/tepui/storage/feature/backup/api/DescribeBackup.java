package dev.tepui.storage.feature.backup.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import java.util.concurrent.CompletionStage;

/** DescribeBackup: describes a backup, and its table at the time of the backup. */
record DescribeBackup(BackupLookup lookup, BackupDescription description) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return lookup.backup(call).thenApply(backup -> out -> {
            out.beginObject();
            description.write(out, backup, backup.status().name());
            out.endObject();
        });
    }
}
