package dev.tepui.storage.admin;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.ExpiryState;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A stub that reports only statistics: for every table, two groups with one and two items. */
final class StatisticsOnly implements Groups {
    @Override
    public GroupLayout layout() {
        return GroupLayout.of(2);
    }

    @Override
    public long appliedIndex(int group) {
        return 0;
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        return CompletableFuture.failedFuture(new UnavailableException("only statistics"));
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return CompletableFuture.completedFuture(
                switch (read) {
                    case Read.GetExpired expired ->
                        new ReadReply.ExpiredAre(
                                new ExpiryState(
                                        1,
                                        "expires",
                                        ExpiryState.Indexing.COMPLETE,
                                        20 + group,
                                        expired.nowSeconds() - 10 - group),
                                List.of(),
                                group == 0 ? 0 : expired.nowSeconds() - 3);
                    default -> new ReadReply.StatisticsAre(group + 1, 2048);
                });
    }
}
