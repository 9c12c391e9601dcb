package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine.Arrival;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.encoding.EncodingException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Tracks the positions that a follower's received but unapplied log entries will change. A follower receives entries
 * before it may apply them, because the commit arrives with a later message. It can therefore determine which reads may
 * miss an acknowledged write. Stores only positions, not values. Thread-safe.
 *
 * <p>All positions are known for the entries between {@code knownAfter} and {@code last}.
 */
final class UnappliedWrites {
    /** A follower that lags further discards the older positions. This many take half a megabyte. */
    static final int PLACES_MAX = 2_000;

    private record Entry(long index, List<PositionRange> places) {}

    private final Deque<Entry> entries = new ArrayDeque<>();

    /** The number of positions in all entries. */
    private int places;

    private final PreparedPlaces prepared = new PreparedPlaces();
    private volatile long term;

    /** The last term in which this replica was the leader. */
    private volatile long ledTerm = -1;

    private long knownAfter;
    private long last;
    private long committed;

    /** The newest log index known to this replica. */
    private volatile long newest;

    /**
     * The engine has nothing to apply up to this index. It exceeds the last command's index if the engine's own entries
     * follow that.
     */
    private volatile long settled;

    /**
     * See {@link dev.tepui.storage.group.consensus.StateMachine#arrived}; {@code applied} is the last command's index.
     * {@code listener} receives each decoded command.
     */
    void arrived(Arrival arrival, long applied, Consumer<Command> listener) {
        // Decode outside the lock, because it is slow for many entries and reads wait for the lock.
        List<List<PositionRange>> written = prepared.written(arrival.commands(), listener);
        synchronized (this) {
            if (arrival.term() < term) {
                return;
            }
            committed = Math.max(committed, arrival.committed());
            if (!written.isEmpty()) {
                add(arrival, written);
            }
            forget(Math.max(applied, settled));
            newest = Math.max(last, committed);
        }
    }

    private void add(Arrival arrival, List<List<PositionRange>> writtenByEach) {
        if (arrival.term() > term) {
            term = arrival.term();
            dropAfter(arrival.after());
        }
        if (arrival.after() > last) {
            clear();
            knownAfter = arrival.after();
            last = arrival.after();
        }
        long index = arrival.after();
        for (List<PositionRange> written : writtenByEach) {
            index++;
            if (index > last) {
                if (!written.isEmpty()) {
                    entries.add(new Entry(index, written));
                    places += written.size();
                }
                last = index;
            }
        }
    }

    /** A new leader may have different entries than the previous one. */
    private void dropAfter(long index) {
        while (!entries.isEmpty() && entries.getLast().index() > index) {
            places -= entries.removeLast().places().size();
        }
        last = Math.min(last, index);
        knownAfter = Math.min(knownAfter, last);
    }

    private void forget(long applied) {
        while (!entries.isEmpty() && entries.getFirst().index() <= applied) {
            removeFirst();
        }
        while (places > PLACES_MAX) {
            knownAfter = removeFirst().index();
        }
    }

    private Entry removeFirst() {
        Entry first = entries.removeFirst();
        places -= first.places().size();
        return first;
    }

    private void clear() {
        entries.clear();
        places = 0;
    }

    /**
     * See {@link dev.tepui.storage.group.consensus.StateMachine#lead}. Discards received entries that are not in this
     * replica's log, which a former leader may have sent too late. They would otherwise remain until the log reaches
     * their index.
     */
    void lead(long ownTerm) {
        prepared.clear();
        synchronized (this) {
            if (ownTerm < term) {
                return;
            }
            ledTerm = ownTerm;
            term = ownTerm;
            clear();
            knownAfter = 0;
            last = 0;
            committed = 0;
            newest = 0;
        }
    }

    /** Returns whether this replica is the leader, as far as it knows. */
    boolean leads() {
        return ledTerm == term;
    }

    /** Records that nothing is left to apply up to an index. */
    void settle(long index) {
        settled = index;
        synchronized (this) {
            forget(index);
        }
    }

    /**
     * Returns whether a read may miss an acknowledged write.
     *
     * @param applied the index of the last command that this replica has applied, sampled before the read
     * @param known the index of an entry that another replica has applied
     */
    boolean mayConcern(Read read, long applied, long known) {
        long done = Math.max(applied, settled);
        if (done >= newest && done >= known) {
            return false;
        }
        PositionRange asked = PositionRange.readBy(read);
        return asked != null && mayConcern(asked, done, known);
    }

    private synchronized boolean mayConcern(PositionRange asked, long done, long known) {
        if (done < knownAfter || Math.max(done, last) < Math.max(known, committed)) {
            return true;
        }
        for (Entry entry : entries) {
            if (entry.index() > done && entry.places().stream().anyMatch(asked::overlaps)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Computes the positions that entries write. It remembers those of prepared transactions, because their final entry
     * in a non-coordinating group does not repeat them.
     */
    private static final class PreparedPlaces {
        private static final int TRANSACTIONS_MAX = 1_000;

        private final SequencedMap<UUID, List<PositionRange>> places = new LinkedHashMap<>();

        /** Returns the positions of each command, in order. */
        synchronized List<List<PositionRange>> written(List<byte[]> commands, Consumer<Command> listener) {
            return commands.stream().map(command -> written(command, listener)).toList();
        }

        synchronized void clear() {
            places.clear();
        }

        private List<PositionRange> written(byte[] command, Consumer<Command> listener) {
            if (command.length == 0) {
                return List.of();
            }
            try {
                Command decoded = CommandCodec.decodeRequest(command).command();
                listener.accept(decoded);
                return decoded instanceof Command.OfTransaction part ? written(part) : PositionRange.written(decoded);
            } catch (EncodingException unreadable) {
                // The error is reported when the command is applied.
                return PositionRange.EVERYWHERE;
            }
        }

        private List<PositionRange> written(Command.OfTransaction command) {
            return switch (command) {
                case Command.PrepareTransaction(var transaction, var actions) -> {
                    places.put(transaction.id(), PositionRange.written(actions));
                    if (places.size() > TRANSACTIONS_MAX) {
                        places.pollFirstEntry();
                    }
                    yield List.of();
                }
                case Command.CommitTransaction(var transaction, var actions, var afterMillis) ->
                    PositionRange.written(actions);
                case Command.FinishTransaction(var transaction, var commit, var afterMillis) ->
                    finished(places.remove(transaction), commit);
                default -> List.of();
            };
        }

        /** A transaction may have been prepared before this replica started tracking, or may be finished twice. */
        private static List<PositionRange> finished(List<PositionRange> prepared, boolean commit) {
            if (!commit) {
                return List.of();
            }
            return prepared == null ? PositionRange.EVERYWHERE : prepared;
        }
    }
}
