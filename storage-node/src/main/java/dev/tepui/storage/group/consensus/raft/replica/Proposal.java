package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import dev.tepui.storage.group.consensus.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An in-flight Raft proposal; completes exactly once.
 *
 * <p>JRaft returns EPERM both when it rejected the command before it touched the log ("Is not leader.") and when it
 * stopped waiting for a command that is in the log ("Leader stepped down"), which a later leader may still commit. The
 * code alone therefore proves nothing: only the errors listed here count as rejected, and every other outcome is
 * unknown. All of them are raised in {@code NodeImpl.apply} and {@code NodeImpl.executeApplyingTasks} before the
 * command is appended. If another JRaft version changes these texts, rejected becomes unknown, never the reverse.
 */
public final class Proposal extends CompletableFuture<Replica.Outcome> implements Closure {
    private static final String NOT_LEADER = "Is not leader.";
    private static final String OTHER_TERM = "expected_term=";

    /**
     * JRaft retains all proposals until it has applied the last committed one, so they must not retain their replies.
     */
    private final AtomicReference<byte[]> reply = new AtomicReference<>();

    /** Completes with the command's log index. Only {@link #withReply} has the state machine's reply. */
    void applied(long index, byte[] result, long quorumWaitNanos) {
        reply.set(result);
        complete(new Replica.Applied(index, null, quorumWaitNanos));
    }

    /** Returns the complete outcome. Call it once. */
    CompletableFuture<Replica.Outcome> withReply() {
        return thenApply(outcome -> outcome instanceof Replica.Applied applied
                ? new Replica.Applied(applied.index(), reply.getAndSet(null), applied.quorumWaitNanos())
                : outcome);
    }

    @Override
    public void run(Status status) {
        complete(outcome(status));
    }

    static Replica.Outcome outcome(Status status) {
        String reason = status.getErrorMsg() == null ? "Raft error " + status.getCode() : status.getErrorMsg();
        return isRejection(status) ? new Replica.Rejected(reason) : new Replica.Unknown(reason);
    }

    private static boolean isRejection(Status status) {
        String text = status.getErrorMsg() == null ? "" : status.getErrorMsg();
        return switch (status.getRaftError()) {
            case EPERM -> text.equals(NOT_LEADER) || text.startsWith(OTHER_TERM);
            // Transferring leadership, or a queue before the log is full.
            case EBUSY, ENODESHUTDOWN -> true;
            default -> false;
        };
    }
}
