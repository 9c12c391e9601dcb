package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.Stamping;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.List;
import java.util.UUID;

/**
 * A replicated operation. Time, ids and authorisation are resolved before it is proposed: applying it needs nothing but
 * itself and the group's state.
 */
public sealed interface Command {
    /** What is wanted of one item, by a request of its own or as one of a transaction's actions. */
    sealed interface OfItem extends Command {
        /** Which item, and under what condition. */
        ItemWrite write();
    }

    /** Stores an item, replacing any with the same key. {@code item} is in the value encoding. */
    record PutItem(ItemWrite write, Bytes item) implements OfItem {}

    /** Removes an item if there is one. */
    record DeleteItem(ItemWrite write) implements OfItem {}

    /**
     * Changes an item, or creates it if there is none. {@code keyItem} is an item of the key attributes alone, in the
     * value encoding: what a new one begins with.
     */
    record UpdateItem(ItemWrite write, Bytes keyItem, Update update) implements OfItem {}

    /** Changes nothing: a transaction's condition on an item that it does not write. */
    record CheckItem(ItemWrite write) implements OfItem {}

    /**
     * Several writes of clients, each by itself: {@code Reply.WrittenAll}. One may fail while others succeed. What a
     * client repeats is recognised item by item, in whatever company it comes.
     *
     * @param writes of this group's items, each of another item
     */
    record WriteItems(List<OfItem> writes) implements Command {}

    /** What a group does for a transaction. */
    sealed interface OfTransaction extends Command {}

    /**
     * At a participant that is not the coordinator: makes its part of a transaction ready. If all actions are possible,
     * their items are locked until {@link FinishTransaction}.
     *
     * @param actions those on items of this group, each on another item
     */
    record PrepareTransaction(Transaction transaction, List<OfItem> actions) implements OfTransaction {}

    /**
     * At the coordinator, when all other participants are ready: decides to commit, and carries out its own part, if
     * all actions are possible. Proposed only by the node that had the others prepare, once.
     *
     * @param actions those on items of this group, each on another item
     * @param afterMillis the latest of the other participants' times when they were ready, see {@link MarkTime}: the
     *     transaction takes place after it
     */
    record CommitTransaction(Transaction transaction, List<OfItem> actions, long afterMillis) implements OfTransaction {
        /** Of participants that have not been told the time, or none. */
        public CommitTransaction(Transaction transaction, List<OfItem> actions) {
            this(transaction, actions, 0);
        }
    }

    /** At the coordinator: decides that a transaction is not committed any more, if it has not been. */
    record CancelTransaction(UUID transaction) implements OfTransaction {}

    /**
     * Carries out a group's part of a transaction, or lets it go, if it is still prepared, and unlocks the items.
     *
     * @param afterMillis when the transaction took place, by the coordinator's time, see {@link MarkTime}; 0 when that
     *     has not been told the time, or nothing is committed
     */
    record FinishTransaction(UUID transaction, boolean commit, long afterMillis) implements OfTransaction {
        /** Where the coordinator has not been told the time, or has not committed. */
        public FinishTransaction(UUID transaction, boolean commit) {
            this(transaction, commit, 0);
        }
    }

    /** At the coordinator: forgets that transactions have been committed, when all participants have finished them. */
    record ForgetTransactions(List<UUID> transactions) implements OfTransaction {}

    /**
     * Notes that transactions with tokens have been committed, and who coordinated them, in the group to which the
     * tokens' own hash belongs: so it is found by who uses a token for something else.
     */
    record ClaimTokens(List<Claim> claims) implements OfTransaction {}

    /** A token and the transaction that has been committed with it. */
    record Claim(UUID transaction, int coordinator, Transaction.Token token) {}

    /**
     * Removes all that a table and its local secondary indexes have in this group and refuses its writes from now on.
     *
     * @param numbers how many table numbers it takes, see {@link dev.tepui.storage.model.table.Table#numbersTaken}
     */
    record DropTable(int table, int numbers) implements Command {}

    /**
     * From now on the group keeps those changes of a table's items that {@code wishes} want, for as long as they are
     * among the wishes.
     *
     * @param version grows with the wishes; older ones than the group has change nothing
     * @param stamping how versions of the items are told apart from now on; null when no other region has the table.
     *     From version 6 of the pool on
     */
    record CaptureTable(int table, long version, List<Capture.Wish> wishes, Stamping stamping) implements Command {
        /** Of a table that no other region has. */
        public CaptureTable(int table, long version, List<Capture.Wish> wishes) {
            this(table, version, wishes, null);
        }
    }

    /** What a group does for a table that other regions have, too: one with a {@link Stamping}, or it refuses. */
    sealed interface OfRegions extends Command {}

    /**
     * Takes versions of items that another region has written, each unless there is a later one:
     * {@code Reply.Replicated}. Repeating it changes nothing.
     *
     * @param items well formed and with the key that they are said to have: nobody looks any more
     * @param indexes the table's local secondary indexes, null when it has none
     */
    record ReplicateItems(int table, List<ArrivedItem> items, LocalIndexes indexes) implements OfRegions {}

    /** A version of an item, and the hash that its key has here, see {@code encoding.KeyCodec.place}. */
    record ArrivedItem(int hash, RegionalItem version) {}

    /**
     * Records versions of items as they are now, so that all other regions get them again.
     *
     * @param places where they are (hash and key); deleted ones count, too
     */
    record RepeatItems(int table, List<Bytes> places) implements OfRegions {}

    /**
     * Has another region get all items and deletions again, in place of the changes that wait for it.
     *
     * @param capture that of the region
     * @param passed what it had got; when it has got more since, nothing changes
     */
    record SendAnew(int table, String capture, Position passed) implements OfRegions {}

    /**
     * Forgets that items have been deleted. Only when all regions know it: whoever still had an earlier version would
     * bring it back.
     *
     * @param places where they were (hash and key)
     * @param beforeMillis those that are gone here since then or later are kept, see {@code ReadReply.StampedPlace}
     */
    record ForgetStamps(int table, List<Bytes> places, long beforeMillis) implements OfRegions {}

    /** Forgets the kept changes of a table up to a position. */
    record TrimChanges(int table, Position upTo) implements Command {}

    /** Notes that everything up to a position has been delivered to the consumer of a capture. */
    record PassChanges(int table, String capture, Position upTo) implements Command {}

    /**
     * Notes why nothing can be delivered to the consumer of a capture, until something has been.
     *
     * @param reason for people to read
     */
    record NoteFailure(int table, String capture, String reason) implements Command {}

    /**
     * Records some of the items of a table as they are now, for a consumer that wants the items that were there before
     * it began. Of a table that other regions have, also that items have been deleted.
     *
     * @param capture that of the consumer
     * @param after how far the items have been recorded so far; another place than the group's makes this a repetition,
     *     which changes nothing
     * @param places where the items are (hash and key), in order; some may be gone by now
     * @param through the last of all places up to which there are no other items than these; null when nothing follows
     */
    record RecordItems(int table, String capture, Bytes after, List<Bytes> places, Bytes through) implements Command {}

    /**
     * Changes entries of a global secondary index, in a group that keeps some of them, by what happened to items in
     * another group.
     *
     * @param index the index's number
     * @param source the group of the items
     * @param upTo all that the changes of items up to this position mean for this group is among {@code changes}, or
     *     was before
     * @param changes in the order of their positions
     */
    record ChangeIndex(int index, int source, Position upTo, List<EntryChange> changes) implements Command {}

    /**
     * An entry of a global secondary index that is new, different or gone.
     *
     * @param position of the item's change
     * @param entry in the value encoding; null when it is gone
     */
    record EntryChange(Position position, int hash, Bytes key, Bytes entry) {}
    /**
     * From now on the group keeps, for the items of a table, when they expire.
     *
     * @param version grows with every change; an older one than the group has changes nothing
     * @param attribute that says when; null when they do not expire any more
     */
    record SetTimeToLive(int table, long version, String attribute) implements Command {}

    /**
     * Notes when items that are older than the time to live expire.
     *
     * @param version of the time to live, as in {@link SetTimeToLive}; another one than the group has changes nothing
     * @param positions hash and key of items; all those before {@code through} that may have been there before the time
     *     to live and are not noted yet
     * @param through hash and key; null when no item is left
     * @param after hash and key of the item behind which the first of them lies. If the group has not noted those up to
     *     there, because it has been divided since, nothing changes. Null when they are the first of all, and while a
     *     member may not know this
     */
    record IndexExpiries(int table, long version, List<Bytes> positions, Bytes through, Bytes after)
            implements Command {
        /** Of the first items. */
        public IndexExpiries(int table, long version, List<Bytes> positions, Bytes through) {
            this(table, version, positions, through, null);
        }
    }

    /**
     * Deletes items whose time has come.
     *
     * @param nowSeconds the time, epoch seconds; an item that has got more time since it was looked at stays
     * @param positions hash and key of items
     * @param indexes the table's local secondary indexes, null when it has none
     */
    record DeleteExpired(int table, long nowSeconds, List<Bytes> positions, LocalIndexes indexes) implements Command {}

    /**
     * Catalogue: creates a table, or changes its options. {@code id} and {@code nowMillis} are used if it is new. Of a
     * table that is there, {@code id} may be its own: then the resource owns it from now on, whoever did before.
     *
     * @param sinks those that it is to have; null when nothing is said about them
     */
    record DeclareTable(TableDefinition definition, List<StreamSink> sinks, String resource, String id, long nowMillis)
            implements Command {
        /** A declaration that says nothing about sinks. */
        public DeclareTable(TableDefinition definition, String resource, String id, long nowMillis) {
            this(definition, null, resource, id, nowMillis);
        }
    }

    /**
     * Catalogue: declares a table, and with it all of its capacity that is scaled because its resource says so. What a
     * former declaration said and this one does not is not scaled any more; targets that came otherwise stay. Same
     * replies.
     *
     * @param targets as they are where there are none yet, see {@code ScalableTarget.declaredAs}
     */
    record DeclareScaledTable(DeclareTable table, List<ScalableTarget> targets) implements Command {}

    /** Catalogue: changes what may change of a table while it is in use. */
    record ChangeTable(String name, TableChange change, long nowMillis) implements Command {}

    /** Catalogue: all groups know who wanted the changes of a table at that version of its {@code Consumers}. */
    record SettleConsumers(int table, long version) implements Command {}

    /** Catalogue: a global secondary index has all that it must have, or of one that is to go nothing is left. */
    record FinishIndex(int table, int index) implements Command {}

    /** Catalogue: all groups are done with the time to live of a table that was wanted at that version of it. */
    record SettleTimeToLive(int table, long version) implements Command {}

    /** Catalogue: says how expired items are deleted. */
    record SetSweeps(SweepSettings sweeps) implements Command {}

    /** Catalogue: says how much may be taken of the pool, whatever its tables say. */
    record SetQuotas(Quotas quotas) implements Command {}

    /**
     * Catalogue: says who the members are and how many cells shall hold groups: {@code Reply.Done}, or refused when
     * members would go that still hold something.
     *
     * @param groups the pool's data groups; of interest the first time
     */
    record PlacePool(MemberList members, int cells, int groups) implements Command {}

    /** Catalogue: sends a group to a cell, or back to where it comes from: {@code Reply.Done}, or refused. */
    record MoveGroup(int group, int cell) implements Command {}

    /** Catalogue: notes that a group's voters are those of a cell; changes nothing when it has been sent elsewhere. */
    record NoteArrival(int group, int cell) implements Command {}

    /** Catalogue: every member knows that version of the pool: {@code Reply.Done}. It is never lowered. */
    record RaiseVersion(int version) implements Command {}

    /** Catalogue: forgets streams of a table of which nothing is kept any more. */
    record ForgetStreams(int table, List<String> labels) implements Command {}

    /** Catalogue: marks a table DELETING. {@code resource} null means: whoever owns it. */
    record BeginDeleteTable(String name, String resource) implements Command {}

    /**
     * Catalogue: changes nothing, and answers with the table as it is. Who repeats it is told how it was the first
     * time.
     */
    record LookAtTable(String name) implements Command {}

    /** Catalogue: applies a command if the table of that name has that identifier; otherwise NOT_FOUND. */
    record IfTableIs(String name, String id, Command command) implements Command {}

    /** Catalogue: forgets a table whose items are gone from every group. */
    record RemoveTable(int table) implements Command {}

    /** What divides a group in two. See docs/decisions/splits.md. */
    sealed interface OfSplitting extends Command {}

    /**
     * Catalogue: has a group divided: {@code Reply.Done}, or refused when that is not possible now.
     *
     * @param firstHash the first hash of the new group
     */
    record BeginSplit(int group, int firstHash) implements OfSplitting {}

    /**
     * Divides this group: {@code Reply.SplitAt}, also when it is repeated, or refused while transactions are under way
     * in it; it begins none then until it is divided.
     *
     * @param child the new group, which begins with this one's state of the items from {@code firstHash} on
     * @param voters the members of this group, which are those of the new one, as the consensus engine names them
     */
    record SplitGroup(int child, int firstHash, List<String> voters) implements OfSplitting {}

    /** Catalogue: a group has been divided as was planned: {@code Reply.Done}. */
    record FinishSplit(GroupLayout.Split split) implements OfSplitting {}

    /**
     * Catalogue: a command that says what all groups know or have done: its reply, or refused when these are not all,
     * or a group is being divided. Who hears that asks all groups again. As long as no group has been divided, the
     * command may come by itself.
     *
     * @param groups how many have been asked, the first of them
     */
    record OfAllGroups(int groups, Command command) implements OfSplitting {}

    /** What says something of all groups that a layout has, as it is to be told to the catalogue. */
    static Command ofAll(GroupLayout layout, Command command) {
        return layout.splits().isEmpty() ? command : new OfAllGroups(layout.count(), command);
    }

    /**
     * Catalogue: replaces a scalable target: {@code Reply.Done}, or refused with RESOURCE_IN_USE when it is not as it
     * was seen; then to be tried again with what there is.
     *
     * @param before null when there was none
     * @param after null removes it
     */
    record ReplaceTarget(ScalableDimension of, ScalableTarget before, ScalableTarget after) implements Command {}

    /**
     * Catalogue: keeps for ever what the number of a list means: {@code Reply.Done}, also when it is repeated. Refused
     * with VALIDATION when another list has that number, with LIMIT_EXCEEDED when there are too many.
     *
     * @param maxBytes the most that all lists together may take, see {@link AttributeList#bytes}
     */
    record KeepAttributeList(AttributeList list, long maxBytes) implements Command {}

    /** What a data group does so that its tables can be restored. */
    sealed interface OfArchiving extends Command {}

    /**
     * All that follows in the group's log took place after this moment, or is said to have. It never goes back.
     *
     * @param atMillis by the clocks of the pool, epoch milliseconds, a whole second
     */
    record MarkTime(long atMillis) implements OfArchiving {}

    /** Notes how far tables have been copied; changes that nobody else waits for may go then. */
    record NoteArchived(List<ArchiveProgress> progress) implements OfArchiving {}

    /** Replaces the known gaps of an archive for which the group has recorded progress. From pool version 9. */
    record NoteGaps(int table, String archive, List<ArchiveGap> gaps) implements OfArchiving {}

    /**
     * Stores the first items of a table that is being filled. Refused as soon as the group has been told who wants the
     * table's changes: clients may write then. Repeating it changes nothing.
     *
     * @param indexes the table's local secondary indexes, null when it has none
     */
    record LoadItems(int table, List<LoadedItem> items, LocalIndexes indexes) implements OfArchiving {}

    /** An item in the value encoding, and where it belongs. */
    record LoadedItem(int hash, Bytes key, Bytes item) {}

    /** What the catalogue knows of backups and of the pool's jobs. */
    sealed interface OfBackups extends Command {}

    /**
     * Has a table archived for a new backup: {@code Reply.BackupIs}, or refused.
     *
     * @param name of the backup
     * @param table the table's name; it must have the identifier that {@code archive} names
     * @param resource see {@link Backup}; of a resource that has a backup already, that is the answer
     */
    record BeginBackup(String id, String name, String table, Archive archive, String resource, long nowMillis)
            implements OfBackups {}

    /** Completes a backup: {@code Reply.BackupIs}. {@code ends} as in {@link Archive}; empty before pool version 9. */
    record FinishBackup(String id, long atMillis, long items, long bytes, List<Position> ends) implements OfBackups {}

    /**
     * Notes backups that were made otherwise, of a table that is deleted or by a pool that is lost: {@code Reply.Done}.
     * One that is known stays as it is; of a table there is one by the pool itself at most.
     */
    record KeepBackups(List<Backup> backups) implements OfBackups {}

    /** Forgets a backup, also one that is being made: {@code Reply.BackupIs} as it was, or refused. */
    record RemoveBackup(String id) implements OfBackups {}

    /**
     * Begins a job; one that is known goes on.
     *
     * @param table declares the table that it fills, whose number the job gets then: {@code Reply.TableIs}. A table
     *     that is there is declared as usual, and the job does not begin. Null when it fills none, or not yet:
     *     {@code Reply.JobIs}
     */
    record BeginJob(Job job, DeclareTable table) implements OfBackups {}

    /** Notes that a part of a job is done: {@code Reply.JobIs}. Doing it again counts nothing twice. */
    record FinishPart(String job, int part, Job.Counts counts) implements OfBackups {}

    /**
     * Ends a job: {@code Reply.JobIs}. A table that it fills is opened to clients when all parts are done, otherwise
     * deleted.
     *
     * @param failure null only when all parts are done
     */
    record FinishJob(String job, Job.Failure failure, long nowMillis) implements OfBackups {}

    /**
     * Notes what holds up a job that is RUNNING: {@code Reply.JobIs}. Changes nothing when it has ended.
     *
     * @param failure null when nothing does any more
     */
    record HoldUpJob(String job, Job.Failure failure) implements OfBackups {}

    /** Records that a member died during an attempt at a RUNNING job: {@code Reply.JobIs}. From pool version 9. */
    record NoteCrash(String job, Job.Attempt attempt) implements OfBackups {}

    /** Forgets jobs that have ended. */
    record ForgetJobs(List<String> jobs) implements OfBackups {}

    /** Continuous backups of a table begin anew; what there was is given up. */
    record RestartBackups(int table, long nowMillis) implements OfBackups {}

    /** What the catalogue knows of other regions. */
    sealed interface OfJoining extends Command {}

    /**
     * Gives the stamps of a table's items a number, so that its groups begin with them: {@code Reply.TableIs}. Changes
     * nothing when they have one.
     *
     * @param region that of the pool
     */
    record BeginStamps(int table, String region) implements OfJoining {}

    /**
     * Notes how far other regions are that have a table: {@code Reply.TableIs}, or refused with RESOURCE_IN_USE when it
     * is not as it was seen; then to be decided again with what there is.
     *
     * @param after whether they are settled is not for the sender to say
     */
    record ReplaceReplicas(int table, TableReplicas before, TableReplicas after) implements OfJoining {}
}
