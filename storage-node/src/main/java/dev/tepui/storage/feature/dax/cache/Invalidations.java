package dev.tepui.storage.feature.dax.cache;

import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the staleness of cached reads. A <em>watch</em> fires when a write in its scope is reported. A <em>feed</em>
 * is this member's position in the writes of one group. A <em>lease</em> permits serving the result of one read.
 *
 * <ol>
 *   <li>The cache takes a lease, which sets its watches, and then reads from the group's leader.
 *   <li>Each feed in use polls its leader, behind a read barrier, for the keys written since the previous poll.
 *   <li>The response fires the watches of those keys. Only then does the feed count as verified, as of the time when
 *       the poll was sent.
 *   <li>A lease is valid while none of its watches has fired, and its read or the verification of its feed began less
 *       than the bound ago.
 * </ol>
 *
 * <p>A member that cannot reach a leader therefore stops serving that group's results within the bound. Writers never
 * wait for caches, and no clocks are compared. Thread-safe.
 */
public final class Invalidations implements AutoCloseable {
    /** A feed stops when none of its leases has been used for this long. */
    public static final long IDLE_MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A longer period would let more writes drop out of the leaders' journals. */
    private static final long PERIOD_MAX_MILLIS = 500;

    /** Precedes every log index. */
    private static final long NO_INDEX = -1;

    /** Asks the leader of a group, as {@code Router.writtenSince} does. */
    @FunctionalInterface
    public interface Leaders {
        CompletionStage<WrittenKeys> writtenSince(int group, long index);
    }

    private static final class Feed {
        private final CompletableFuture<Void> started = new CompletableFuture<>();

        /** Null before the first response. */
        private volatile WrittenKeys last;

        private volatile long verifiedNanos;

        /** Set by leases, and cleared by polls, so that most uses need not write. */
        private volatile boolean isUsed;

        private long usedNanos;

        Feed(long verifiedNanos) {
            this.verifiedNanos = verifiedNanos;
            isUsed = true;
        }
    }

    /** The permission to serve the result of one read. */
    public final class Lease {
        private final Feed feed;
        private final Watches.OfRead scopes;
        private final long readNanos = scheduler.nowNanos();
        private final boolean isOwned;

        private Lease(Feed feed, int group, Read read) {
            this.feed = feed;
            scopes = watches.watch(group, read);
            // A group that has been split redirects a read, but does not report the writes of its former hashes.
            WrittenKeys last = feed.last;
            isOwned = last == null || last.owns(firstHash(read));
        }

        /** Whether the result lacks no write that was acknowledged more than the bound ago. */
        public boolean isValid(long nowNanos) {
            if (!feed.isUsed) {
                feed.isUsed = true;
            }
            // In this order, because a poll fires the watches before it verifies the feed.
            boolean isRecent = nowNanos - feed.verifiedNanos < boundNanos || nowNanos - readNanos < boundNanos;
            return isOwned && isRecent && !scopes.hasFired();
        }
    }

    private final Leaders leaders;
    private final Scheduler scheduler;
    private final long boundNanos;
    private final long periodMillis;
    private final Watches watches = new Watches();
    private final Map<Integer, Feed> feeds = new ConcurrentSkipListMap<>();
    private final PeriodicTask polls;

    /** Starts to poll the groups for which leases are taken. */
    public Invalidations(Leaders leaders, Scheduler scheduler, long boundMillis) {
        this.leaders = leaders;
        this.scheduler = scheduler;
        boundNanos = TimeUnit.MILLISECONDS.toNanos(boundMillis);
        periodMillis = Math.min(boundMillis / 2, PERIOD_MAX_MILLIS);
        polls = PeriodicTask.of("cache-invalidations", periodMillis, scheduler, this::pollAll);
        polls.start();
    }

    /** Takes the lease for a strongly consistent GetItem or GetRange, which must begin after the stage completes. */
    public CompletionStage<Lease> lease(int group, Read read) {
        Feed feed = feedOf(group);
        return feed.started.thenApply(started -> new Lease(feed, group, read));
    }

    /** The first poll fires all watches of the group, so the first leases wait for it briefly. */
    private Feed feedOf(int group) {
        Feed feed = feeds.get(group);
        if (feed != null) {
            return feed;
        }
        Feed created = new Feed(scheduler.nowNanos() - boundNanos);
        if (feeds.putIfAbsent(group, created) == null) {
            scheduler.schedule(() -> created.started.complete(null), periodMillis);
            poll(group, created);
        }
        return feedOf(group);
    }

    private static int firstHash(Read read) {
        return read instanceof Read.GetItem(var key) ? key.hash() : KeyCodec.hashOf(((Read.GetRange) read).from());
    }

    /** Ends the leases that a write may have outdated, without waiting for the next poll. */
    public void invalidate(ItemWrite write) {
        watches.fire(write);
    }

    private void pollAll() {
        long now = scheduler.nowNanos();
        feeds.forEach((group, feed) -> {
            if (feed.isUsed) {
                feed.isUsed = false;
                feed.usedNanos = now;
            }
            if (now - feed.usedNanos < IDLE_MAX_NANOS) {
                poll(group, feed);
            } else {
                feeds.remove(group);
            }
        });
    }

    private void poll(int group, Feed feed) {
        polls.fork("group=" + group, () -> {
            long sentNanos = scheduler.nowNanos();
            return leaders.writtenSince(group, feed.last == null ? NO_INDEX : feed.last.index())
                    .thenAccept(written -> {
                        feed.last = written.withoutKeys();
                        watches.fire(group, written);
                        feed.verifiedNanos = sentNanos;
                        feed.started.complete(null);
                    });
        });
    }

    @Override
    public void close() {
        polls.close();
    }
}
