package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ListedShard;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.RecordPage;
import dev.tepui.storage.feature.migration.source.stream.StreamApi.ShardPage;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.task.RetryTracker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls the readable shards and the shard list. Requests run on other threads, but only {@link #poll} acts on their
 * responses, so the checkpoint never runs ahead of the delivered changes. Not thread-safe.
 */
final class PollingFollower implements StreamFollower {
    /** Each request holds at most 1 MB of records, until a poll delivers them. */
    private static final int REQUESTS_MAX = 32;

    private static final int BUSY_REQUESTS_MAX = 4;

    /** A shard does not report how many children it has, so the lineage is trusted only this long after its end. */
    private static final long SETTLE_MILLIS = 2_000;

    private static final long LISTING_INTERVAL_MILLIS = 5_000;

    /** How long a parent must be missing from the listings before it counts as trimmed. */
    private static final long LATE_PARENT_MILLIS = 30_000;

    private static final Comparator<ShardCursor> BY_DUE_TIME = Comparator.comparingLong(ShardCursor::dueMillis);

    private final StreamFollowers parts;
    private final ExecutorService requests;
    private final StreamOrigin origin;
    private final ShardLineage lineage;
    private final Map<String, ShardCursor> cursors = new TreeMap<>();
    private final Queue<ShardCursor> quiet = new PriorityQueue<>(BY_DUE_TIME);
    private final Queue<ShardCursor> busy = new PriorityQueue<>(BY_DUE_TIME);
    private final BlockingQueue<Runnable> responses = new LinkedBlockingQueue<>();
    private final RetryTracker<SourceException> listingRetries = new RetryTracker<>();
    private List<SourceChange> changes = new ArrayList<>();
    private int inFlight;
    private int busyInFlight;
    private RuntimeException fatal;
    private long coveredMillis;
    private long awaitedMillis;

    /** The pass in progress, or null. */
    private ShardListing listing;

    /** When the last complete pass started; 0 before the first. */
    private long listedMillis;

    private long lastNotFoundMillis;
    private long lastPageMillis;
    private long listingBackoffMillis;
    private boolean isListing;

    /** Whether the cursors cover all partition keys, as far as the listings show. */
    private boolean isComplete;

    private boolean hasWaitingShards;
    private long lastFinishedMillis;

    /** Since when each missing parent has been missing. */
    private final Map<String, Long> missingSince = new TreeMap<>();

    /** {@code latestIterators} are those of a new follower, by shard ID. */
    PollingFollower(StreamFollowers parts, StreamCheckpoint start, Map<String, String> latestIterators) {
        this.parts = parts;
        requests = parts.executors().get();
        origin = start.origin();
        lineage = start.lineage();
        coveredMillis = start.coveredMillis();
        openCursors(latestIterators);
    }

    @Override
    public Batch poll(long waitMillis) throws InterruptedException {
        checkUsable();
        try {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
            long left;
            do {
                long idle = TimeUnit.MILLISECONDS.toNanos(dispatch());
                left = deadline - System.nanoTime();
                Runnable response = responses.poll(Math.min(idle, left), TimeUnit.NANOSECONDS);
                for (; response != null; response = responses.poll()) {
                    response.run();
                }
            } while (changes.isEmpty() && left > 0);
            // The next pages are read while the caller applies these.
            dispatch();
            return takeBatch();
        } catch (RuntimeException failure) {
            fatal = failure;
            throw failure;
        }
    }

    @Override
    public void await(long epochMillis) {
        awaitedMillis = epochMillis;
    }

    private void checkUsable() {
        if (fatal != null) {
            throw fatal;
        }
    }

    /** Starts the requests that are due, and returns the milliseconds until the next one. */
    private long dispatch() {
        long now = now();
        if (!isListing && listingDueMillis() <= now) {
            requestListingPage(now);
        }
        Queue<ShardCursor> next = nextQueue();
        while (next != null && next.element().dueMillis() <= now) {
            requestRecords(next.remove(), now);
            next = nextQueue();
        }
        long due = next == null ? Long.MAX_VALUE : next.element().dueMillis();
        return Math.min(due, isListing ? Long.MAX_VALUE : listingDueMillis()) - now;
    }

    /** The queue with the cursor that may send the next request; null if none may. */
    private Queue<ShardCursor> nextQueue() {
        if (inFlight >= REQUESTS_MAX) {
            return null;
        }
        if (busy.isEmpty() || busyInFlight >= BUSY_REQUESTS_MAX) {
            return quiet.isEmpty() ? null : quiet;
        }
        return quiet.isEmpty() || BY_DUE_TIME.compare(busy.element(), quiet.element()) <= 0 ? busy : quiet;
    }

    private <T> void request(Supplier<T> call, Runnable done, Consumer<T> accept, Consumer<SourceException> fail) {
        requests.execute(() -> {
            Runnable outcome;
            try {
                T response = call.get();
                outcome = () -> accept.accept(response);
            } catch (SourceException failure) {
                outcome = () -> fail.accept(failure);
            } catch (RuntimeException | Error bug) {
                outcome = () -> {
                    throw new IllegalStateException("a request to the source's stream failed unexpectedly", bug);
                };
            }
            Runnable result = outcome;
            responses.add(() -> {
                done.run();
                result.run();
            });
        });
    }

    private void requestRecords(ShardCursor cursor, long now) {
        int weight = cursor.isBusy() ? 1 : 0;
        inFlight++;
        busyInFlight += weight;
        cursor.markRequested(now);
        request(
                () -> cursor.fetch(parts.api()),
                () -> {
                    inFlight--;
                    busyInFlight -= weight;
                },
                page -> acceptRecords(cursor, page),
                failure -> failRecords(cursor, failure));
    }

    private void acceptRecords(ShardCursor cursor, RecordPage page) {
        cursor.accept(page, now(), awaitedMillis, changes);
        if (cursor.shard().isFinished()) {
            finish(cursor.shard());
        } else {
            lineage.update(cursor.shard());
            enqueue(cursor);
        }
    }

    private void failRecords(ShardCursor cursor, SourceException failure) {
        long now = now();
        Shard shard = cursor.shard();
        if (failure.kind() == Kind.INVALID_ITEM) {
            // A record cannot be corrected, so a retry would never pass it.
            throw ShardLineage.gap("shard " + shard.id() + " has an invalid record");
        }
        boolean hasVanished = failure.kind() == Kind.NOT_FOUND && cursor.hasVanished();
        if (!hasVanished && failure.kind() != Kind.STREAM_GAP) {
            cursor.fail(failure, now);
            lastNotFoundMillis = failure.kind() == Kind.NOT_FOUND ? now : lastNotFoundMillis;
            enqueue(cursor);
        } else if (!origin.isHarmlessTrim(shard, coveredMillis, now)) {
            throw ShardLineage.gap("records of shard " + shard.id() + " were trimmed before they had been read");
        } else if (hasVanished) {
            finish(shard.finished(now));
        } else {
            cursor.skipTrimmed(now);
            enqueue(cursor);
        }
    }

    private void enqueue(ShardCursor cursor) {
        (cursor.isBusy() ? busy : quiet).add(cursor);
    }

    private void finish(Shard finished) {
        lineage.update(finished);
        cursors.remove(finished.id());
        openCursors(Map.of());
    }

    private void openCursors(Map<String, String> latestIterators) {
        for (Shard shard : lineage.readable()) {
            if (!cursors.containsKey(shard.id())) {
                ShardCursor cursor = new ShardCursor(origin, shard, latestIterators.get(shard.id()));
                cursors.put(shard.id(), cursor);
                enqueue(cursor);
            }
        }
        isComplete = lineage.childless().isEmpty() && lineage.missingParents().isEmpty();
        hasWaitingShards = lineage.unfinished() > cursors.size();
        lastFinishedMillis = lineage.lastFinishedMillis();
    }

    private boolean isSettled() {
        return isComplete && listedMillis > 0 && listedMillis >= lastFinishedMillis + SETTLE_MILLIS;
    }

    private long listingDueMillis() {
        boolean isUrgent = listing != null || !isSettled() || lastNotFoundMillis >= listedMillis;
        long interval = isUrgent ? ShardListing.PAGE_INTERVAL_MILLIS : LISTING_INTERVAL_MILLIS;
        if (listedMillis < awaitedMillis) {
            interval = Math.clamp(awaitedMillis - lastPageMillis, ShardListing.PAGE_INTERVAL_MILLIS, interval);
        }
        return lastPageMillis + Math.max(interval, listingBackoffMillis);
    }

    private void requestListingPage(long now) {
        isListing = true;
        lastPageMillis = now;
        if (listing == null) {
            listing = new ShardListing(now);
        }
        String after = listing.lastShardId();
        request(
                () -> parts.api().describe(origin.streamArn(), after),
                () -> isListing = false,
                this::acceptListingPage,
                this::failListingPage);
    }

    private void acceptListingPage(ShardPage page) {
        if (!"ENABLED".equals(page.status())) {
            throw ShardLineage.gap("the stream was disabled or replaced");
        }
        boolean isLast;
        try {
            isLast = listing.add(page);
        } catch (SourceException tooMany) {
            failListingPage(tooMany);
            return;
        }
        listingRetries.succeed();
        listingBackoffMillis = 0;
        if (isLast) {
            merge(listing);
            listing = null;
        }
    }

    private void failListingPage(SourceException failure) {
        if (failure.kind() == Kind.NOT_FOUND) {
            throw ShardLineage.gap("the stream no longer exists");
        }
        listingBackoffMillis = listingRetries.fail(failure, now());
    }

    private void merge(ShardListing complete) {
        listedMillis = complete.startedMillis();
        lineage.merge(complete.shards(), now());
        openCursors(Map.of());
        for (ShardCursor cursor : cursors.values()) {
            ListedShard listed = complete.shards().get(cursor.shard().id());
            if (listed == null) {
                cursor.markUnlisted(listedMillis);
            } else if (listed.isClosed()) {
                cursor.markClosed();
            }
        }
        List<String> missing = lineage.missingParents();
        missingSince.keySet().retainAll(missing);
        for (String parent : missing) {
            if (listedMillis - missingSince.computeIfAbsent(parent, id -> now()) >= LATE_PARENT_MILLIS) {
                throw ShardLineage.gap("shard " + parent + " was trimmed before it had been read");
            }
        }
    }

    private Batch takeBatch() {
        long now = now();
        long latest = listedMillis < awaitedMillis ? Math.min(now, awaitedMillis - 1) : now;
        long caughtUp = isSettled() && !hasWaitingShards && !cursors.isEmpty() ? latest : 0;
        // A shard that was created shortly before the last listing may be missing from it.
        long listed = isSettled() ? latest : listedMillis - SETTLE_MILLIS;
        long progress = isComplete && !cursors.isEmpty() ? listed : 0;
        for (ShardCursor cursor : cursors.values()) {
            caughtUp = Math.min(caughtUp, cursor.tipMillis());
            progress = Math.min(
                    progress, Math.max(cursor.tipMillis(), cursor.shard().recordMillis()));
        }
        coveredMillis = Math.max(coveredMillis, progress);
        Batch batch = new Batch(changes, caughtUp, coveredMillis, problem(now));
        changes = new ArrayList<>();
        return batch;
    }

    private SourceException problem(long now) {
        SourceException failure = cursors.values().stream()
                .map(cursor -> cursor.problem(now))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(listingRetries.problem(now));
        if (failure == null && !isComplete && listedMillis >= lastFinishedMillis + LATE_PARENT_MILLIS) {
            return new SourceException(
                    Kind.UNREACHABLE, "The source's stream does not list all its shards yet. The migration waits.");
        }
        return failure;
    }

    private long now() {
        return parts.clockMillis().getAsLong();
    }

    @Override
    public Bytes checkpoint() {
        checkUsable();
        return new StreamCheckpoint(origin, coveredMillis, lineage).encode();
    }

    @Override
    public void close() {
        requests.shutdownNow();
    }
}
