package dev.tepui.storage.api.operation.search;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.SearchConditions;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.Found;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.index.Nearest;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.SortCondition;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs one scatter-gather search of a vector index: queries all relevant groups concurrently and merges their results.
 * Each group's result can be as large as the whole response, so only entries that can be among the overall nearest are
 * kept. Single use.
 */
final class VectorReader {
    /**
     * The parameters of a search.
     *
     * @param vector the search vector in the index's encoding; see {@code VectorKey.floatsOf}
     * @param topK the maximum number of results, at least 1
     */
    record SearchSpec(IndexSchema index, Bytes vector, int topK, SearchConditions.Scope scope) {}

    private final Groups groups;
    private final MeteredReads reads;
    private final SearchSpec wanted;
    private final KeyCodec.Range range;

    /** The nearest entries in the responses so far. Guarded by this object's lock. */
    private final Nearest nearest;

    /** Reads are charged to {@code call}. */
    VectorReader(Groups groups, Call call, SearchSpec wanted) {
        this.groups = groups;
        this.reads = call.reads(groups);
        this.wanted = wanted;
        this.range = wanted.scope().hash() == null
                ? KeyCodec.hashes(0, GroupLayout.HASHES - 1)
                : KeyCodec.ofGlobalIndex(wanted.index())
                        .range(List.of(wanted.scope().hash()), new SortCondition.Any());
        this.nearest = new Nearest(
                new Distance(wanted.index().vector().distanceFunction(), Distance.floats(wanted.vector())),
                wanted.topK());
    }

    /** Returns the entries nearest first. Ties are ordered by position. */
    CompletionStage<List<Found>> read() {
        int first = KeyCodec.Key.at(range.from()).hash();
        return find(first, wanted.scope().hash() == null ? GroupLayout.HASHES - 1 : first)
                .thenApply(done -> all());
    }

    /** Searches an inclusive range of hashes. */
    private CompletionStage<Void> find(int firstHash, int lastHash) {
        GroupLayout layout = groups.layout();
        List<CompletableFuture<Void>> parts = new ArrayList<>();
        int next = firstHash;
        while (next <= lastHash) {
            int group = layout.groupOf(next);
            int last = Math.min(lastHash, layout.lastHash(group));
            parts.add(ask(layout, group, next, last).toCompletableFuture());
            next = last + 1;
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new));
    }

    private CompletionStage<Void> ask(GroupLayout layout, int group, int firstHash, int lastHash) {
        KeyCodec.Range asked = range.intersection(KeyCodec.hashes(firstHash, lastHash));
        Read.SearchVectors search = new Read.SearchVectors(
                wanted.index(),
                asked.from(),
                asked.to(),
                wanted.vector(),
                wanted.topK(),
                wanted.scope().rest());
        return reads.read(group, search, false).thenCompose(reply -> switch (reply) {
            case ReadReply.VectorsAre(var found) -> {
                offer(found);
                yield CompletableFuture.completedFuture(null);
            }
            // The group was split.
            case ReadReply.Moved ignored -> groups.layoutAfter(layout).thenCompose(known -> find(firstHash, lastHash));
            case ReadReply.NoSuchTable() -> throw new TableLookup.OutdatedException(TableAccess.noSuchIndex(name()));
            case ReadReply.VectorsDoNotFit() ->
                throw ApiError.internalServerError("The vector index " + name() + " cannot be searched: its vectors do"
                        + " not fit into the memory that the pool's members have for vectors. An administrator can"
                        + " raise spec.vectorMemoryPercent or the memory of the StoragePool, or add cells");
            default -> throw new IllegalStateException("unexpected reply to SearchVectors: " + reply);
        });
    }

    private synchronized void offer(List<Found> found) {
        found.forEach(nearest::offer);
    }

    private synchronized List<Found> all() {
        return nearest.all();
    }

    private String name() {
        return wanted.index().vector().index();
    }
}
