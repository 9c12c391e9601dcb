package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import java.util.concurrent.CompletionStage;

/** Passes every call on to other {@link Groups}, unless an implementation overrides it. */
public interface ForwardingGroups extends Groups {
    Groups groups();

    @Override
    default CompletionStage<Reply> write(int group, Command command) {
        return write(group, command, null);
    }

    @Override
    default CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return groups().write(group, command, attemptOrNull);
    }

    @Override
    default CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return groups().read(group, read, consistent);
    }

    @Override
    default GroupLayout layout() {
        return groups().layout();
    }

    @Override
    default CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        return groups().layoutAfter(seen);
    }

    @Override
    default long appliedIndex(int group) {
        return groups().appliedIndex(group);
    }
}
