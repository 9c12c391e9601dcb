package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Rejects a new vector index that cannot fit in the members' memory, before a futile backfill takes the memory of other
 * indexes. An index that might fit is never rejected; its backfill pauses when memory is almost full.
 *
 * <p>The number of items that have the vector attribute is unknown. If vectors for all items would not fit, one page
 * per group is sampled and extrapolated, which works because hashes are evenly distributed.
 *
 * @param roomBytes an upper bound on the memory for one more index, summed over the members of a zone
 */
public record VectorMemoryCheck(Groups groups, LongSupplier roomBytes) {
    private static final int PAGE_ITEMS = 500;
    private static final int PAGE_BYTES = 1 << 20;

    /**
     * An estimate must exceed the available memory by this factor and be based on {@code HASHES_MIN} partition keys. It
     * is then wrong only once in millions of cases (Poisson).
     */
    private static final int MARGIN = 3;

    private static final int HASHES_MIN = 30;

    /**
     * An estimated number of vectors.
     *
     * @param hashes the number of distinct hashes in the sample, which approximates the number of partition keys
     */
    private record Estimate(double vectors, int hashes) {
        static final Estimate NONE = new Estimate(0, 0);

        Estimate plus(Estimate other) {
            return new Estimate(vectors + other.vectors, hashes + other.hashes);
        }
    }

    /** Completes with a rejection if one of the new vector indexes does not fit, otherwise with null. */
    CompletionStage<Reply.Rejected> rejection(Table present, TableDefinition wanted) {
        CompletionStage<Reply.Rejected> rejection = CompletableFuture.completedFuture(null);
        for (VectorIndex index : wanted.vectorIndexes()) {
            if (present.consumers().indexes().find(index.name()) == null) {
                rejection = rejection.thenCompose(found ->
                        found == null ? rejection(present, wanted, index) : CompletableFuture.completedFuture(found));
            }
        }
        return rejection;
    }

    private CompletionStage<Reply.Rejected> rejection(Table table, TableDefinition wanted, VectorIndex index) {
        long vectorBytes = VectorMemory.bytesOf(index.dimensions());
        long room = Math.max(0, roomBytes.getAsLong());
        return sum(group -> items(table, group), 0L, Long::sum).thenCompose(items -> {
            if (items * vectorBytes <= room) {
                return CompletableFuture.completedFuture(null);
            }
            IndexSchema schema = IndexSchema.of(wanted, index, 0);
            return sum(group -> sample(table, schema, group), Estimate.NONE, Estimate::plus)
                    .thenApply(estimate ->
                            estimate.hashes() >= HASHES_MIN && estimate.vectors() * vectorBytes > MARGIN * (double) room
                                    ? rejected(index, (long) estimate.vectors() * vectorBytes, room)
                                    : null);
        });
    }

    private <T> CompletionStage<T> sum(IntFunction<CompletionStage<T>> part, T nothing, BinaryOperator<T> plus) {
        CompletionStage<T> sum = CompletableFuture.completedFuture(nothing);
        for (int group = 0; group < groups.layout().count(); group++) {
            sum = sum.thenCombine(part.apply(group), plus);
        }
        return sum;
    }

    private CompletionStage<Long> items(Table table, int group) {
        return groups.read(group, new Read.GetStatistics(table.number()), false)
                .thenApply(reply -> reply instanceof ReadReply.StatisticsAre(var count, var bytes) ? count : 0L);
    }

    private CompletionStage<Estimate> sample(Table table, IndexSchema schema, int group) {
        GroupLayout layout = groups.layout();
        int first = layout.firstHash(group);
        int last = layout.lastHash(group);
        KeyCodec.Range range = KeyCodec.hashes(first, last);
        Read read = new Read.GetRange(
                table.number(), range.from(), range.to(), Read.Direction.FORWARD, PAGE_ITEMS, PAGE_BYTES);
        return groups.read(group, read, false)
                .thenApply(reply -> reply instanceof ReadReply.Page page
                        ? estimate(KeyCodec.of(table), schema, page, first, last)
                        : Estimate.NONE);
    }

    /** The last hash of a page may have more items beyond the page. */
    private static Estimate estimate(KeyCodec codec, IndexSchema schema, ReadReply.Page page, int first, int last) {
        int end = page.lastKey() == null ? last + 1 : hashAt(page.lastKey());
        List<Integer> hashes = page.items().stream()
                .filter(item ->
                        IndexEntry.project(schema, ItemVersion.of(item.array())).exists())
                .map(item -> hashAt(codec.positionOf(item)))
                .filter(hash -> hash < end)
                .toList();
        return hashes.isEmpty()
                ? Estimate.NONE
                : new Estimate((double) hashes.size() * (last + 1 - first) / (end - first), (int)
                        hashes.stream().distinct().count());
    }

    private static int hashAt(Bytes position) {
        return KeyCodec.Key.at(position).hash();
    }

    private static Reply.Rejected rejected(VectorIndex index, long bytes, long room) {
        return new Reply.Rejected(
                Reply.Rejected.Kind.VALIDATION,
                "The vectors of index " + index.name() + " would take about " + mebibytes(bytes)
                        + " MiB of memory, and there are " + mebibytes(room)
                        + " MiB for them. An administrator can give vectors more memory with spec.vectorMemoryPercent"
                        + " or spec.resources of the StoragePool");
    }

    private static long mebibytes(long bytes) {
        return bytes >> 20;
    }
}
