package dev.tepui.storage.simulation.delivery;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** A fault-free view of {@link FlakyGroups}: every request is executed immediately and exactly once. */
public record FaultFreeGroups(FlakyGroups groups, LongSupplier epochMillis) implements Groups {
    @Override
    public GroupLayout layout() {
        return groups.layout();
    }

    @Override
    public long appliedIndex(int group) {
        return groups.appliedIndex(group);
    }

    @Override
    public CompletionStage<Reply> write(int group, Command command) {
        LoggedGroup target = groups.group(group);
        return CompletableFuture.completedFuture(target.apply(target.request(command, epochMillis.getAsLong())));
    }

    @Override
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return CompletableFuture.completedFuture(groups.group(group).respond(read));
    }
}
