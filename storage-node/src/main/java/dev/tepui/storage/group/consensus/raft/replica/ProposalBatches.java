package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.entity.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Batches a group's proposals. While a batch is in flight, new proposals queue until it completes, and are then sent as
 * one batch, with one message and one disk write per member. The busier a group is, the less each proposal costs, and a
 * lone proposal is sent at once. Thread-safe.
 *
 * <p>A batch costs about as much CPU as ten proposals, whatever its size. A second batch therefore overlaps the first
 * only when it is full, which keeps the disk and the network busy under heavy load.
 */
final class ProposalBatches {
    static final int FULL_PROPOSALS = 32;
    static final int FULL_BYTES = 256 << 10;
    private static final int IN_FLIGHT_MAX = 2;
    private static final int NONE = -1;

    private final Executor loop;
    private final Consumer<Task> next;
    private List<Task> waiting = new ArrayList<>();
    private long waitingBytes;
    private int inFlight;
    private boolean isSending;

    /** Incremented by each {@link #restart}; completions of earlier eras are ignored. */
    private int era;

    /**
     * Creates the batcher.
     *
     * @param loop sends each batch in one step, so that its receiver on the same loop does not split it
     * @param next receives proposals in order; must complete each, and may do so immediately
     */
    ProposalBatches(Executor loop, Consumer<Task> next) {
        this.loop = loop;
        this.next = next;
    }

    /** Sends a proposal now or with the next batch. Its {@code done} must be a {@link Proposal}. */
    void add(Task task) {
        synchronized (this) {
            waiting.add(task);
            waitingBytes += task.getData().remaining();
        }
        sendBatch(NONE);
    }

    /**
     * Called when the replica becomes the leader, so that earlier batches no longer delay proposals, whatever their
     * outcome.
     */
    void restart() {
        synchronized (this) {
            era++;
            inFlight = 0;
        }
        sendBatch(NONE);
    }

    /**
     * Sends the queued proposals if the limit allows it; {@code ended} is the era of a batch that has just completed.
     */
    private void sendBatch(int ended) {
        synchronized (this) {
            inFlight -= ended == era ? 1 : 0;
            boolean isFull = waiting.size() >= FULL_PROPOSALS || waitingBytes >= FULL_BYTES;
            if (isSending || waiting.isEmpty() || inFlight >= (isFull ? IN_FLIGHT_MAX : 1)) {
                return;
            }
            isSending = true;
        }
        loop.execute(this::sendWaiting);
    }

    private void sendWaiting() {
        List<Task> batch;
        int present;
        synchronized (this) {
            present = era;
            inFlight++;
            batch = waiting;
            waiting = new ArrayList<>();
            waitingBytes = 0;
        }
        // The batch is committed together, so its first proposal represents all.
        ((Proposal) batch.getFirst().getDone()).whenComplete((outcome, failure) -> sendBatch(present));
        batch.forEach(next);
        synchronized (this) {
            isSending = false;
        }
        sendBatch(NONE);
    }
}
