package dev.tepui.storage.feature.dax.cache;

import dev.tepui.storage.api.operation.CacheUse;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.feature.dax.cache.Invalidations.Lease;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** Follows an operation whose response is not cached, and collects what the response depends on. Thread-safe. */
final class Miss implements CacheUse {
    private final Invalidations invalidations;
    private final CacheMemory memory;
    private final SharedLoads loads;
    private final CacheMemory.Share share;
    private final Queue<Lease> leases = new ConcurrentLinkedQueue<>();
    private volatile List<ItemPlan> plans;
    private volatile int hash;
    private volatile boolean isBatch;
    private volatile boolean isComplete = true;
    private volatile boolean hasRead;

    Miss(Invalidations invalidations, CacheMemory memory, SharedLoads loads, CacheMemory.Share share) {
        this.invalidations = invalidations;
        this.memory = memory;
        this.loads = loads;
        this.share = share;
    }

    @Override
    public void recordPlans(TableDemand demand, Supplier<List<ItemPlan>> compiled) {
        plans = compiled.get();
        hash = demand.demand().key();
    }

    @Override
    public void recordIncomplete() {
        isComplete = false;
    }

    /** Reads from the leader, because the staleness of another replica has no bound. */
    @Override
    public CompletionStage<ReadReply> read(Groups groups, int group, Read read, boolean consistent) {
        hasRead = true;
        return invalidations.lease(group, read).thenCompose(lease -> {
            leases.add(lease);
            return groups.read(group, read, true).thenApply(reply -> {
                if (isBatch && read instanceof Read.GetItem(var key) && reply instanceof ReadReply.ItemIs(var item)) {
                    memory.put(share, key, new CacheEntry.Item(item, lease));
                }
                return reply;
            });
        });
    }

    @Override
    public CompletionStage<Found> find(ItemKey key, Supplier<CompletionStage<Bytes>> read) {
        isBatch = true;
        return loads.run(share, key, Runnable::run, () -> {
            if (memory.find(share, key) instanceof CacheEntry.Item(var item, var lease)) {
                leases.add(lease);
                return CompletableFuture.completedFuture(new Found(item, true));
            }
            return CacheUse.super.find(key, read);
        });
    }

    /** False for a batch whose items were all cached. */
    boolean hasRead() {
        return hasRead;
    }

    /** Stores the response of the operation, unless it must not be repeated. */
    void store(Call call, Bytes request, ResponseCache.Encoded response) {
        // Whether an ARN refers to another account's table depends on the pool's mode of authentication.
        if (!isComplete
                || !plans.stream()
                        .allMatch(plan -> share.account().owns(plan.table().name()))) {
            return;
        }
        long references = leases.size()
                + plans.stream()
                        .mapToLong(plan -> 1L + plan.partitionKeys().size())
                        .sum();
        long bytes = CacheEntry.ENTRY_BYTES
                + CacheEntry.REFERENCE_BYTES * references
                + request.array().length
                + call.body().length
                + response.parsedBytes()
                + response.repeated().length;
        memory.put(
                share,
                request,
                new CacheEntry.Response(
                        response.repeated(), call.request(), call.body(), plans, hash, List.copyOf(leases), bytes));
    }
}
