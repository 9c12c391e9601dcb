package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;

/** The state machine's reply to a {@link Request}. */
public sealed interface Reply {
    /** The command succeeded. */
    record Done() implements Reply {}

    /**
     * The item was written, or already had the requested content. Items are in the value encoding, and null if they
     * were not requested or do not exist.
     */
    record Written(Bytes oldItem, Bytes newItem, Footprint footprint) implements Reply {}

    /**
     * The sizes that a write touched, for capacity and item collection metrics.
     *
     * @param oldBytes the item's size before the write, as the table's write units count it; 0 if there was no item
     * @param newBytes the item's size after the write; 0 if there is no item
     * @param indexUnits the write units of each local secondary index in order, then of each global index that the
     *     write lists (bytes for a vector index); empty without indexes
     * @param collectionBytes the size of the item collection after the write; 0 without local secondary indexes
     */
    record Footprint(long oldBytes, long newBytes, List<Integer> indexUnits, long collectionBytes) {}

    /** The number of expired items that were deleted. */
    record Swept(int items) implements Reply {}

    /**
     * The outcome of applying item versions from another region.
     *
     * @param waiting the zero-based indexes of the versions whose items are locked by a transaction; they must be sent
     *     again
     * @param taken how many were later than the existing version
     * @param late how many were not, where the existing version is from a third region or from this one
     */
    record Replicated(List<Integer> waiting, int taken, int late) implements Reply {}

    /**
     * The condition failed, and nothing was changed. {@code item} is the existing item if it was requested, otherwise
     * null.
     */
    record ConditionFailed(Bytes item) implements Reply {}

    /** A transaction has locked the item: nothing was changed. */
    record TransactionConflict() implements Reply {}

    /**
     * The outcome of a group's part of a transaction.
     *
     * @param outcomes the actual or prospective outcome of each action: {@link Written} or the reason for its failure
     * @param afterMillis the group time, see {@link Command.MarkTime}, or the transaction's time once committed; 0 if
     *     the group time is not set or the part is rejected
     */
    record Prepared(Stage stage, List<Reply> outcomes, long afterMillis) implements Reply {
        /** For a group whose time is not set, or that rejects the part. */
        public Prepared(Stage stage, List<Reply> outcomes) {
            this(stage, outcomes, 0);
        }

        /** How far the part has got. */
        public enum Stage {
            /** An action cannot succeed. Nothing was changed or locked. */
            REFUSED,
            /** All actions can succeed, and that holds until the transaction is finished. */
            READY,
            /** All actions have been applied. */
            COMMITTED
        }
    }

    /**
     * The coordinator's decision on a transaction.
     *
     * @param afterMillis see {@link Command.FinishTransaction}
     */
    record Decided(boolean committed, long afterMillis) implements Reply {
        /** For a group whose time is not set, or that has not committed. */
        public Decided(boolean committed) {
            this(committed, 0);
        }
    }

    /**
     * A transaction with the same token and actions has already been committed. Nothing was changed.
     *
     * @param transaction that transaction's id
     * @param unfinished the participants that may not have finished it yet; possibly empty
     * @param afterMillis see {@link Command.FinishTransaction}
     */
    record Repeated(UUID transaction, List<Integer> unfinished, long afterMillis) implements Reply {
        /** For a group whose time is not set, or if all participants have finished. */
        public Repeated(UUID transaction, List<Integer> unfinished) {
            this(transaction, unfinished, 0);
        }
    }

    /** Nothing was changed, because of another transaction with the same token. */
    record TokenRejected(Problem problem) implements Reply {
        /** Reasons. */
        public enum Problem {
            /** The other transaction has different actions. */
            MISMATCH,
            /** The other transaction is in progress. */
            IN_PROGRESS
        }
    }

    /** The transaction began too long ago, or at an unknown time. This attempt changed nothing. */
    record BeganTooEarly(long appliedIndex) implements Reply {}

    /** The individual replies to a batch of writes, in order. */
    record WrittenAll(List<Reply> outcomes) implements Reply {}

    /**
     * The outcome of the records of a bulk put.
     *
     * @param applied the number of puts, from the first, that were applied; the others must be sent again
     * @param failures the replies to those of them that changed nothing, by their zero-based index
     * @param tableBytes the table's usage, see {@code catalogue.BulkUsage}
     * @param indexBytes the usage of each local secondary index, then of each index that the command lists
     */
    record BulkWritten(int applied, SortedMap<Integer, Reply> failures, long tableBytes, List<Long> indexBytes)
            implements Reply {}

    /**
     * The group has been split and no longer owns everything that was requested. Nothing was changed, and no attempt
     * will change anything here.
     *
     * <p>The catalogue returns this when an operation would start with a group layout that is outdated, or is about to
     * be.
     *
     * @param group the group that received the first moved hash, and may have been split again since
     */
    record Moved(int group) implements Reply {}

    /**
     * The group has been split.
     *
     * @param index the index of the entry that split it
     * @param atMillis the time of the split, epoch milliseconds
     */
    record SplitAt(long index, long atMillis) implements Reply {}

    /** The table has been dropped: nothing was changed. */
    record NoSuchTable() implements Reply {}

    /** Applied before by another attempt, but its outcome is no longer known in full. */
    record AppliedEarlier() implements Reply {}

    /**
     * The request was rejected because too many entries have been applied since {@code baseIndex}. This attempt changed
     * nothing.
     */
    record Expired(long appliedIndex) implements Reply {}

    /** Catalogue: the table as it is now. */
    record TableIs(Table table) implements Reply {}

    /** Catalogue: the backup as it is now, or was before it was removed. */
    record BackupIs(Backup backup) implements Reply {}

    /** Catalogue: the job as it is now. */
    record JobIs(Job job) implements Reply {}

    /** The command was rejected and changed nothing. {@code kind} gives the reason in DynamoDB's terms. */
    record Rejected(Kind kind, String message) implements Reply {
        /** Reasons. */
        public enum Kind {
            /** The name belongs to another table or resource, or the table is being deleted. */
            RESOURCE_IN_USE,
            /** There is no such table. */
            NOT_FOUND,
            /** The change is not possible; the message is DynamoDB's. */
            VALIDATION,
            /** The item collection would become too large. */
            ITEM_COLLECTION_SIZE_LIMIT,
            /** A limit on concurrent or total use was exceeded. */
            LIMIT_EXCEEDED,
            /** There is no such table to back up or to restore. */
            TABLE_NOT_FOUND,
            /** The table cannot be backed up now. */
            TABLE_IN_USE,
            /** There is no such backup. */
            BACKUP_NOT_FOUND,
            /** The backup is being created, or a table is being restored from it. */
            BACKUP_IN_USE,
            /** Backups and restores are currently unavailable; the message gives the reason. */
            BACKUPS_UNAVAILABLE,
            /** The table cannot be restored to any point in time. */
            RECOVERY_UNAVAILABLE,
            /** The table cannot be restored to the requested point in time. */
            INVALID_RESTORE_TIME,
            /** The policy is not the expected one, or there is none. */
            POLICY_NOT_FOUND
        }
    }

    /** The group marks its writes. Every unmarked change belongs to this recovery point, in epoch milliseconds. */
    record WatchedFrom(long millis) implements Reply {}
}
