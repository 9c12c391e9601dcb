package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Epochs;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.TransactionLayout;
import java.util.UUID;

/**
 * The transactions that a coordinator has cancelled on request after they were pending for too long. A commit that is
 * still in flight at that point must be rejected.
 *
 * <p>As in {@code RequestHistory}, the log is partitioned into epochs, which expire one by one. An expired record was
 * cancelled more than {@link #BEGAN_MAX_ENTRIES} entries ago. Its transaction began even earlier, and a transaction
 * that old is never accepted.
 */
record CancelledTransactions(int group) {
    /** On disk: never change. */
    static final long EPOCH_ENTRIES = 1 << 18;

    /** The number of retained epochs, including the current one. */
    private static final long WINDOW_EPOCHS = 5;

    /**
     * The maximum age of a transaction, in log entries. This is most of a minute in a busy group, whereas a node aborts
     * a transaction after seconds.
     */
    static final long BEGAN_MAX_ENTRIES = (WINDOW_EPOCHS - 1) * EPOCH_ENTRIES;

    private static final Epochs EPOCHS = new Epochs(EPOCH_ENTRIES, WINDOW_EPOCHS);

    private static final byte[] NOTHING = new byte[0];

    boolean contains(PointView view, UUID transaction, long index) {
        for (long epoch = EPOCHS.of(index); epoch >= EPOCHS.firstKept(index); epoch--) {
            if (view.get(Family.TRANSACTIONS, TransactionLayout.cancelled(group, epoch, transaction)) != null) {
                return true;
            }
        }
        return false;
    }

    void add(ApplyContext step, UUID transaction) {
        step.writes()
                .put(
                        Family.TRANSACTIONS,
                        TransactionLayout.cancelled(group, EPOCHS.of(step.index()), transaction),
                        NOTHING);
    }

    /** Deletes the epochs that have left the window since the previous entry. */
    void deleteExpiredEpochs(WriteBatch writes, long previousIndex, long index) {
        long from = EPOCHS.firstKept(previousIndex);
        long to = EPOCHS.firstKept(index);
        if (from < to) {
            writes.deleteRange(
                    Family.TRANSACTIONS,
                    TransactionLayout.cancelledFrom(group, from),
                    TransactionLayout.cancelledFrom(group, to));
        }
    }
}
