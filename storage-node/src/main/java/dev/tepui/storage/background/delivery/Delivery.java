package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.Stages;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Delivers one group's changes of a table to one consumer, in rounds, and is idle while there are none. The group
 * stores the delivered position with a short delay, so a new leader redelivers a few changes.
 *
 * <p>Items that predate the consumer are backfilled into the change log one page at a time, so the backlog stays small
 * regardless of the table's size.
 */
final class Delivery {
    /** Under load, changes that arrive within this time after the first one are batched. */
    private static final long LINGER_MILLIS = 10;

    /** Batches up to this size disable lingering, because the client may want to read its write at once. */
    private static final int SMALL_BATCH_MAX = 4;

    /** Interval at which the delivered position is saved in the group. */
    private static final long SAVE_MILLIS = 500;

    private static final long RETRY_MIN_MILLIS = 50;
    private static final long RETRY_MAX_MILLIS = 5_000;

    private final DeliveryScheduler.Parts parts;
    private final Table table;
    private final int group;
    private final ChangeConsumer consumer;
    private final Leadership term;
    private final Leadership leadership = new OpenLeadership();
    private final DeliveryFailures failures;
    private final Backfill backfill;
    private final BatchingWindow window;

    /** The number of wake-ups since the delivery was last idle. */
    private final AtomicInteger wakes = new AtomicInteger();

    private volatile boolean closed;
    private volatile long oldestAtMillis;

    /** The current batching delay, adapted to the last batch. */
    private volatile long lingerMillis = LINGER_MILLIS;

    // Accessed by the current round; rounds never overlap.
    private volatile Position delivered;

    /** Until this time, do not recheck the parent group, which delivers first and saves its position no sooner. */
    private volatile long turnAtMillis;

    /** The in-flight batches, oldest first. */
    private final Deque<InFlightBatch> flights = new ArrayDeque<>();

    private boolean unsaved;
    private long savedAtMillis;
    private long retryMillis = RETRY_MIN_MILLIS;

    /** The consumer's retry instructions for the next batch; null for the defaults. */
    private NotDeliveredException.Again again;

    private record InFlightBatch(ChangeBatch batch, CompletableFuture<Position> arrival) {
        long sinceMillis() {
            return batch.changes().getFirst().atMillis();
        }
    }

    /** The term, for as long as this delivery is open. */
    private final class OpenLeadership implements Leadership {
        @Override
        public int group() {
            return group;
        }

        @Override
        public boolean isHeld() {
            return !closed && term.isHeld();
        }

        @Override
        public CompletionStage<Boolean> confirm() {
            return term.confirm().thenApply(confirmed -> confirmed && !closed);
        }
    }

    /** Creates a delivery that starts at the position stored in the group. It is idle until {@link #wake}. */
    Delivery(DeliveryScheduler.Parts parts, Table table, Leadership term, ChangeConsumer consumer) {
        this.parts = parts;
        this.table = table;
        this.term = term;
        this.group = term.group();
        this.consumer = consumer;
        this.failures = new DeliveryFailures(parts, table, group, consumer);
        this.backfill = new Backfill(parts.groups(), parts.runner().budget(), table, group, consumer);
        this.window = new BatchingWindow(consumer);
    }

    ChangeConsumer consumer() {
        return consumer;
    }

    Leadership term() {
        return term;
    }

    /**
     * Returns whether there is work even without a new change. Either the batching window has ended, or the start
     * position must be looked up, because the group did not know the consumer yet or had to wait for its parent.
     */
    boolean isWakeUpDue() {
        long now = parts.runner().nowMillis();
        return delivered == null ? now >= turnAtMillis : window.hasEnded(now);
    }

    /** Signals that there may be changes to deliver. Thread-safe and non-blocking. */
    void wake() {
        if (wakes.getAndIncrement() == 0) {
            scheduleRound(lingerMillis);
        }
    }

    /** Returns the write time of the oldest pending change, in epoch milliseconds; 0 if none is known. */
    long oldestAtMillis() {
        return oldestAtMillis;
    }

    /** Returns null until the start position is known. */
    Position delivered() {
        return delivered;
    }

    String table() {
        return table.name();
    }

    /** Stops after the current round. */
    void close() {
        closed = true;
        consumer.release(leadership);
    }

    private void scheduleRound(long millis) {
        parts.runner()
                .schedule(
                        () -> {
                            // A stopping node has already shut down its executor.
                            if (!closed) {
                                parts.executor().execute(this::round);
                            }
                        },
                        millis);
    }

    private void round() {
        if (closed) {
            return;
        }
        int seen = wakes.get();
        begin().thenComposeAsync(ignored -> next(), parts.executor()).whenComplete((more, failure) -> {
            if (failure != null) {
                failed(failure);
            } else {
                retryMillis = RETRY_MIN_MILLIS;
                if (more) {
                    parts.executor().execute(this::round);
                } else if (!wakes.compareAndSet(seen, 0)) {
                    scheduleRound(lingerMillis);
                } else if (unsaved) {
                    parts.runner().schedule(this::wake, SAVE_MILLIS);
                }
            }
        });
    }

    private void failed(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        flights.clear();
        if (!closed) {
            failures.report(cause);
        }
        if (cause instanceof NotDeliveredException notDelivered) {
            again = notDelivered.retry();
            scheduleRound(again.afterMillis());
        } else {
            scheduleRound(retryMillis);
            retryMillis = Math.min(2 * retryMillis, RETRY_MAX_MILLIS);
        }
    }

    /** Determines the start position once, after the parent group's earlier changes have been delivered. */
    private CompletionStage<Void> begin() {
        if (delivered != null) {
            return CompletableFuture.completedFuture(null);
        }
        return parts.groups()
                .read(group, new Read.GetCaptures(table.number()), true)
                .thenCompose(reply -> {
                    Capture capture = reply instanceof ReadReply.CapturesAre known
                            ? known.captures().find(consumer.capture())
                            : null;
                    return isDelivered(capture) ? begin(capture) : CompletableFuture.completedFuture(null);
                });
    }

    private CompletionStage<Void> begin(Capture capture) {
        return new SplitDeliveryBarrier(parts.groups(), table.number(), consumer.capture())
                .isDelivered(group, capture)
                .thenAccept(turn -> {
                    if (turn) {
                        delivered = capture.progress().passed();
                    } else {
                        turnAtMillis = parts.runner().nowMillis() + SAVE_MILLIS;
                    }
                });
    }

    private static boolean isDelivered(Capture capture) {
        return capture != null && capture.isDelivered();
    }

    /** Performs one step, and completes with whether another should follow immediately. */
    private CompletionStage<Boolean> next() {
        if (delivered == null) {
            return CompletableFuture.completedFuture(false);
        }
        InFlightBatch oldest = flights.peek();
        if (oldest != null && (oldest.arrival().isDone() || flights.size() >= consumer.batchesMax())) {
            return oldest.arrival().thenComposeAsync(upTo -> onDelivered(oldest, upTo), parts.executor());
        }
        if (again != null && unsaved && isDue()) {
            // Otherwise a long failure would hold back the position, and with it the groups split from this one.
            return save().thenApply(saved -> true);
        }
        Position after = oldest == null ? delivered : flights.getLast().batch().upTo();
        Read read = window.read(table.number(), after, again == null ? consumer.changesMax() : again.changesMax());
        // A strong read, because a change missed on a stale replica would be delayed until the next change.
        return parts.groups()
                .read(group, read, true)
                .thenComposeAsync(
                        reply -> reply instanceof ReadReply.ChangesAre page
                                ? next(page)
                                : CompletableFuture.completedFuture(false),
                        parts.executor());
    }

    private CompletionStage<Boolean> next(ReadReply.ChangesAre page) {
        Capture capture = page.captures().find(consumer.capture());
        if (!isDelivered(capture)) {
            return CompletableFuture.completedFuture(false);
        }
        Progress progress = capture.progress();
        if (page.changes().isEmpty() && !window.isOpen()) {
            return progress.isRecording() ? backfill(page, progress) : idle(page, progress);
        }
        if (!window.isOpen() && flights.isEmpty()) {
            oldestAtMillis = page.changes().getFirst().atMillis();
        }
        return switch (window.add(page, progress, parts.runner().nowMillis())) {
            case WAIT -> saveIfDue().thenApply(saved -> false);
            case READ_AGAIN -> CompletableFuture.completedFuture(true);
            case SEND -> send(page, progress);
        };
    }

    private CompletionStage<Boolean> backfill(ReadReply.ChangesAre page, Progress progress) {
        if (progress.recordedAt().isAfter(page.upTo())) {
            // Items were recorded during the read. They must be delivered before the next ones are recorded.
            return CompletableFuture.completedFuture(true);
        }
        return backfill.recordAfter(progress.recorded()).thenCompose(recorded -> {
            unsaved = true;
            // A table that a restore in place has sealed cannot be read, but its position must still be saved.
            return recorded ? CompletableFuture.completedFuture(true) : idle(page, progress);
        });
    }

    private CompletionStage<Boolean> idle(ReadReply.ChangesAre page, Progress progress) {
        if (!flights.isEmpty()) {
            // The next batch that completes wakes this delivery.
            return CompletableFuture.completedFuture(false);
        }
        oldestAtMillis = 0;
        delivered = page.upTo();
        // A previous leader may have backfilled and delivered the last items.
        return (progress.hasAllItems() ? saveIfDue() : save()).thenApply(saved -> false);
    }

    private CompletionStage<Boolean> send(ReadReply.ChangesAre page, Progress progress) {
        List<Change> changes = page.changes();
        lingerMillis = changes.size() > SMALL_BATCH_MAX || !flights.isEmpty() ? LINGER_MILLIS : 0;
        int failed = again == null ? 0 : again.failures();
        ChangeBatch batch = new ChangeBatch(group, changes, page.upTo(), failed, leadership, progress.recordedAt());
        boolean needsItems = consumer.backfillsWhileBusy()
                && progress.isRecording()
                && changes.getFirst().position().isAfter(progress.recordedAt());
        return needsItems
                ? backfill.tryRecordAfter(progress.recorded())
                        .thenComposeAsync(ignored -> send(batch), parts.executor())
                : send(batch);
    }

    private CompletionStage<Boolean> send(ChangeBatch batch) {
        flights.add(launch(batch));
        oldestAtMillis = flights.getFirst().sinceMillis();
        if (flights.size() >= consumer.batchesMax()) {
            return next();
        }
        if (batch.changes().size() >= consumer.changesMax()) {
            return CompletableFuture.completedFuture(true);
        }
        // Linger, so that the next batch contains more than the one change that just arrived.
        wake();
        return CompletableFuture.completedFuture(false);
    }

    private InFlightBatch launch(ChangeBatch batch) {
        CompletableFuture<Position> arrival = consumer.deliver(batch).toCompletableFuture();
        if (consumer.batchesMax() > 1) {
            // A round waits only for the oldest batch.
            arrival.whenComplete((upTo, failure) -> wake());
        }
        return new InFlightBatch(batch, arrival);
    }

    private CompletionStage<Boolean> onDelivered(InFlightBatch flight, Position upTo) {
        ChangeBatch batch = flight.batch();
        flights.remove();
        List<Change> changes = batch.changes().stream()
                .filter(change -> !change.position().isAfter(upTo))
                .toList();
        int count = changes.size();
        if (count < batch.changes().size() && !flights.isEmpty()) {
            // Later batches are in flight and need not be resent, so resend only the remainder.
            List<Change> left = batch.changes().subList(count, batch.changes().size());
            flights.addFirst(launch(new ChangeBatch(group, left, batch.upTo(), 0, leadership, batch.recordedAt())));
        }
        parts.observer().delivered(table.name(), consumer, changes);
        delivered = upTo;
        unsaved = true;
        again = null;
        failures.clear();
        return saveIfDue().thenApply(saved -> true);
    }

    private boolean isDue() {
        return parts.runner().nowMillis() - savedAtMillis >= SAVE_MILLIS;
    }

    private CompletionStage<Void> saveIfDue() {
        return unsaved && isDue() ? save() : CompletableFuture.completedFuture(null);
    }

    /** A deposed leader saves nothing, or its successor would skip a part of the changes that it is repeating. */
    private CompletionStage<Void> save() {
        savedAtMillis = parts.runner().nowMillis();
        unsaved = true;
        if (!leadership.isHeld()) {
            return CompletableFuture.completedFuture(null);
        }
        return parts.groups()
                .write(group, new Command.PassChanges(table.number(), consumer.capture(), delivered))
                .thenAccept(reply -> {
                    check(reply);
                    unsaved = false;
                });
    }

    /** A dropped table is not an error, because it has no consumers left. */
    static void check(Reply reply) {
        if (!(reply instanceof Reply.Done) && !(reply instanceof Reply.NoSuchTable)) {
            throw new IllegalStateException("unexpected reply from a group: " + reply);
        }
    }
}
