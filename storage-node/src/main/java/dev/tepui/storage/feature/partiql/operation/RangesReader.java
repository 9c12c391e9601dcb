package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.IndexAccess;
import dev.tepui.storage.api.operation.PageRequest;
import dev.tepui.storage.api.operation.query.PageReader;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads one page across several ranges of a table or index, in sequence, as if they were one range. Single use. */
final class RangesReader {
    /**
     * The result of a read.
     *
     * @param range the segment in which the page ends
     * @param units the read units, with each range rounded separately
     */
    record Found(PageReader.Page page, int range, double units) {}

    private final PageReader reader;
    private final PageRequest request;
    private final IndexAccess index;
    private final List<SelectRanges.Range> ranges;
    private final Read.Direction direction;
    private final List<Bytes> items = new ArrayList<>();
    private final List<Bytes> wholeItems = new ArrayList<>();
    private boolean countsKeys;
    private int range;
    private Map<String, AttributeValue> lastKey;
    private long bytes;
    private long fetchedBytes;
    private double fetchedUnits;
    private double units;

    RangesReader(
            PageReader reader,
            PageRequest request,
            IndexAccess index,
            List<SelectRanges.Range> ranges,
            Read.Direction direction) {
        this.reader = reader;
        this.request = request;
        this.index = index;
        this.ranges = new ArrayList<>(ranges);
        this.direction = direction;
    }

    /**
     * Reads the page after {@code start}, or the first page if it is null.
     *
     * @param byKey whether each range lies within one partition, unlike that of a scan
     */
    CompletionStage<Found> read(StatementToken start, boolean byKey) {
        countsKeys = byKey;
        if (start != null) {
            ranges.removeIf(earlier -> earlier.segment() < start.range());
            if (ranges.isEmpty()) {
                throw StatementToken.invalid();
            }
            Bytes position = position(start.lastKey());
            ranges.replaceAll(whole -> whole.segment() == start.range()
                    ? new SelectRanges.Range(whole.segment(), rest(whole.positions(), position))
                    : whole);
        }
        return readFrom(0);
    }

    /** The part of a range after a position in the table or index. */
    private KeyCodec.Range rest(KeyCodec.Range range, Bytes position) {
        return direction == Read.Direction.FORWARD ? range.afterKey(position) : range.before(position);
    }

    private Bytes position(Map<String, AttributeValue> key) {
        try {
            return index.startPosition(key).position();
        } catch (ApiError notOfThisTable) {
            throw StatementToken.invalid();
        }
    }

    /** Loops while reads complete synchronously, so that the stack does not grow. */
    private CompletionStage<Found> readFrom(int from) {
        range = from;
        while (true) {
            CompletableFuture<PageReader.Page> page = reader.read(wanted()).toCompletableFuture();
            if (!page.isDone() || page.isCompletedExceptionally()) {
                return page.thenCompose(read -> take(read) ? end() : readFrom(range + 1));
            }
            if (take(page.join())) {
                return end();
            }
            range++;
        }
    }

    private PageReader.PageSpec wanted() {
        KeyCodec.Range current = ranges.get(range).positions();
        PageReader.PageSpec wanted = PageReader.PageSpec.of(request, index, current, direction);
        Long limit = wanted.limit() == null ? null : wanted.limit() - items.size();
        return new PageReader.PageSpec(
                index,
                current,
                direction,
                limit,
                (int) (PageReader.PAGE_MAX_BYTES - bytes),
                wanted.consistent(),
                wanted.wholeItems());
    }

    /** Adds a range's items, and returns whether the page ends here. */
    private boolean take(PageReader.Page page) {
        KeyCodec.Range current = ranges.get(range).positions();
        items.addAll(page.items());
        for (int i = 0; i < page.items().size(); i++) {
            Bytes whole = page.whole(i);
            wholeItems.add(whole);
            fetchedBytes += whole == null ? 0 : whole.array().length;
        }
        bytes += page.scannedBytes();
        fetchedUnits += page.fetchedUnits();
        lastKey = page.lastKey();
        if (!current.isEmpty()) {
            double ofRange = Capacity.readUnits(page.scannedBytes(), request.consistent());
            units += ofRange;
            if (countsKeys) {
                index.countRead(current, ofRange + page.fetchedUnits());
            }
        }
        if (range + 1 == ranges.size()) {
            // If the last key in the range was reached, saves the client a request for an empty page.
            if (lastKey != null && rest(current, position(lastKey)).isEmpty()) {
                lastKey = null;
            }
            return true;
        }
        if (lastKey == null
                && fetchedBytes >= PageReader.PAGE_MAX_BYTES
                && !page.items().isEmpty()) {
            // Index entries are small, but their items are not. The next page will find nothing more in this range.
            lastKey = index.keyOf(ItemCodec.decode(items.getLast().array()).attributes());
        }
        return lastKey != null;
    }

    private CompletionStage<Found> end() {
        PageReader.Page page = new PageReader.Page(items, wholeItems, lastKey, bytes, fetchedUnits);
        return CompletableFuture.completedFuture(new Found(
                page, ranges.get(range).segment(), Math.max(units, Capacity.readUnits(0, request.consistent()))));
    }
}
