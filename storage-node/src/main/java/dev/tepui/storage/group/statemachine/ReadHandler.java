package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.catalogue.CatalogueRecords;
import dev.tepui.storage.group.statemachine.catalogue.MigrationTransition;
import dev.tepui.storage.group.statemachine.item.ChangeTransition;
import dev.tepui.storage.group.statemachine.item.ExpiryTransition;
import dev.tepui.storage.group.statemachine.item.ItemLocks;
import dev.tepui.storage.group.statemachine.item.ItemTransition;
import dev.tepui.storage.group.statemachine.item.LoadTransition;
import dev.tepui.storage.group.statemachine.item.MigratedItemsTransition;
import dev.tepui.storage.group.statemachine.item.VersionReads;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.statemachine.transaction.AttemptedTokens;
import dev.tepui.storage.group.statemachine.transaction.TokenHistory;
import dev.tepui.storage.group.statemachine.transaction.TransactionTransition;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.vector.GroupVectors;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.TransactionLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Expiry;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Serves one group's reads from a view of its state. Pure and thread-safe; blocks if the view does. */
final class ReadHandler {
    /** Bounds the log entry that deletes the items. */
    private static final int EXPIRED_MAX_BYTES = 256 << 10;

    private static final long USUAL_ITEM_BYTES = 1_024;

    private final HashOwnership ownership;
    private final Shard shard;
    private final KeyCodec.Range hashes;
    private final ChangeTransition changeLog;
    private final ExpiryTransition expiries;
    private final ItemLocks locks;
    private final TransactionTransition transactions;
    private final RecentWrites recentWrites;
    private final VersionReads versions;
    private final MigratedItemsTransition migrated;
    private final GroupVectors vectors;
    private final AttemptedTokens triedTokens = new AttemptedTokens();

    ReadHandler(HashOwnership ownership, RecentWrites recentWrites, GroupVectors vectors) {
        this.ownership = ownership;
        this.shard = ownership.shard();
        this.recentWrites = recentWrites;
        this.vectors = vectors;
        this.locks = new ItemLocks(shard.group());
        this.changeLog = new ChangeTransition(ownership);
        this.expiries = new ExpiryTransition(shard);
        ItemTransition items = new ItemTransition(shard, changeLog, expiries, locks);
        this.transactions = new TransactionTransition(ownership, items, locks);
        this.migrated = new MigratedItemsTransition(shard, items, changeLog, locks);
        this.hashes = shard.places();
        this.versions = new VersionReads(shard, hashes, locks);
    }

    /** Returns whether the read needs a consistent snapshot of several keys. */
    static boolean needsSnapshot(Read read) {
        return switch (read) {
            case Read.GetItems items -> true;
            case Read.TryTransaction attempt -> true;
            case Read.GetTime time -> true;
            case Read.GetVersions versions -> true;
            case Read.GetPlaces places -> true;
            case Read.GetPlacesWithDigests places -> true;
            case Read.GetDigests digests -> true;
            case Read.GetMigrationState state -> true;
            case Read.GetMarkedItems marked -> true;
            default -> false;
        };
    }

    /** Serves a read; {@code view} holds at least everything applied up to {@code appliedIndex}. */
    public ReadReply respond(Read read, ReadView view, long appliedIndex) {
        Integer owner = ownership.givenTo(read);
        return owner == null ? respondOwn(read, view, appliedIndex) : new ReadReply.Moved(owner);
    }

    private ReadReply respondOwn(Read read, ReadView view, long appliedIndex) {
        return switch (read) {
            case Read.GetItem(var key) -> {
                byte[] item = view.get(Family.ITEMS, diskKey(key));
                // After the item: a table that is still open now was open when the item was read.
                yield !isOpen(key.table(), view)
                        ? new ReadReply.NoSuchTable()
                        : new ReadReply.ItemIs(item == null ? null : new Bytes(item));
            }
            case Read.GetItems(var keys) -> items(keys, view, appliedIndex);
            case Read.GetUnchanged(var keys, var sinceIndex) ->
                new ReadReply.UnchangedAre(keys.stream()
                        .map(key -> isUnchanged(key, sinceIndex, view))
                        .toList());
            case Read.TryToken(var token, var coordinator) -> {
                List<Integer> others = triedTokens.record(token, coordinator);
                ReadReply.UsedToken use = claim(token, view);
                yield use == null ? new ReadReply.TokenTried(others) : new ReadReply.TokenIs(use);
            }
            case Read.TryTransaction(var transaction, var actions) ->
                new ReadReply.Tried(transactions.dryRun(transaction, actions, view::get, appliedIndex));
            case Read.GetTime(var preparedMax) ->
                new ReadReply.TimeIs(
                        appliedIndex,
                        changeLog.time().of(view::get),
                        TransactionTransition.prepared(shard.group(), view, preparedMax));
            case Read.GetArchives(var table) ->
                isDropped(table, view)
                        ? new ReadReply.NoSuchTable()
                        : new ReadReply.ArchivesAre(changeLog.archives().of(view::get, table));
            case Read.GetLoaded(var number) ->
                new ReadReply.LoadedAre(LoadTransition.loaded(view::get, shard.group(), number));
            case Read.GetTransactions(var most) -> TransactionTransition.transactions(shard.group(), view, most);
            case Read.GetRange range -> isOpen(range.table(), view) ? page(range, view) : new ReadReply.NoSuchTable();
            case Read.CopyRange(var range) ->
                isDropped(range.table(), view) ? new ReadReply.NoSuchTable() : page(range, view);
            case Read.GetChanges wanted ->
                isDropped(wanted.table(), view) ? new ReadReply.NoSuchTable() : changes(wanted, view, appliedIndex);
            case Read.GetCaptures(var table) ->
                isDropped(table, view)
                        ? new ReadReply.NoSuchTable()
                        : new ReadReply.CapturesAre(changeLog.captures(view, table), appliedIndex);
            case Read.GetExpired wanted ->
                isDropped(wanted.table(), view) ? new ReadReply.NoSuchTable() : expired(wanted, view);
            case Read.SearchVectors search ->
                isDropped(search.schema().number(), view) ? new ReadReply.NoSuchTable() : nearest(search, view);
            case Read.GetVersions wanted -> versions.of(wanted, view);
            case Read.GetDigests wanted -> versions.digests(wanted, view);
            case Read.GetPlaces wanted -> unlessMoved(wanted.after(), () -> versions.places(wanted, view));
            case Read.GetPlacesWithDigests wanted -> unlessMoved(wanted.after(), () -> versions.places(wanted, view));
            case Read.GetMigrationState wanted -> migrated.state(wanted, view);
            case Read.GetMarkedItems wanted -> {
                Integer owner = ownership.givenTo(wanted.from(), wanted.to());
                yield owner == null ? migrated.marked(wanted, view) : new ReadReply.Moved(owner);
            }
            case Read.GetMigrationCheckpoint wanted ->
                new MigrationTransition(new CatalogueRecords(shard.group())).checkpoint(wanted, view::get);
            case Read.GetInventory() -> Inventory.of(ownership, view);
            case Read.GetStatistics(var table) -> statistics(table, view, 0);
            case Read.GetChargedBytes(var table) -> statistics(table, view, retainedBytes(table, view));
        };
    }

    private ReadReply statistics(int table, ReadView view, long moreBytes) {
        TableStatistics statistics = TableStatistics.of(view, shard.group(), table);
        return statistics.dropped()
                ? new ReadReply.NoSuchTable()
                : new ReadReply.StatisticsAre(statistics.items(), statistics.bytes() + moreBytes);
    }

    private long retainedBytes(int table, ReadView view) {
        Position after = changeLog.captures(view, table).retainedForClients();
        return after == null
                ? 0
                : view.storedBytes(
                        Family.CHANGES,
                        StoreLayout.changesAfter(shard.group(), table, after),
                        StoreLayout.changesEnd(shard.group(), table));
    }

    private ReadReply.UsedToken claim(Transaction.Token token, ReadView view) {
        return new TokenHistory(shard.group(), TransactionLayout.Tokens.CLAIMED).find(view::get, token);
    }

    private ReadReply items(List<ItemKey> keys, ReadView view, long index) {
        List<Bytes> items = new ArrayList<>(keys.size());
        List<Boolean> locked = new ArrayList<>(keys.size());
        for (ItemKey key : keys) {
            byte[] item = view.get(Family.ITEMS, diskKey(key));
            if (!isOpen(key.table(), view)) {
                return new ReadReply.NoSuchTable();
            }
            items.add(item == null ? null : new Bytes(item));
            locked.add(locks.isLocked(view::get, key));
        }
        return new ReadReply.ItemsAre(index, items, locked);
    }

    /**
     * Checks the lock before the recent writes, so that a transaction that finishes between the two checks is detected
     * by the second.
     */
    private boolean isUnchanged(ItemKey key, long sinceIndex, ReadView view) {
        return !locks.isLocked(view::get, key) && recentWrites.newest(diskKey(key)) <= sinceIndex;
    }

    private static byte[] diskKey(ItemKey key) {
        return StoreLayout.item(key.table(), key.hash(), key.key());
    }

    private boolean isOpen(int table, ReadView view) {
        return TableStatistics.of(view, shard.group(), table).isOpen();
    }

    private boolean isDropped(int table, ReadView view) {
        return TableStatistics.of(view, shard.group(), table).dropped();
    }

    private ReadReply expired(Read.GetExpired wanted, ReadView view) {
        List<Bytes> positions = new ArrayList<>();
        long from = Math.max(wanted.fromSeconds(), Expiry.oldest(wanted.nowSeconds()));
        long oldest = 0;
        long bytes = 0;
        try (Cursor cursor = view.scan(
                Family.EXPIRY,
                StoreLayout.expiriesFrom(shard.group(), wanted.table(), from),
                StoreLayout.expiriesFrom(shard.group(), wanted.table(), Math.max(from, wanted.nowSeconds() + 1)),
                true)) {
            while ((positions.size() < wanted.maxItems() && bytes < EXPIRED_MAX_BYTES || oldest == 0)
                    && cursor.next()) {
                byte[] key = cursor.key();
                bytes += key.length;
                oldest = oldest == 0 ? StoreLayout.expirySecond(key) : oldest;
                if (positions.size() < wanted.maxItems()) {
                    positions.add(new Bytes(Arrays.copyOfRange(key, StoreLayout.EXPIRY_BYTES, key.length)));
                }
            }
        }
        return new ReadReply.ExpiredAre(expiries.state(view, wanted.table()), positions, oldest);
    }

    private ReadReply changes(Read.GetChanges wanted, ReadView view, long appliedIndex) {
        List<Change> changes = new ArrayList<>();
        long bytes = 0;
        try (Cursor cursor = view.scan(
                Family.CHANGES,
                StoreLayout.changesAfter(shard.group(), wanted.table(), wanted.after()),
                StoreLayout.changesEnd(shard.group(), wanted.table()),
                true)) {
            while (cursor.next()) {
                byte[] value = cursor.value();
                Change change = ChangeCodec.decode(value);
                changes.add(change);
                bytes += value.length;
                if (changes.size() >= wanted.maxChanges() || bytes >= wanted.maxBytes()) {
                    return changes(wanted, view, changes, change.position());
                }
            }
        }
        // The view may be newer than the index; an entry's changes become visible together.
        long last = changes.isEmpty() ? 0 : changes.getLast().position().index();
        Position upTo = Position.endOf(Math.max(last, appliedIndex));
        return changes(wanted, view, changes, upTo.isAfter(wanted.after()) ? upTo : wanted.after());
    }

    /**
     * Read the remaining state after the changes. Concurrently trimmed changes then count as missed, never as absent,
     * and no reader mistakes changes after a split for changes before it.
     */
    private ReadReply changes(Read.GetChanges wanted, ReadView view, List<Change> changes, Position upTo) {
        long splitAt = HashOwnership.of(view, shard).splits().stream()
                .filter(split -> split.parent() == shard.group())
                .mapToLong(Split::index)
                .filter(index -> Position.endOf(index).isAfter(wanted.after()))
                .min()
                .orElse(0);
        return new ReadReply.ChangesAre(changes, upTo, changeLog.captures(view, wanted.table()), splitAt);
    }

    private ReadReply unlessMoved(Bytes after, Supplier<ReadReply> reply) {
        Integer owner = ownership.givenTo(after, null);
        return owner == null ? reply.get() : new ReadReply.Moved(owner);
    }

    private ReadReply nearest(Read.SearchVectors search, ReadView view) {
        Integer owner = ownership.givenTo(search.from(), search.to());
        if (owner != null) {
            return new ReadReply.Moved(owner);
        }
        Bytes to = search.to() == null || hashes.to().compareTo(search.to()) < 0 ? hashes.to() : search.to();
        return vectors.search(
                new Read.SearchVectors(
                        search.schema(), search.from(), to, search.vector(), search.topK(), search.condition()),
                view);
    }

    /**
     * Paginates as DynamoDB does: the item that reaches a limit is the last one, and a last key is then returned even
     * if nothing follows.
     */
    private ReadReply page(Read.GetRange range, ReadView view) {
        Integer owner = ownership.givenTo(range.from(), range.to());
        if (owner != null) {
            return new ReadReply.Moved(owner);
        }
        // The node may hold other groups' items of the table, so never scan past the group's own hashes.
        Bytes from = hashes.from().compareTo(range.from()) > 0 ? hashes.from() : range.from();
        Bytes to = range.to() == null || hashes.to().compareTo(range.to()) < 0 ? hashes.to() : range.to();
        List<Bytes> items = new ArrayList<>();
        long scanned = 0;
        if (from.compareTo(to) >= 0) {
            return new ReadReply.Page(items, null, scanned);
        }
        try (Cursor cursor = open(range, from, to, view)) {
            while (cursor.next()) {
                byte[] item = cursor.value();
                items.add(new Bytes(item));
                scanned += ItemCodec.sizeBytes(item);
                if (items.size() >= range.maxItems() || scanned >= range.maxBytes()) {
                    byte[] key = cursor.key();
                    Bytes lastKey = new Bytes(Arrays.copyOfRange(key, StoreLayout.TABLE_BYTES, key.length));
                    return new ReadReply.Page(items, lastKey, scanned);
                }
            }
        }
        return new ReadReply.Page(items, null, scanned);
    }

    private static Cursor open(Read.GetRange range, Bytes from, Bytes to, ReadView view) {
        byte[] first = StoreLayout.itemAt(range.table(), from);
        byte[] end = StoreLayout.itemAt(range.table(), to);
        boolean isForward = range.direction() == Read.Direction.FORWARD;
        // The range of a Query ends with its hash.
        return isForward && KeyCodec.hashOf(to) - KeyCodec.hashOf(from) > 1
                ? view.scanPage(
                        Family.ITEMS, first, end, Math.min(range.maxBytes(), USUAL_ITEM_BYTES * range.maxItems()))
                : view.scan(Family.ITEMS, first, end, isForward);
    }

    /** Lists the table numbers that a group knows, without the help of the catalogue. */
    private static final class Inventory {
        private Inventory() {}

        static ReadReply of(HashOwnership ownership, ReadView view) {
            int group = ownership.shard().group();
            SortedSet<Integer> stored = new TreeSet<>(GroupRanges.tables(ownership.shard(), view));
            List<Integer> dropped = new ArrayList<>();
            for (int table = nextTable(group, 0, view); table > 0; table = nextTable(group, table, view)) {
                if (TableStatistics.of(view, group, table).lacksItems()) {
                    dropped.add(table);
                } else {
                    stored.add(table);
                }
            }
            return new ReadReply.InventoryIs(List.copyOf(stored), dropped, ownership.splits());
        }

        /** The next table with statistics; 0 if there is none. */
        private static int nextTable(int group, int after, ReadView view) {
            byte[] from = StoreLayout.statistics(group, after + 1);
            try (Cursor cursor = view.scan(Family.STATISTICS, from, StoreLayout.groupTo(group), true)) {
                return cursor.next() ? new BinaryReader(cursor.key(), Integer.BYTES).getInt() : 0;
            }
        }
    }
}
