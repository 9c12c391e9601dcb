package dev.tepui.storage.pool.placement;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.task.OperationalException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The pool's replication groups, from any node. Methods never block and never throw; stages complete exceptionally with
 * {@link UnavailableException} or {@link OutcomeUnknownException} only.
 */
public interface Groups {
    /** Which hashes the groups own, as far as this node knows. */
    GroupLayout layout();

    /** Number of data groups. */
    default int count() {
        return layout().count();
    }

    /** The group that owns a hash (0 to 65,535). */
    default int groupOf(int hash) {
        return layout().groupOf(hash);
    }

    /**
     * The layout as soon as this node knows another one than {@code seen}, for whoever has asked a group for several
     * things by that one and heard that it has been divided.
     */
    default CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
        return CompletableFuture.failedFuture(new UnavailableException("these groups are never divided"));
    }

    /** An index of a group's log that has been applied by a replica; 0 when none is known. Never decreases. */
    long appliedIndex(int group);

    /**
     * Has a command applied by its group (or by the catalogue group, {@code Replica.CATALOGUE}), at most once. An
     * attempt that may have reached a log is repeated only under its own request id.
     *
     * <p>What is about one item goes on to the group that has it, whichever was asked. What is about several may be
     * answered {@link Reply.Moved}: see {@link #layoutAfter}.
     */
    CompletionStage<Reply> write(int group, Command command);

    /**
     * The same for a client, which may repeat its request, through this node or another one: while the group remembers
     * it, the command is applied once for all attempts, and each gets the reply to the first that was applied.
     *
     * @param attemptOrNull null when repetitions cannot be recognised
     */
    default CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        return write(group, command);
    }

    /**
     * Answers a read: {@code consistent} by the leader, with every write acknowledged before; otherwise by this node's
     * replica or a near one, possibly older. {@link ReadReply.Moved} as in {@link #write(int, Command)}.
     */
    CompletionStage<ReadReply> read(int group, Read read, boolean consistent);

    /** Nothing was done, or only read: no leader, no majority or too much work at the moment. */
    class UnavailableException extends OperationalException {
        /** Creates the exception; the message is for logs. */
        public UnavailableException(String message) {
            super(message);
        }
    }

    /** This node has too much to do at the moment. Nothing was done. */
    final class OverloadedException extends UnavailableException {
        /** Creates the exception; the message is for logs. */
        public OverloadedException(String message) {
            super(message);
        }
    }

    /** The write would add data, and the disks of the group's members are almost full. Nothing was done. */
    class StorageFullException extends UnavailableException {
        /** Creates the exception. */
        public StorageFullException() {
            this("the disks of the group's members are almost full");
        }

        private StorageFullException(String message) {
            super(message);
        }
    }

    /** The write would add vectors, and a member that has to hold them has hardly any memory left. Nothing was done. */
    final class VectorMemoryFullException extends StorageFullException {
        /** Creates the exception. */
        public VectorMemoryFullException() {
            super("the memory for vectors is almost full");
        }
    }

    /** The write may or may not have been applied, or still may be. */
    final class OutcomeUnknownException extends OperationalException {
        /** Creates the exception; the message is for logs. */
        public OutcomeUnknownException(String message) {
            super(message);
        }
    }
}
