package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ChangeCodec;

/**
 * Holds back a delivery's next batch until it is full or the consumer's window has ended. The changes stay in the
 * change log: an open window only counts them, and the batch is read again when it is due. Used by one round at a time.
 */
final class BatchingWindow {
    /** What to do with a page of changes. */
    enum Step {
        SEND,
        WAIT,
        /** The batch is due, but the page has only its last part. */
        READ_AGAIN
    }

    private static final long CLOSED = Long.MAX_VALUE;

    private final ChangeConsumer consumer;
    private volatile long endMillis = CLOSED;

    /** The position up to which the open window has counted changes. */
    private Position counted;

    private int changes;
    private int bytes;

    /** Changes up to this position have had their window, so their retries do not wait again. */
    private Position due = Position.START;

    BatchingWindow(ChangeConsumer consumer) {
        this.consumer = consumer;
    }

    boolean isOpen() {
        return endMillis != CLOSED;
    }

    /** Thread-safe. */
    boolean hasEnded(long nowMillis) {
        return nowMillis >= endMillis;
    }

    /** Returns the read for a batch that starts after a position, or for the part that has not been counted yet. */
    Read read(int table, Position after, int changesMax) {
        return isOpen()
                ? new Read.GetChanges(table, counted, consumer.changesMax() - changes, consumer.bytesMax() - bytes)
                : new Read.GetChanges(table, after, changesMax, consumer.bytesMax());
    }

    /** Takes the result of {@link #read}, which may be empty only while the window is open. */
    Step add(ReadReply.ChangesAre page, Progress progress, long nowMillis) {
        boolean wasOpen = isOpen();
        if (!wasOpen) {
            Position first = page.changes().getFirst().position();
            // Waiting cannot fill a batch of existing items, because more are recorded only after its delivery.
            boolean isBackfill = progress.isRecording() || !first.isAfter(progress.recordedAt());
            if (consumer.windowMillis() == 0 || isBackfill || !first.isAfter(due)) {
                due = page.upTo();
                return Step.SEND;
            }
            endMillis = nowMillis + consumer.windowMillis();
            changes = 0;
            bytes = 0;
        }
        counted = page.upTo();
        for (Change change : page.changes()) {
            changes++;
            bytes += ChangeCodec.encode(change).length;
        }
        if (changes < consumer.changesMax() && bytes < consumer.bytesMax() && !hasEnded(nowMillis)) {
            return Step.WAIT;
        }
        endMillis = CLOSED;
        due = counted;
        return wasOpen ? Step.READ_AGAIN : Step.SEND;
    }
}
