package dev.tepui.storage.node.training;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Routes the requests of a {@link RequestWarmUp} like those of a client, but turns each write into the deletion of its
 * item. The warm-up's table therefore stays empty, and no data changes.
 */
record WarmUpGroups(Groups pool) implements Groups {
    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        return write(group, command, null);
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return command instanceof Command.OfItem item
                ? pool.write(group, new Command.DeleteItem(item.write()), attemptOrNull)
                : CompletableFuture.failedFuture(
                        new Groups.UnavailableException("the warm-up writes only single items"));
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return pool.read(group, read, consistent);
    }

    @Override
    public Groups timedBy(Timeline request) {
        return new WarmUpGroups(pool.timedBy(request));
    }

    @Override
    public GroupLayout layout() {
        return pool.layout();
    }

    @Override
    public long appliedIndex(int group) {
        return pool.appliedIndex(group);
    }
}
