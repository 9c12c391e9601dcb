package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The undelivered changes of a consumer, as recorded in the groups. Any node can compute it; it may be slightly stale.
 *
 * @param oldestAtMillis the write time of the oldest pending change, in epoch milliseconds; 0 if there is none
 * @param failure why a group cannot deliver; null if no failure is known
 */
public record Backlog(long oldestAtMillis, String failure) {
    /** The empty backlog. */
    public static final Backlog NONE = new Backlog(0, null);

    /** Queries all groups and ignores those that do not respond, so the stage never fails. Non-blocking. */
    public static CompletionStage<Backlog> of(Groups groups, int table, String capture) {
        CompletionStage<Backlog> sum = CompletableFuture.completedFuture(NONE);
        for (int group = 0; group < groups.count(); group++) {
            sum = sum.thenCombine(of(groups, group, table, capture), Backlog::and);
        }
        return sum;
    }

    private static CompletionStage<Backlog> of(Groups groups, int group, int table, String capture) {
        return groups.read(group, new Read.GetCaptures(table), false)
                .thenCompose(reply -> {
                    Capture known = reply instanceof ReadReply.CapturesAre are
                            ? are.captures().find(capture)
                            : null;
                    return known == null || !known.isDelivered()
                            ? CompletableFuture.completedFuture(NONE)
                            : after(groups, group, table, known.progress());
                })
                .exceptionally(silent -> NONE);
    }

    private static CompletionStage<Backlog> after(Groups groups, int group, int table, Progress progress) {
        return groups.read(group, new Read.GetChanges(table, progress.passed(), 1, 1), false)
                .thenApply(reply -> reply instanceof ReadReply.ChangesAre page
                                && !page.changes().isEmpty()
                        ? new Backlog(page.changes().getFirst().atMillis(), progress.failure())
                        : NONE);
    }

    /** Returns the age of the oldest pending change; 0 if there is none or the clock is behind. */
    public long ageSeconds(long nowMillis) {
        return oldestAtMillis == 0 ? 0 : Math.max(0, nowMillis - oldestAtMillis) / 1_000;
    }

    private Backlog and(Backlog other) {
        long oldest = oldestAtMillis == 0 || other.oldestAtMillis == 0
                ? Math.max(oldestAtMillis, other.oldestAtMillis)
                : Math.min(oldestAtMillis, other.oldestAtMillis);
        return new Backlog(oldest, failure == null ? other.failure : failure);
    }
}
