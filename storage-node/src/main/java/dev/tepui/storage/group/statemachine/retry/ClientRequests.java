package dev.tepui.storage.group.statemachine.retry;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Epochs;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.UUID;

/**
 * Deduplicates client retries.
 *
 * <p>{@link RequestHistory} deduplicates retries by nodes, which know a request's age and retry only for seconds.
 * Clients know no log index and retry for longer, so their requests are retained longer and looked up in all retained
 * epochs. The record of a client request replaces the history's record, except that a large reply is stored in the
 * history.
 *
 * <p>The value is: version 01 · id 16 of the request that was applied · number of the attempt varint · whether the
 * reply follows 1 [· reply]. Requests with several writes use another format, see {@link ClientBatch}.
 *
 * @param history the request history of the same group
 */
public record ClientRequests(int group, RequestHistory history) {
    /** On disk: never change. */
    static final long EPOCH_ENTRIES = 1 << 17;

    /** The current and the previous epoch. On disk: never change. */
    static final Epochs EPOCHS = new Epochs(EPOCH_ENTRIES, 2);

    /**
     * The offset of these epochs in the key space shared with the history, whose epochs stay far below it. On disk:
     * never change.
     */
    static final long FIRST_EPOCH = 1L << 62;

    /** Every reply that only reports a write's outcome is smaller than this. On disk: never change. */
    static final int REPLY_MAX_BYTES = 256;

    private static final int VERSION = 1;

    /**
     * The stored record of a client request.
     *
     * @param applied the id of the request that was applied for it, or null if there is no record or the request is not
     *     from a client
     * @param reply the stored reply, or null if it may be in the history
     */
    public record PriorAttempt(boolean hasClient, UUID applied, int number, Reply reply) {
        private static final PriorAttempt NOTHING = new PriorAttempt(true, null, 0, null);
        private static final PriorAttempt NO_CLIENT = new PriorAttempt(false, null, 0, null);

        /** Returns whether the request is from a client and has no record yet. */
        public boolean isNew() {
            return hasClient && applied == null;
        }

        /**
         * Clients number their attempts. The same number again is a different request, unless a node is retrying it.
         */
        public boolean isRetriedBy(Request request) {
            return applied != null && (number != request.attempt().number() || applied.equals(request.id()));
        }
    }

    public PriorAttempt find(PointView view, Request request, long index) {
        Attempt attempt = request.attempt();
        if (attempt == null || request.command() instanceof Command.WriteItems) {
            // See ClientBatch.
            return PriorAttempt.NO_CLIENT;
        }
        for (long epoch = EPOCHS.of(index); epoch >= EPOCHS.firstKept(index); epoch--) {
            byte[] value = view.get(Family.REQUESTS, key(epoch, attempt));
            // A batch record comes from a client that gives all its requests the same name.
            if (value != null && value[0] != ClientBatch.VERSION) {
                return decode(value);
            }
        }
        return PriorAttempt.NOTHING;
    }

    /** Returns the reply that all attempts receive. */
    public Reply reply(PointView view, PriorAttempt known, long index) {
        return known.reply() == null ? history.replyOf(view, known.applied(), index) : known.reply();
    }

    /**
     * Returns whether a reply reaches the client. On any other reply, the node retries the same attempt or resolves the
     * table or group again.
     */
    public boolean reachesClient(Reply reply) {
        return !(reply instanceof Reply.TransactionConflict)
                && !(reply instanceof Reply.NoSuchTable)
                && !(reply instanceof Reply.Moved);
    }

    /** Stores the reply to the first attempt that was applied. */
    public void remember(ApplyContext step, Request request, Reply reply) {
        byte[] bytes = CommandCodec.encode(reply);
        boolean small = bytes.length <= REPLY_MAX_BYTES;
        BinaryWriter out = new BinaryWriter(24 + (small ? bytes.length : 0))
                .putByte(VERSION)
                .putLong(request.id().getMostSignificantBits())
                .putLong(request.id().getLeastSignificantBits())
                .putVarint(request.attempt().number())
                .putBoolean(small);
        if (small) {
            out.putRaw(bytes);
        } else {
            history.rememberForClient(step.before(), step.writes(), request, reply, step.index());
        }
        step.writes().put(Family.REQUESTS, key(EPOCHS.of(step.index()), request.attempt()), out.toByteArray());
    }

    private static PriorAttempt decode(byte[] value) {
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("client's request of unknown version " + version);
        }
        UUID applied = new UUID(in.getLong(), in.getLong());
        int number = (int) in.getVarint();
        Reply reply = in.getBoolean() ? CommandCodec.decodeReply(in.getRaw(in.remaining())) : null;
        return new PriorAttempt(true, applied, number, reply);
    }

    /** Deletes the epochs that have left the window since the previous entry. */
    public void deleteExpiredEpochs(WriteBatch writes, long previousIndex, long index) {
        long from = EPOCHS.firstKept(previousIndex);
        long to = EPOCHS.firstKept(index);
        if (from < to) {
            writes.deleteRange(
                    Family.REQUESTS,
                    StoreLayout.requestsFrom(group, FIRST_EPOCH + from),
                    StoreLayout.requestsFrom(group, FIRST_EPOCH + to));
        }
    }

    byte[] key(long epoch, Attempt attempt) {
        return StoreLayout.request(group, FIRST_EPOCH + epoch, attempt.request());
    }
}
