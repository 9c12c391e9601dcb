package dev.tepui.storage.feature.stream;

import dev.tepui.storage.api.operation.MeteredReads;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.api.stream.ShardIterator.Target;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.SequenceNumber;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Moves an AT_TIMESTAMP iterator to the first record that is not earlier than its timestamp. Record times come from
 * several clocks and need not increase. A binary search therefore only skips the records that are much older. The rest
 * is read in order, and an iterator carries an unfinished search to the next request. Thread-safe.
 *
 * @param pageChanges the maximum number of changes in a page; at least 2
 * @param pagesMax the maximum number of pages that one request reads
 */
public record TimestampSearch(MeteredReads reads, int pageChanges, int pagesMax) {
    private static final int PAGE_BYTES = 1 << 20;
    private static final long SECOND_MILLIS = 1_000;

    /** A record that is this much older than the timestamp has no wanted record before it. */
    private static final long DISORDER_MAX_MILLIS = 60_000;

    /** All of these must be old, because a paused member may propose a few writes with any delay. */
    private static final int PROBE_CHANGES = 32;

    /** A search with the limits of production. */
    TimestampSearch(MeteredReads reads) {
        this(reads, 10_000, 128);
    }

    /** Begins the search of an iterator that is at the shard's oldest record. */
    CompletionStage<ShardIterator> begin(ShardIterator iterator) {
        // Only one page is in memory at a time.
        reads.allowance().take(PAGE_BYTES);
        return bisect(iterator, iterator.target().until().index()).thenCompose(near -> advance(near, true, pagesMax));
    }

    /** Moves the iterator past the old records before a log index, until at most a page of entries is left. */
    private CompletionStage<ShardIterator> bisect(ShardIterator iterator, long endIndex) {
        long entries = endIndex - iterator.after().index();
        if (entries <= pageChanges) {
            return CompletableFuture.completedFuture(iterator);
        }
        Target target = iterator.target();
        long middle = endIndex - entries / 2;
        return read(iterator, Position.endOf(middle), PROBE_CHANGES).thenCompose(page -> {
            boolean isOld = !page.changes().isEmpty()
                    && target.until().isAfter(page.upTo())
                    && page.changes().stream()
                            .allMatch(change -> change.atMillis() < target.millis() - DISORDER_MAX_MILLIS);
            return isOld ? bisect(iterator.searching(page.upTo(), target), endIndex) : bisect(iterator, middle);
        });
    }

    private CompletionStage<ReadReply.ChangesAre> read(ShardIterator iterator, Position after, int changes) {
        Read read = new Read.GetChanges(iterator.table(), after, changes, PAGE_BYTES);
        return reads.groups().read(iterator.group(), read, false).thenApply(reply -> {
            if (reply instanceof ReadReply.ChangesAre page) {
                return page;
            }
            throw ApiError.resourceNotFound("Stream does not exist");
        });
    }

    /**
     * Continues the iterator's search, if it has one.
     *
     * @param passesTrimmed whether the search may continue after records that were trimmed before it read them.
     *     Otherwise it ends there, and reading reports the loss
     */
    CompletionStage<ShardIterator> advance(ShardIterator iterator, boolean passesTrimmed) {
        if (iterator.target() != null) {
            // Only one page is in memory at a time.
            reads.allowance().take(PAGE_BYTES);
        }
        return advance(iterator, passesTrimmed, pagesMax);
    }

    private CompletionStage<ShardIterator> advance(ShardIterator iterator, boolean passesTrimmed, int pagesLeft) {
        if (iterator.target() == null || pagesLeft == 0) {
            return CompletableFuture.completedFuture(iterator);
        }
        return read(iterator, iterator.after(), pageChanges).thenCompose(page -> {
            if (!passesTrimmed && page.captures().trimmed().isAfter(iterator.after())) {
                return CompletableFuture.completedFuture(iterator.searching(iterator.after(), null));
            }
            // An empty page before the end of the search comes from a lagging replica.
            return advance(after(page, iterator), passesTrimmed, page.changes().isEmpty() ? 0 : pagesLeft - 1);
        });
    }

    private static ShardIterator after(ReadReply.ChangesAre page, ShardIterator iterator) {
        Target target = iterator.target();
        for (Change change : page.changes()) {
            if (!change.position().isAfter(target.until()) && isShownFrom(change, target.millis())) {
                return iterator.searching(SequenceNumber.before(change.position()), null);
            }
        }
        return target.until().isAfter(page.upTo())
                ? iterator.searching(page.upTo(), target)
                : iterator.searching(target.until(), null);
    }

    /** GetRecords shows no backfill records, and shows times in whole seconds. */
    private static boolean isShownFrom(Change change, long millis) {
        return change.cause() != Change.Cause.BACKFILL && change.atMillis() / SECOND_MILLIS * SECOND_MILLIS >= millis;
    }
}
