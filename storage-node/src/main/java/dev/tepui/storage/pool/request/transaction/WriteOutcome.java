package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.Reply;
import java.util.List;

/** The result of a write transaction. */
public sealed interface WriteOutcome {
    /** All actions have been applied and are visible to every later read. */
    record Committed(List<Reply.Written> writes) implements WriteOutcome {}

    /**
     * Nothing has been changed.
     *
     * @param outcomes the outcome of each action, in order: {@link Reply.Written} if it would have succeeded, otherwise
     *     the reason
     */
    record Cancelled(List<Reply> outcomes) implements WriteOutcome {}

    /** The transaction was already committed with the same token. */
    record Repeated() implements WriteOutcome {}

    /** Nothing has been changed, because of another transaction with the same token. */
    record TokenRejected(Reply.TokenRejected.Problem problem) implements WriteOutcome {}
}
