package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;

/**
 * Performs reads and charges their replies to a request's memory allowance. Thread-safe.
 *
 * @param groups serves the reads
 * @param allowance the memory that the request may use
 */
public record MeteredReads(Groups groups, CacheUse cache, ReadMemoryAllowance allowance) {
    /** Like {@link Groups#read}, but also fails with a throttling error if the reply exceeds the allowance. */
    public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
        return cache.read(groups, group, read, consistent).thenApply(reply -> {
            allowance.take(Costs.bytesOf(reply));
            return reply;
        });
    }
}
