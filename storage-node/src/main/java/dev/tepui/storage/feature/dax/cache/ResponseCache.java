package dev.tepui.storage.feature.dax.cache;

import dev.tepui.storage.api.operation.CacheUse;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableDemand;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches the responses to eventually consistent reads, by account and by the bytes of the request. A miss runs the
 * ordinary operation, so the cache knows no rule of any operation. A server takes these steps:
 *
 * <ol>
 *   <li>It authenticates the caller, and tries to {@link #find} the request.
 *   <li>It creates the {@link Call}, from the hit or by parsing, and authorizes it.
 *   <li>It passes a hit to {@link #serve}, and any other request to {@link #execute}.
 * </ol>
 *
 * <p>{@link Invalidations} bounds the staleness. Thread-safe.
 */
public final class ResponseCache implements AutoCloseable {
    private static final long CLEANUP_MILLIS = 10_000;

    /**
     * The configuration of the cache.
     *
     * @param stalenessMaxMillis the time within which every write is visible
     */
    public record Settings(long stalenessMaxMillis, long maxBytes) {}

    /**
     * The response of an operation. Neither array may be modified afterwards.
     *
     * @param repeated the same response as a hit returns it, which has consumed no capacity
     * @param parsedBytes the heap size of the parsed request
     */
    public record Encoded(byte[] first, byte[] repeated, long parsedBytes) {}

    /** A fresh response, and the current version of the table of each of its plans. */
    public record Hit(String operation, CacheEntry.Response response, List<TableAccess> tables) {}

    /** The requests of one operation. */
    public record Counts(LongAdder hits, LongAdder misses) {}

    private final Map<String, Counts> counts = Stream.of("GetItem", "BatchGetItem", "Query", "Scan")
            .collect(Collectors.toUnmodifiableMap(name -> name, name -> new Counts(new LongAdder(), new LongAdder())));

    private final TableLookup tables;
    private final Invalidations invalidations;
    private final CacheMemory memory;
    private final SharedLoads loads = new SharedLoads();
    private final PeriodicTask cleanup;

    /** Creates an empty cache, and starts its background tasks. */
    public ResponseCache(Settings settings, TableLookup tables, Invalidations.Leaders leaders, Scheduler scheduler) {
        this.tables = tables;
        invalidations = new Invalidations(leaders, scheduler, settings.stalenessMaxMillis());
        memory = new CacheMemory(settings.maxBytes(), scheduler);
        cleanup = PeriodicTask.of("cache-cleanup", CLEANUP_MILLIS, scheduler, memory::cleanUp);
        cleanup.start();
    }

    /** Whether the responses of an operation can be cached. */
    public boolean caches(String operation) {
        return counts.containsKey(operation);
    }

    /**
     * Returns the fresh response to a request, or null.
     *
     * @param request must determine the operation and the encoding of the response
     */
    public Hit find(Account account, String operation, Bytes request) {
        if (!(memory.find(share(account, operation), request) instanceof CacheEntry.Response response)) {
            return null;
        }
        List<TableAccess> current = new ArrayList<>(response.plans().size());
        for (ItemPlan plan : response.plans()) {
            TableAccess table = tables.current(plan.table());
            if (table == null || !table.hasIndex(plan.index())) {
                return null;
            }
            current.add(table);
        }
        return new Hit(operation, response, current);
    }

    private static CacheMemory.Share share(Account account, String operation) {
        return new CacheMemory.Share(account, operation.equals("Scan"));
    }

    /** Returns the response of a hit, once its plans are authorized by the current policies and it is admitted. */
    public CompletionStage<byte[]> serve(Call call, Hit hit) {
        CacheEntry.Response response = hit.response();
        TableDemand demand = TableDemand.ofHit(hit.tables().getFirst(), response.hash(), response.encoded().length);
        call.table(hit.tables().size() == 1 ? demand.table() : null);
        return call.execute(demand, () -> currentPlans(hit), () -> {
            counts.get(hit.operation()).hits().increment();
            countKeys(hit);
            return CompletableFuture.completedFuture(response.encoded());
        });
    }

    private static List<ItemPlan> currentPlans(Hit hit) {
        List<ItemPlan> plans = new ArrayList<>();
        hit.response().plans().forEach(plan -> plans.add(plan.on(hit.tables().get(plans.size()))));
        return plans;
    }

    /** Each key counts with the units that reading its part of the response would consume. */
    private static void countKeys(Hit hit) {
        List<ItemPlan> plans = hit.response().plans();
        for (int i = 0; i < plans.size(); i++) {
            ItemPlan plan = plans.get(i);
            TableAccess table = hit.tables().get(i);
            IndexAccess index = table.index(plan.index());
            if (table.admission().countsKeys(index.capacityOf())) {
                int bytes = hit.response().encoded().length / plans.size();
                plan.partitionKeys()
                        .forEach(key -> table.admission()
                                .countAccess(
                                        index.capacityOf(),
                                        index.countedKey(key),
                                        Capacity.readUnits(
                                                bytes / plan.partitionKeys().size(), false)));
            }
        }
    }

    /**
     * Runs an authorized request of any operation. Stores the response to an eventually consistent read. Invalidates
     * what a write has touched before its response is sent, whatever its outcome.
     *
     * @param request as in {@link #find}; null if the operation is not one that the cache {@link #caches}
     * @param resume continues the request after it has waited for an equal one
     */
    public CompletionStage<byte[]> execute(
            Call call, String operation, Bytes request, Executor resume, Supplier<CompletionStage<Encoded>> execution) {
        if (request == null || isConsistent(operation, call.request())) {
            return passThrough(call, execution).thenApply(Encoded::first);
        }
        CacheMemory.Share share = share(call.account(), operation);
        return loads.run(share, request, resume, () -> {
            Hit hit = find(call.account(), operation, request);
            if (hit != null) {
                return serve(call, hit);
            }
            Miss miss = new Miss(invalidations, memory, loads, share);
            call.useCache(miss);
            return execution.get().thenApply(response -> {
                (miss.hasRead()
                                ? counts.get(operation).misses()
                                : counts.get(operation).hits())
                        .increment();
                miss.store(call, request, response);
                return response.first();
            });
        });
    }

    private static boolean isConsistent(String operation, Structure request) {
        return operation.equals("BatchGetItem")
                ? ((Map<?, ?>) request.get("RequestItems"))
                        .values().stream().anyMatch(table -> ((Structure) table).isTrue("ConsistentRead"))
                : request.isTrue("ConsistentRead");
    }

    private CompletionStage<Encoded> passThrough(Call call, Supplier<CompletionStage<Encoded>> execution) {
        Queue<Command.OfItem> writes = new ConcurrentLinkedQueue<>();
        call.useCache(new CacheUse() {
            @Override
            public void recordWrites(List<Command.OfItem> commands) {
                writes.addAll(commands);
            }
        });
        return execution
                .get()
                .whenComplete((response, failure) -> writes.forEach(write -> invalidations.invalidate(write.write())));
    }

    /** The hits and misses by operation. */
    public Map<String, Counts> counts() {
        return counts;
    }

    public long usedBytes() {
        return memory.usedBytes();
    }

    public long maxBytes() {
        return memory.maxBytes();
    }

    @Override
    public void close() {
        invalidations.close();
        cleanup.close();
    }
}
