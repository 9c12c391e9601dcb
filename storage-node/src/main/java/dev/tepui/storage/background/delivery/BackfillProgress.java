package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * How many of a table's existing items a consumer has received, as recorded in the groups. Any node can compute it; it
 * may be slightly stale.
 *
 * @param hashes the estimated number of partition key hashes whose items have been recorded
 * @param allHashes the number of hashes of the groups that responded
 * @param isPending whether a group has items left to deliver
 * @param isPartial whether a group did not respond
 */
public record BackfillProgress(double hashes, int allHashes, boolean isPending, boolean isPartial) {
    /** A higher value would suggest completion. */
    private static final int PERCENT_MAX = 99;

    /** Queries all groups; the stage never fails. Non-blocking. */
    public static CompletionStage<BackfillProgress> of(Groups groups, int table, String capture) {
        GroupLayout layout = groups.layout();
        CompletionStage<BackfillProgress> sum =
                CompletableFuture.completedFuture(new BackfillProgress(0, 0, false, false));
        for (int group = 0; group < layout.count(); group++) {
            int first = layout.firstHash(group);
            int end = layout.lastHash(group) + 1;
            sum = sum.thenCombine(
                    groups.read(group, new Read.GetCaptures(table), false)
                            .handle((reply, failure) -> reply instanceof ReadReply.CapturesAre are
                                    ? of(are.captures().find(capture), first, end)
                                    : new BackfillProgress(0, 0, false, true)),
                    BackfillProgress::and);
        }
        return sum;
    }

    private static BackfillProgress of(Capture captureOrNull, int firstHash, int endHash) {
        int width = endHash - firstHash;
        Progress progress = captureOrNull == null ? null : captureOrNull.progress();
        return progress == null
                ? new BackfillProgress(0, width, true, false)
                : new BackfillProgress(
                        width * progress.recordedFraction(firstHash, endHash), width, !progress.hasAllItems(), false);
    }

    /** Whether the groups that responded suffice to determine if the backfill is complete. */
    public boolean isKnown() {
        return isPending || !isPartial;
    }

    /** Returns 100 only if no group that responded has items left. */
    public int percent() {
        return isPending ? (int) Math.min(PERCENT_MAX, 100 * hashes / allHashes) : 100;
    }

    private BackfillProgress and(BackfillProgress other) {
        return new BackfillProgress(
                hashes + other.hashes,
                allHashes + other.allHashes,
                isPending || other.isPending,
                isPartial || other.isPartial);
    }
}
