package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletionStage;

/** Routes the reads and writes of one request, and records them in its timeline. */
record TimedGroups(Router groups, Timeline request) implements ForwardingGroups {

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return request.branch(time -> groups.write(group, command, attemptOrNull, time));
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return request.branch(time -> groups.read(group, read, consistent, time));
    }
}
