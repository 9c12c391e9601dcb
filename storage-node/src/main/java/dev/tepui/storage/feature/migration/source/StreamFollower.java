package dev.tepui.storage.feature.migration.source;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * Reads all shards of a stream and delivers the changes of each item in order. After a resume, it can deliver older
 * changes again, but then also delivers all that follow them. Not thread-safe.
 */
public interface StreamFollower extends AutoCloseable {
    /**
     * The result of a poll.
     *
     * @param changes at most a few MB; apply them in this order, and before those of the next batch
     * @param caughtUpMillis every open shard has been read to its tip since this time, so this and earlier batches have
     *     all changes that the source acknowledged before it. By the follower's clock. It does not advance while a
     *     shard is written without pause, and returns to 0 while the shards change or old changes are replayed, so only
     *     the latest batch counts
     * @param progressMillis like {@code caughtUpMillis}, but it never decreases, and is also advanced by the times of
     *     records, which come from the source's clock. Use it for the lag only
     * @param problem a failure that has persisted for some seconds and is being retried; null if there is none
     */
    record Batch(List<SourceChange> changes, long caughtUpMillis, long progressMillis, SourceException problem) {}

    /**
     * Returns as soon as there are changes, and after {@code waitMillis} at the latest. Requests are started only
     * during this call, so call it continuously.
     *
     * @throws SourceException only with {@code STREAM_GAP}; the follower is then unusable
     */
    Batch poll(long waitMillis) throws InterruptedException;

    /**
     * Announces that the caller waits for the changes before a time. The follower polls at its full rate until it has
     * them, and its batches reach that time only after the shards have been listed since.
     */
    void await(long epochMillis);

    /**
     * Returns the position after all batches so far. Store it only after they have been applied. Its size is
     * proportional to the number of shards of the last day, at about 30 bytes each.
     */
    Bytes checkpoint();

    /** Aborts the requests in flight. */
    @Override
    void close();
}
