package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.IteratorType;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.RecordPage;
import dev.tepui.storage.task.RetryTracker;
import java.time.Duration;
import java.util.List;

/**
 * The reader of one shard. It has at most one request in flight: {@link #fetch} runs on another thread, and the
 * follower's thread passes its result to {@link #accept} or {@link #fail}.
 *
 * <p>The API cannot report that an iterator is at the tip of an open shard, and DynamoDB returns empty pages for the
 * periods without changes. The cursor therefore assumes the tip only after a run of empty pages, which is longer the
 * more time the iterator has to cross.
 */
final class ShardCursor {
    private static final long POLL_INTERVAL_MILLIS = 200;
    /** AWS charges for every request, so a shard without changes is polled less often. */
    private static final long IDLE_INTERVAL_MILLIS = 1_000;

    private static final int EMPTY_PAGES_WHEN_IDLE = 25;
    private static final long RECORD_TIME_PRECISION_MILLIS = 1_000;
    private static final long CLOSED_INTERVAL_MILLIS = 50;
    private static final int EMPTY_PAGES_AT_TIP = 3;
    private static final long MILLIS_PER_EMPTY_PAGE = Duration.ofMinutes(2).toMillis();

    /** DynamoDB closes a shard after about four hours. */
    private static final long SHARD_MAX_MILLIS = Duration.ofHours(4).toMillis();

    /** The time that a change may take from its acknowledgement to the stream. */
    private static final long PROPAGATION_MILLIS = 1_000;

    /** A record from longer before the previous request shows that the cursor is still reading a backlog. */
    private static final long RECENT_MILLIS = 5_000;

    /** Source: the API reference. */
    private static final int BUSY_LIMIT = 1_000;

    /** Many quiet shards are polled concurrently, so their pages must be small. */
    private static final int QUIET_LIMIT = 25;

    private static final long FULL_PAGE_BYTES = 512 * 1024;

    /** A new shard may not be found at first, so it counts as trimmed only if it is still unlisted after this time. */
    private static final long VANISHED_MILLIS = 3_000;

    private final StreamOrigin origin;
    private final RetryTracker<SourceException> retries = new RetryTracker<>();

    /** The request times of the last empty pages, as a ring. */
    private final long[] emptyMillis = new long[EMPTY_PAGES_AT_TIP];

    private Shard shard;
    private String iterator;

    /** Whether the iterator started at LATEST, so that it returns no record that the copy certainly contains. */
    private boolean isLive;

    private boolean skipsTrimmed;
    private boolean isClosed;
    private boolean isBusy;
    private long dueMillis;
    private long requestMillis;
    private long previousRequestMillis;
    private long iteratorMillis;
    private long emptyPages;
    private long tipMillis;
    private long notFoundMillis;
    private long unlistedMillis;

    /** {@code latestIterator} is null unless the follower has just started at the shard's tip. */
    ShardCursor(StreamOrigin origin, Shard shard, String latestIterator) {
        this.origin = origin;
        this.shard = shard;
        iterator = latestIterator;
        isLive = latestIterator != null;
        iteratorMillis = isLive ? origin.sinceMillis() : origin.positionMillis(shard);
    }

    void markRequested(long nowMillis) {
        previousRequestMillis = requestMillis == 0 ? nowMillis : requestMillis;
        requestMillis = nowMillis;
    }

    /** Reads the next page. Changes nothing. */
    RecordPage fetch(StreamApi api) {
        return api.records(iterator == null ? open(api) : iterator, limit());
    }

    private String open(StreamApi api) {
        String arn = origin.streamArn();
        if (shard.lastSequence() != null && !skipsTrimmed) {
            return api.iterator(arn, shard.id(), IteratorType.AFTER_SEQUENCE_NUMBER, shard.lastSequence());
        }
        String oldest = api.iterator(arn, shard.id(), IteratorType.TRIM_HORIZON, null);
        if (shard.firstSequence() != null && !skipsTrimmed) {
            // TRIM_HORIZON silently skips trimmed records, whereas a sequence number reports them.
            api.iterator(arn, shard.id(), IteratorType.AFTER_SEQUENCE_NUMBER, shard.firstSequence());
        }
        return oldest;
    }

    private int limit() {
        return isBusy ? BUSY_LIMIT : QUIET_LIMIT;
    }

    /**
     * Advances past a page, and appends the changes that the copy may lack.
     *
     * @param awaitedMillis the shard is not idle until it has been read to this time
     */
    void accept(RecordPage page, long nowMillis, long awaitedMillis, List<SourceChange> changes) {
        boolean isFull = page.changes().size() >= limit() || page.sizeBytes() >= FULL_PAGE_BYTES;
        retries.succeed();
        notFoundMillis = 0;
        skipsTrimmed = false;
        iterator = page.nextIterator();
        isBusy = isFull || page.changes().size() >= QUIET_LIMIT;
        boolean isIdle = page.changes().isEmpty() && emptyPages >= EMPTY_PAGES_WHEN_IDLE && tipMillis > awaitedMillis;
        long interval = isClosed ? CLOSED_INTERVAL_MILLIS : isIdle ? IDLE_INTERVAL_MILLIS : POLL_INTERVAL_MILLIS;
        dueMillis = isFull ? nowMillis : requestMillis + interval;
        if (!page.changes().isEmpty()) {
            deliver(page, changes);
        }
        if (!page.changes().stream().allMatch(this::isRecentExpiry)) {
            emptyPages = 0;
        } else if (!isFull) {
            countEmptyPage();
        }
        if (iterator == null) {
            shard = shard.finished(nowMillis);
        }
    }

    /** Record times need not increase, so only a prefix is skipped: once a change is delivered, all later ones are. */
    private void deliver(RecordPage page, List<SourceChange> changes) {
        long latest = shard.recordMillis();
        for (SourceChange change : page.changes()) {
            latest = Math.max(latest, change.atMillis());
            if (isLive && origin.isCopied(latest)) {
                latest = origin.sinceMillis();
            }
            if (!origin.isCopied(latest)) {
                boolean isOld = !isLive && latest + RECORD_TIME_PRECISION_MILLIS <= origin.sinceMillis();
                changes.add(change.deliveredFrom(shard.id(), isOld));
            }
        }
        shard = shard.readTo(page.lastSequence(), latest);
        iteratorMillis = Math.max(iteratorMillis, latest);
    }

    /** The source's time to live never stops, so a page that has only its latest deletions counts as empty. */
    private boolean isRecentExpiry(SourceChange change) {
        return change.isExpiry() && change.atMillis() >= previousRequestMillis - RECENT_MILLIS;
    }

    private void countEmptyPage() {
        emptyMillis[(int) (emptyPages++ % EMPTY_PAGES_AT_TIP)] = requestMillis;
        long distance = Math.clamp(requestMillis - iteratorMillis, 0, SHARD_MAX_MILLIS);
        if (!isClosed && emptyPages >= EMPTY_PAGES_AT_TIP + distance / MILLIS_PER_EMPTY_PAGE) {
            iteratorMillis = emptyMillis[(int) (emptyPages % EMPTY_PAGES_AT_TIP)];
            tipMillis = iteratorMillis - PROPAGATION_MILLIS;
        }
    }

    /** Schedules a retry. An expired iterator is replaced. */
    void fail(SourceException failure, long nowMillis) {
        dueMillis = nowMillis + retries.fail(failure, nowMillis);
        if (failure.kind() == Kind.NOT_FOUND && notFoundMillis == 0) {
            notFoundMillis = nowMillis;
        }
        if (failure.kind() == Kind.REJECTED || failure.kind() == Kind.NOT_FOUND) {
            dropIterator();
        }
    }

    /** Continues at the oldest record that the source still has. */
    void skipTrimmed(long nowMillis) {
        dropIterator();
        skipsTrimmed = true;
        dueMillis = nowMillis + POLL_INTERVAL_MILLIS;
    }

    /** A new iterator without a sequence number replays old changes, so the shard is no longer caught up. */
    private void dropIterator() {
        iterator = null;
        isLive = false;
        iteratorMillis = origin.positionMillis(shard);
        emptyPages = 0;
        tipMillis = 0;
    }

    /** Empty pages of a closed shard never mean its tip. */
    void markClosed() {
        isClosed = true;
    }

    Shard shard() {
        return shard;
    }

    boolean isBusy() {
        return isBusy;
    }

    long dueMillis() {
        return dueMillis;
    }

    /** All changes that the shard received before this time have been read; 0 if unknown. */
    long tipMillis() {
        return tipMillis;
    }

    /** Records that a listing from this time lacks the shard. */
    void markUnlisted(long listedMillis) {
        unlistedMillis = listedMillis;
    }

    /** Whether the source has not found the shard for some time, and no longer lists it. */
    boolean hasVanished() {
        return notFoundMillis != 0 && unlistedMillis >= notFoundMillis + VANISHED_MILLIS;
    }

    SourceException problem(long nowMillis) {
        return retries.problem(nowMillis);
    }
}
