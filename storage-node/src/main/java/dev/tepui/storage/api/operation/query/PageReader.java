package dev.tepui.storage.api.operation.query;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.operation.PageRequest;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads one page of a table or index: consecutive items of a range of positions, group by group in hash order, until
 * the range, the limit or 1 MB is reached.
 */
public final class PageReader {
    /** Source: DynamoDB's limits; counted before any filter. */
    public static final int PAGE_MAX_BYTES = 1024 * 1024;

    /** The item limit of a page without a Limit. A megabyte of the smallest items is fewer than this. */
    private static final int ITEMS_MAX = PAGE_MAX_BYTES;

    /**
     * The parameters of a page read.
     *
     * @param limit the maximum number of items, or null
     * @param maxBytes the page ends once this many bytes have been read; at least 1
     * @param wholeItems whether the table's items must be fetched for an index's entries
     */
    public record PageSpec(
            IndexAccess index,
            KeyCodec.Range range,
            Read.Direction direction,
            Long limit,
            int maxBytes,
            boolean consistent,
            boolean wholeItems) {
        /** The page that a request reads from a range. */
        public static PageSpec of(
                PageRequest request, IndexAccess index, KeyCodec.Range range, Read.Direction direction) {
            boolean wholeItems = index.kind() == IndexAccess.Kind.LOCAL
                    && !request.selection().isWithin(index);
            return new PageSpec(
                    index, range, direction, request.limit(), PAGE_MAX_BYTES, request.consistent(), wholeItems);
        }
    }

    /**
     * The items or index entries that were read.
     *
     * @param wholeItems the table's item for each index entry, or null for an item that has since been deleted; null if
     *     they were not requested
     * @param lastKey the key to continue from if there may be more, otherwise null
     * @param scannedBytes the total size of {@code items}
     * @param fetchedUnits the read units for {@code wholeItems}
     */
    public record Page(
            List<Bytes> items,
            List<Bytes> wholeItems,
            Map<String, AttributeValue> lastKey,
            long scannedBytes,
            double fetchedUnits) {
        /** A page without fetched items. */
        public Page(List<Bytes> items, Map<String, AttributeValue> lastKey, long scannedBytes) {
            this(items, null, lastKey, scannedBytes, 0);
        }

        /** The fetched item if items were requested, otherwise the entry; null if the item has been deleted. */
        public Bytes whole(int position) {
            return (wholeItems == null ? items : wholeItems).get(position);
        }

        /** A copy marked as the last page. */
        Page asLast() {
            return new Page(items, wholeItems, null, scannedBytes, fetchedUnits);
        }
    }

    private final Groups groups;
    private final MeteredReads reads;

    /** Reads are charged to {@code call}. */
    public PageReader(Groups groups, Call call) {
        this.groups = groups;
        this.reads = call.reads(groups);
    }

    public CompletionStage<Page> read(PageSpec wanted) {
        if (wanted.range().isEmpty()) {
            return CompletableFuture.completedFuture(new Page(List.of(), null, 0));
        }
        CompletionStage<Page> page = new Walk(wanted).next();
        return wanted.wholeItems()
                ? page.thenCompose(entries -> new BaseItemFetcher(reads).fetch(wanted, entries))
                : page;
    }

    /**
     * The last hash before a position. This is the position's own hash, unless the position is the start of that hash.
     */
    private static int lastHashBefore(Bytes position) {
        return position.array().length > Short.BYTES ? KeyCodec.hashOf(position) : KeyCodec.hashOf(position) - 1;
    }

    /** The state of one page read. */
    private final class Walk {
        private final PageSpec wanted;
        private final boolean forward;
        private final int limit;
        private final List<Bytes> items = new ArrayList<>();
        private long bytes;

        /** The range that has not been requested from any group yet. */
        private KeyCodec.Range rest;

        Walk(PageSpec wanted) {
            this.wanted = wanted;
            this.forward = wanted.direction() == Read.Direction.FORWARD;
            this.limit = wanted.limit() == null ? ITEMS_MAX : (int) Math.min(wanted.limit(), ITEMS_MAX);
            this.rest = wanted.range();
        }

        CompletionStage<Page> next() {
            GroupLayout layout = groups.layout();
            int group = layout.groupOf(forward ? KeyCodec.hashOf(rest.from()) : lastHashBefore(rest.to()));
            // Requests only the group's own hashes, because items of other hashes belong to another replica.
            KeyCodec.Range owned = KeyCodec.hashes(layout.firstHash(group), layout.lastHash(group));
            KeyCodec.Range asked = rest.intersection(owned);
            if (asked.isEmpty()) {
                return proceed(owned, null);
            }
            Read.GetRange read = new Read.GetRange(
                    wanted.index().number(), asked.from(), asked.to(), wanted.direction(), limit - items.size(), (int)
                            (wanted.maxBytes() - bytes));
            return reads.read(group, read, wanted.consistent()).thenCompose(reply -> switch (reply) {
                case ReadReply.Page page -> {
                    items.addAll(page.items());
                    bytes += page.scannedBytes();
                    yield proceed(owned, page.lastKey());
                }
                // The group was split, and none of these hashes has been read yet.
                case ReadReply.Moved ignored -> groups.layoutAfter(layout).thenCompose(known -> next());
                case ReadReply.NoSuchTable() -> throw wanted.index().gone();
                default -> throw new IllegalStateException("unexpected reply to GetRange: " + reply);
            });
        }

        private CompletionStage<Page> proceed(KeyCodec.Range done, Bytes lastKey) {
            boolean full = items.size() >= limit || bytes >= wanted.maxBytes();
            if (lastKey != null || full) {
                return CompletableFuture.completedFuture(new Page(items, keyOfLast(lastKey), bytes));
            }
            rest = forward ? new KeyCodec.Range(done.to(), rest.to()) : new KeyCodec.Range(rest.from(), done.from());
            return rest.isEmpty() ? CompletableFuture.completedFuture(new Page(items, null, bytes)) : next();
        }

        /** As in DynamoDB, a page that reaches its limit has a last key even if nothing follows. */
        private Map<String, AttributeValue> keyOfLast(Bytes lastKey) {
            if (lastKey != null) {
                return wanted.index().keyAt(lastKey);
            }
            Bytes last = items.get(items.size() - 1);
            return wanted.index().keyOf(ItemCodec.decode(last.array()).attributes());
        }
    }
}
