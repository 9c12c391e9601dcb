package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;

/**
 * Issues fencing tokens to callers that do not number their attempts: the operator and imports. A token is an index of
 * the catalogue's log, so it needs no clock and survives restarts and failovers.
 */
public record FencingTokens(Tables tables, Groups groups) {

    /** A token that is higher than every token issued before this call. Fails as {@link Groups} does. */
    public CompletionStage<Long> next() {
        // The entry changes nothing, but it advances the log.
        return groups.write(Replica.CATALOGUE, new Command.DescribeTable(""))
                .thenCompose(appended -> tables.latest())
                .thenApply(caughtUp -> groups.appliedIndex(Replica.CATALOGUE));
    }
}
