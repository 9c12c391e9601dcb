// This file may be long, because it is the reference for every command of a data group.
package dev.tepui.storage.simulation.replicas;

import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.ExpiryState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/** A naive reference model of a data group, with plain maps that never forget anything. */
final class Model {
    /** When and why an item changes. {@code afterMillis} is the group's time or that of a transaction. */
    record PointInTime(Position position, long millis, long afterMillis, Cause cause) {
        PointInTime after(long other) {
            return new PointInTime(position, millis, other, cause);
        }
    }

    private record Outcome(long index, Reply reply) {}

    /** The client attempt that was applied. */
    private record FirstAttempt(long index, int number, Reply reply) {
        /** Returns the reply for later attempts. */
        Reply reply(long now) {
            boolean small = CommandCodec.encode(reply).length <= 256;
            return small || now / 8192 - index / 8192 <= 3 ? reply : new Reply.AppliedEarlier();
        }
    }

    private final Map<ItemKey, Bytes> items = new HashMap<>();
    private final Set<Integer> dropped = new HashSet<>();
    private final Map<Integer, NaiveChanges> changes = new HashMap<>();
    private final Map<Integer, Position> sources = new HashMap<>();
    private final Map<Integer, NaiveExpiries> expiries = new HashMap<>();
    private final Map<UUID, Outcome> outcomes = new HashMap<>();
    private final Map<UUID, FirstAttempt> clients = new HashMap<>();
    private final NaiveTransactions transactions;
    private final NavigableMap<Integer, Integer> givenAway = new TreeMap<>();
    private final int lastEver;
    private long time;

    Model(Shard shard) {
        this(shard, new NaiveTransactions(shard));
    }

    private Model(Shard shard, NaiveTransactions transactions) {
        this.lastEver = shard.lastHash();
        this.transactions = transactions;
    }

    /** Splits the group at an entry. Returns the new group's model, or null while the split must wait. */
    Model split(Shard child, long index) {
        if (!transactions.prepared().isEmpty()) {
            transactions.waitForSplit();
            return null;
        }
        Model other = new Model(child, transactions.takenOver(child));
        items.forEach((key, item) -> {
            if (key.hash() >= child.firstHash()) {
                other.items.put(key, item);
            }
        });
        items.keySet().removeAll(other.items.keySet());
        givenAway.put(child.firstHash(), child.group());
        other.dropped.addAll(dropped);
        changes.forEach((table, log) -> other.changes.put(table, log.takenOver(index)));
        other.sources.putAll(sources);
        expiries.forEach((table, known) -> other.expiries.put(table, known.split()));
        other.outcomes.putAll(outcomes);
        other.clients.putAll(clients);
        other.time = time;
        return other;
    }

    /** Returns the new owner of the first of the command's hashes that has moved; null if none has. */
    private Integer owner(Command command) {
        return hashes(command).stream()
                .map(this::givenTo)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the new owner of a hash; null if this group owns it or never did. */
    Integer givenTo(int hash) {
        Map.Entry<Integer, Integer> entry = givenAway.floorEntry(hash);
        return entry == null || hash > lastEver ? null : entry.getValue();
    }

    /** Returns the hashes of the items that a command can change only in their owning group. */
    static List<Integer> hashes(Command command) {
        return switch (command) {
            case Command.OfItem action -> List.of(action.write().key().hash());
            case Command.WriteItems several -> hashes(several.writes());
            case Command.PrepareTransaction prepare -> hashes(prepare.actions());
            case Command.CommitTransaction commit -> hashes(commit.actions());
            case Command.ClaimTokens claimed ->
                claimed.claims().stream().map(claim -> claim.token().hash()).toList();
            case Command.ChangeIndex change ->
                change.changes().stream().map(Command.EntryChange::hash).toList();
            default -> List.of();
        };
    }

    private static List<Integer> hashes(List<Command.OfItem> actions) {
        return actions.stream().map(action -> action.write().key().hash()).toList();
    }

    NaiveTransactions transactions() {
        return transactions;
    }

    /** Returns the expected reply for an entry. */
    Reply apply(Request request, long index) {
        if (index / 8192 - request.baseIndex() / 8192 > 3) {
            return new Reply.Expired(index);
        }
        Outcome earlier = outcomes.get(request.id());
        if (earlier != null) {
            return earlier.reply();
        }
        Integer owner = owner(request.command());
        if (request.command() instanceof Command.WriteItems(var writes)) {
            if (owner != null) {
                return new Reply.Moved(owner);
            }
            Reply reply = new Reply.WrittenAll(writeAll(writes, request, index));
            outcomes.put(request.id(), new Outcome(index, kept(reply, 1024)));
            return reply;
        }
        FirstAttempt first =
                request.attempt() == null ? null : clients.get(request.attempt().request());
        boolean known = first != null && index / 131_072 - first.index() / 131_072 <= 1;
        if (known && first.number() != request.attempt().number()) {
            return first.reply(index);
        }
        if (owner != null) {
            return new Reply.Moved(owner);
        }
        Reply reply = perform(
                request.command(), new PointInTime(new Position(index, 0), request.atMillis(), time, Cause.CLIENT));
        if (reply instanceof Reply.NoSuchTable) {
            return reply;
        }
        if (request.attempt() != null && !known && !(reply instanceof Reply.TransactionConflict)) {
            clients.put(
                    request.attempt().request(),
                    new FirstAttempt(index, request.attempt().number(), reply));
            outcomes.put(request.id(), new Outcome(index, reply));
        } else {
            outcomes.put(request.id(), new Outcome(index, kept(reply, 1024)));
        }
        return reply;
    }

    private static Reply kept(Reply reply, int mostBytes) {
        return CommandCodec.encode(reply).length > mostBytes ? new Reply.AppliedEarlier() : reply;
    }

    private static UUID nameOf(Attempt attempt, ItemKey item) {
        return new UUID(attempt.request().getMostSignificantBits(), Attempt.nameOf(item));
    }

    /** Applies each write independently; a client's retry is recognised per item. */
    private List<Reply> writeAll(List<Command.OfItem> writes, Request request, long index) {
        List<Reply> replies = new ArrayList<>();
        for (Command.OfItem write : writes) {
            Attempt attempt = request.attempt();
            UUID name = attempt == null ? null : nameOf(attempt, write.write().key());
            FirstAttempt first = attempt == null ? null : clients.get(name);
            boolean known = first != null && index / 131_072 - first.index() / 131_072 <= 1;
            if (known && first.number() != attempt.number()) {
                replies.add(first.reply(index));
                continue;
            }
            Position position = new Position(index, replies.size());
            Reply reply = perform(write, new PointInTime(position, request.atMillis(), time, Cause.CLIENT));
            boolean reported = !(reply instanceof Reply.TransactionConflict) && !(reply instanceof Reply.NoSuchTable);
            if (attempt != null && !known && reported) {
                clients.put(name, new FirstAttempt(index, attempt.number(), kept(reply, 256)));
            }
            replies.add(reply);
        }
        return replies;
    }

    private Reply perform(Command command, PointInTime at) {
        return switch (command) {
            case Command.OfItem ofItem ->
                transactions.isLocked(ofItem.write().key()) ? new Reply.TransactionConflict() : performOne(ofItem, at);
            case Command.OfTransaction part -> perform(part, at);
            case Command.OfArchiving archiving -> perform(archiving);
            case Command.DropTable drop -> {
                items.keySet().removeIf(key -> key.table() == drop.table());
                dropped.add(drop.table());
                changes.remove(drop.table());
                if (drop.table() == RandomWrites.GLOBAL_INDEX) {
                    sources.clear();
                }
                expiries.remove(drop.table());
                yield new Reply.Done();
            }
            case Command.CaptureTable capture ->
                unlessDropped(
                        capture.table(),
                        () -> changesOf(capture.table())
                                .capture(capture, at.position().index()));
            case Command.TrimChanges trim ->
                unlessDropped(trim.table(), () -> changesOf(trim.table()).trim(trim));
            case Command.PassChanges pass ->
                unlessDropped(pass.table(), () -> changesOf(pass.table()).pass(pass));
            case Command.RecordItems record ->
                unlessDropped(record.table(), () -> changesOf(record.table()).record(record, at, items::get));
            case Command.ChangeIndex change -> changeIndex(change);
            case Command.SetTimeToLive set ->
                unlessDropped(set.table(), () -> expiriesOf(set.table()).set(set));
            case Command.IndexExpiries index ->
                unlessDropped(index.table(), () -> expiriesOf(index.table()).index(index));
            case Command.DeleteExpired sweep ->
                dropped.contains(sweep.table())
                        ? new Reply.NoSuchTable()
                        : sweep(sweep, at.position().index());
            default -> throw new IllegalArgumentException(command.toString());
        };
    }

    private Reply perform(Command.OfTransaction command, PointInTime at) {
        return switch (command) {
            case Command.PrepareTransaction prepare -> transactions.prepare(prepare, performer(at), time);
            case Command.CommitTransaction commit -> {
                long after = Math.max(time, commit.afterMillis());
                Reply reply = transactions.commit(commit, performer(at.after(after)), after);
                if (reply instanceof Reply.Prepared part && part.stage() == Reply.Prepared.Stage.COMMITTED) {
                    time = after;
                }
                yield reply;
            }
            case Command.CancelTransaction cancel -> transactions.cancel(cancel);
            case Command.ClaimTokens claim -> transactions.claim(claim);
            case Command.ForgetTransactions forget -> transactions.forget(forget);
            case Command.FinishTransaction finish -> {
                if (finish.commit() && transactions.prepared().contains(finish.transaction())) {
                    time = Math.max(time, finish.afterMillis());
                }
                yield transactions.finish(finish, performer(at.after(finish.afterMillis())));
            }
        };
    }

    private Reply perform(Command.OfArchiving command) {
        return switch (command) {
            case Command.MarkTime mark -> {
                time = Math.max(time, mark.atMillis());
                yield new Reply.Done();
            }
            case Command.NoteArchived note -> {
                note.progress().stream()
                        .filter(progress -> !dropped.contains(progress.table()))
                        .forEach(progress -> changesOf(progress.table()).archive(progress));
                yield new Reply.Done();
            }
            default -> throw new IllegalArgumentException(command.toString());
        };
    }

    private Reply performOne(Command.OfItem command, PointInTime at) {
        return switch (command) {
            case Command.PutItem put -> write(put.write(), at, old -> put.item());
            case Command.DeleteItem delete -> write(delete.write(), at, old -> null);
            case Command.UpdateItem update -> update(update, at);
            case Command.CheckItem check -> write(check.write(), at, old -> old);
        };
    }

    /** A dry run leaves the items unchanged and has no other effect. */
    private NaiveTransactions.Performer performer(PointInTime at) {
        return (actions, really) -> {
            Map<ItemKey, Bytes> before = new HashMap<>(items);
            List<Reply> outcomes = new ArrayList<>();
            for (Command.OfItem action : actions) {
                PointInTime moment = really
                        ? new PointInTime(
                                new Position(at.position().index(), outcomes.size()),
                                at.millis(),
                                at.afterMillis(),
                                Cause.CLIENT)
                        : null;
                boolean locked = !really && transactions.isLocked(action.write().key());
                outcomes.add(locked ? new Reply.TransactionConflict() : performOne(action, moment));
            }
            if (!really) {
                items.clear();
                items.putAll(before);
            }
            return outcomes;
        };
    }

    /** Each change from a source is applied once, however often it is redelivered. */
    private Reply changeIndex(Command.ChangeIndex command) {
        if (dropped.contains(command.index())) {
            return new Reply.NoSuchTable();
        }
        Position known = sources.getOrDefault(command.source(), Position.START);
        for (Command.EntryChange change : command.changes()) {
            ItemKey key = new ItemKey(command.index(), change.hash(), change.key());
            if (change.position().isAfter(known) && command.upTo().isAfter(known)) {
                if (change.entry() == null) {
                    items.remove(key);
                } else {
                    items.put(key, change.entry());
                }
            }
        }
        if (command.upTo().isAfter(known)) {
            sources.put(command.source(), command.upTo());
        }
        return new Reply.Done();
    }

    private Reply unlessDropped(int table, Runnable work) {
        if (dropped.contains(table)) {
            return new Reply.NoSuchTable();
        }
        work.run();
        return new Reply.Done();
    }

    private Reply sweep(Command.DeleteExpired sweep, long index) {
        int deleted = 0;
        for (Bytes position : sweep.positions()) {
            ItemKey key = ItemKey.at(sweep.table(), position);
            if (expiriesOf(sweep.table()).isDue(items.get(key), sweep.nowSeconds()) && !transactions.isLocked(key)) {
                PointInTime at =
                        new PointInTime(new Position(index, deleted), sweep.nowSeconds() * 1_000, time, Cause.EXPIRY);
                write(new ItemWrite(key, null, ItemWrite.Returns.NOTHING, sweep.indexes()), at, old -> null);
                deleted++;
            }
        }
        expiriesOf(sweep.table()).swept(deleted, sweep.nowSeconds());
        return new Reply.Swept(deleted);
    }

    private Reply update(Command.UpdateItem command, PointInTime at) {
        try {
            return write(command.write(), at, old -> {
                Bytes base = old == null ? command.keyItem() : old;
                Map<String, AttributeValue> after =
                        NaiveExpressions.updated(command.update(), NaiveIndexes.attributes(base));
                if (after == null) {
                    throw new IllegalStateException(
                            "The provided expression refers to an attribute that does not exist in the item");
                }
                if (old == null && !command.update().createsItem()) {
                    return null;
                }
                checkIndexKey(command.write(), after.get("s"));
                return IndexedTable.encoded(after);
            });
        } catch (IllegalStateException rejected) {
            return new Reply.Rejected(Kind.VALIDATION, rejected.getMessage());
        }
    }

    /** Updates may copy any text into {@code s}. */
    private static void checkIndexKey(ItemWrite write, AttributeValue value) {
        if (write.indexes() == null || !(value instanceof AttributeValue.S(String text))) {
            return;
        }
        if (text.isEmpty()) {
            throw new IllegalStateException(
                    "One or more parameter values are not valid. The update expression attempted"
                            + " to update a secondary index key to a value that is not supported. The AttributeValue"
                            + " for a key attribute cannot contain an empty string value.");
        }
        if (text.length() > 1024) {
            throw new IllegalStateException(
                    "One or more parameter values were invalid: Aggregated size of all range keys"
                            + " has exceeded the size limit of 1024 bytes");
        }
    }

    private Reply write(ItemWrite write, PointInTime at, Function<Bytes, Bytes> change) {
        if (dropped.contains(write.key().table())) {
            return new Reply.NoSuchTable();
        }
        Bytes old = items.get(write.key());
        if (!NaiveExpressions.holds(write.condition(), NaiveIndexes.attributes(old))) {
            return new Reply.ConditionFailed(write.returns().itemOnFailure() ? old : null);
        }
        Bytes item = change.apply(old);
        Map<ItemKey, Bytes> after = new HashMap<>(items);
        if (item == null) {
            after.remove(write.key());
        } else {
            after.put(write.key(), item);
        }
        List<Integer> units = List.of();
        long collectionBytes = 0;
        if (write.indexes() != null) {
            NaiveIndexes indexes = indexes(write.key().table());
            collectionBytes = indexes.collectionBytes(write.key(), indexes.itemsAmong(after));
            long before = indexes.collectionBytes(write.key(), indexes.itemsAmong(items));
            if (collectionBytes > before && collectionBytes > write.indexes().collectionMaxBytes()) {
                return new Reply.Rejected(Kind.ITEM_COLLECTION_SIZE_LIMIT, "Collection size exceeded.");
            }
            units = NaiveIndexes.units(old, item);
        }
        items.clear();
        items.putAll(after);
        if (at != null) {
            changesOf(write.key().table()).write(at, write.key(), old, item);
            expiriesOf(write.key().table()).write(write.key(), old, item);
        }
        return new Reply.Written(
                write.returns().oldItem() ? old : null,
                write.returns().newItem() ? item : null,
                new Reply.Footprint(NaiveIndexes.sizeBytes(old), NaiveIndexes.sizeBytes(item), units, collectionBytes));
    }

    private static NaiveIndexes indexes(int table) {
        return RandomWrites.INDEXED.stream()
                .filter(indexed -> indexed.number() == table)
                .map(NaiveIndexes::new)
                .findFirst()
                .orElseThrow();
    }

    private NaiveChanges changesOf(int table) {
        return changes.computeIfAbsent(table, number -> new NaiveChanges());
    }

    private NaiveExpiries expiriesOf(int table) {
        return expiries.computeIfAbsent(table, number -> new NaiveExpiries());
    }

    /** Returns the expected final TTL state of a table; null if it is dropped. */
    ExpiryState expiryState(int table) {
        return dropped.contains(table) ? null : expiriesOf(table).state();
    }

    /** Returns the expected final expiry index of a table. */
    Map<ItemKey, Long> expiries(int table) {
        Map<ItemKey, Bytes> of = new HashMap<>(items);
        of.keySet().removeIf(key -> key.table() != table);
        return expiriesOf(table).entries(of);
    }

    /** Returns the expected final change log of a table; null if it is dropped. */
    List<Change> changes(int table) {
        return dropped.contains(table) ? null : changesOf(table).changes();
    }

    /** The group's time at the end. */
    long time() {
        return time;
    }

    /** Returns the expected final archive progress of a table; null if it is dropped. */
    Collection<ArchiveProgress> archives(int table) {
        return dropped.contains(table) ? null : changesOf(table).archives();
    }

    /** Returns the expected final items and index entries. */
    Map<ItemKey, Bytes> items() {
        Map<ItemKey, Bytes> all = new HashMap<>(items);
        for (IndexedTable table : RandomWrites.INDEXED) {
            NaiveIndexes indexes = new NaiveIndexes(table);
            all.putAll(indexes.entries(indexes.itemsAmong(items)));
        }
        return all;
    }

    /** The reply of every request but those to dropped tables. */
    List<Reply> replies() {
        return outcomes.values().stream().map(Outcome::reply).toList();
    }
}
