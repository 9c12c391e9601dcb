package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.admission.Rejection;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads from and writes to the pool's replication groups, from any node. Methods never block and never throw; stages
 * fail only with {@link UnavailableException} or {@link OutcomeUnknownException}.
 */
public interface Groups {
    /** Returns the groups' hash ranges as known to this node. */
    GroupLayout layout();

    /** Returns a view that records the phases of its reads and writes in the timeline of a request. */
    default Groups timedBy(Timeline request) {
        return this;
    }

    /** Number of data groups. */
    default int count() {
        return layout().count();
    }

    /** The group that owns a hash (0 to 65,535). */
    default int groupOf(int hash) {
        return layout().groupOf(hash);
    }

    /**
     * Completes with the layout once this node knows a different one than {@code seen}. For callers whose multi-item
     * request, routed by {@code seen}, found that the group had split.
     */
    default CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        return CompletableFuture.failedFuture(new UnavailableException("these groups do not support splits"));
    }

    /** Repeats a write that depends on the layout, after each split for which it gets {@link Reply.Moved}. */
    default CompletionStage<Reply> repeatAfterSplits(Supplier<CompletionStage<Reply>> write) {
        GroupLayout seen = layout();
        return write.get()
                .thenCompose(reply -> reply instanceof Reply.Moved
                        ? layoutAfter(seen).thenCompose(next -> repeatAfterSplits(write))
                        : CompletableFuture.completedFuture(reply));
    }

    /** Returns a log index that some replica of the group has applied; 0 if none is known. Never decreases. */
    long appliedIndex(int group);

    /**
     * Applies a command at most once in a data group, or in the catalogue group ({@code Replica.CATALOGUE}). An attempt
     * that may have reached a log is retried only with the same request ID.
     *
     * <p>A single-item command is redirected to the group that owns the item. A multi-item command may get
     * {@link Reply.Moved}; see {@link #layoutAfter}.
     */
    CompletionStage<Reply> write(int group, Command command);

    /**
     * Applies a command for a client that may retry through any node. While the group remembers the request, the
     * command is applied once for all attempts, and each gets the reply of the first one applied.
     *
     * @param attemptOrNull null if retries cannot be recognised
     */
    default CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return write(group, command);
    }

    /**
     * Executes a read. If {@code consistent}, the leader serves it, and it reflects every write acknowledged before.
     * Otherwise the local or a nearby replica serves it, and it may be stale. {@link ReadReply.Moved} is returned as in
     * {@link #write(int, Command)}.
     */
    CompletionStage<ReadReply> read(int group, Read read, boolean consistent);

    /** The request changed nothing, because there is currently no leader, no quorum or too much load. */
    class UnavailableException extends OperationalException {
        /** Creates the exception; the message is for logs. */
        public UnavailableException(String message) {
            super(message);
        }
    }

    /** A member is overloaded. Nothing was done. */
    final class OverloadedException extends UnavailableException {
        private final Rejection rejection;

        /** Creates the exception for an exhausted limit on memory; the message is for logs. */
        public OverloadedException(String message) {
            super(message);
            rejection = Rejection.MEMORY;
        }

        /** Creates the exception for a request that was not admitted. */
        public OverloadedException(Rejection rejection) {
            super("the request was not admitted: " + rejection.label());
            this.rejection = rejection;
        }

        /** The reason why the request was not admitted. */
        public Rejection rejection() {
            return rejection;
        }
    }

    /** The write would add data, and the disks of the group's members are almost full. Nothing was done. */
    class StorageFullException extends UnavailableException {
        public StorageFullException() {
            this("the disks of the group's members are almost full");
        }

        private StorageFullException(String message) {
            super(message);
        }
    }

    /** The write would add vectors, and a member that must hold them is almost out of memory. Nothing was done. */
    final class VectorMemoryFullException extends StorageFullException {
        public VectorMemoryFullException() {
            super("the vector memory is almost full");
        }
    }

    /** The write would add data, and its tenant has reached its storage quota. Nothing was done. */
    final class QuotaExceededException extends StorageFullException {
        public QuotaExceededException() {
            super("The namespace has reached its storage quota; nothing was changed. Delete items or tables, wait for"
                    + " stream records to expire, or ask the pool's owner to raise the quota");
        }
    }

    /** The write may or may not have been applied, and may still be applied later. */
    class OutcomeUnknownException extends OperationalException {
        /** Creates the exception; the message is for logs. */
        public OutcomeUnknownException(String message) {
            super(message);
        }
    }
}
