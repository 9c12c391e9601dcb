package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** How one request uses the member's cache. By default it does not. Thread-safe. */
public interface CacheUse {
    CacheUse NONE = new CacheUse() {};

    /**
     * An item of a batch.
     *
     * @param item null if it does not exist
     * @param isCached whether it was not read, and so consumes no capacity
     */
    record Found(Bytes item, boolean isCached) {}

    /** Reports what the operation has compiled, before it accesses items. */
    default void recordPlans(TableDemand demand, Supplier<List<ItemPlan>> plans) {}

    /** Reports writes before they are submitted. */
    default void recordWrites(List<Command.OfItem> commands) {}

    /** Reports that the response lacks items that were requested. */
    default void recordIncomplete() {}

    /** Performs a read of the request. */
    default CompletionStage<ReadReply> read(Groups groups, int group, Read read, boolean consistent) {
        return groups.read(group, read, consistent);
    }

    /** Returns an item of a batch from the cache, or else from {@code read}. */
    default CompletionStage<Found> find(ItemKey key, Supplier<CompletionStage<Bytes>> read) {
        return read.get().thenApply(item -> new Found(item, false));
    }
}
