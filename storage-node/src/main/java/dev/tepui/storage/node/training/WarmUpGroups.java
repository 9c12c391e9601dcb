package dev.tepui.storage.node.training;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.ForwardingGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Routes the requests of a {@link RequestWarmUp} like those of a client, but turns each write into the deletion of its
 * item. The warm-up's table therefore stays empty, and no data changes.
 */
record WarmUpGroups(Groups groups) implements ForwardingGroups {

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return command instanceof Command.OfItem item
                ? groups.write(group, new Command.DeleteItem(item.write()), attemptOrNull)
                : CompletableFuture.failedFuture(
                        new Groups.UnavailableException("the warm-up writes only single items"));
    }

    @Override
    public Groups timedBy(Timeline request) {
        return new WarmUpGroups(groups.timedBy(request));
    }
}
