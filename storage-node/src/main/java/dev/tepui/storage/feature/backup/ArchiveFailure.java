package dev.tepui.storage.feature.backup;

import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Queries the groups for the reason why a table cannot be archived to the object store. */
final class ArchiveFailure {
    private ArchiveFailure() {}

    /**
     * Completes with the failure that one of the groups reports, or with null if none does. Groups that do not respond
     * are ignored, so the stage never fails. Never blocks.
     */
    static CompletionStage<String> of(Groups groups, int table, String archive) {
        CompletionStage<String> first = CompletableFuture.completedFuture(null);
        for (int group = 0; group < groups.count(); group++) {
            CompletionStage<String> here = groups.read(group, new Read.GetCaptures(table), false)
                    .handle((reply, silent) -> in(reply, ArchiveProgress.captureOf(archive)));
            first = first.thenCombine(here, (before, failure) -> before == null ? failure : before);
        }
        return first;
    }

    private static String in(ReadReply replyOrNull, String name) {
        Capture capture = replyOrNull instanceof ReadReply.CapturesAre known
                ? known.captures().find(name)
                : null;
        return capture == null || capture.progress() == null
                ? null
                : capture.progress().failure();
    }
}
