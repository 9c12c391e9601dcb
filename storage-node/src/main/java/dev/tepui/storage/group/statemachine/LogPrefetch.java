package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine.Arrival;
import dev.tepui.storage.group.consensus.StateMachine.Entry;
import dev.tepui.storage.group.statemachine.item.ExpectedRead;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.LargeItemPermits;
import dev.tepui.storage.group.store.PrefetchedItems;
import dev.tepui.storage.group.store.Prefetcher;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.EncodingException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes the reads of one group's log entries to the {@link Prefetcher}. A leader does so when it proposes an entry,
 * and a follower when it receives one. A replica that replays its log or is far behind does so for each batch that it
 * applies.
 */
final class LogPrefetch {
    /** The reads of entries that are further ahead would overflow the queue, or be evicted before they are needed. */
    static final int AHEAD_ENTRIES_MAX = 512;

    private final int group;
    private final Store store;
    private final Prefetcher prefetcher;
    private final PrefetchedItems items;
    private final LargeItemPermits permits;

    /** The latest consecutive entries that were prefetched on arrival. */
    private volatile Span arrived = new Span(0, 0);

    // Used only by the applying thread.
    private long batchedUpTo;
    private boolean hasReadSlowTable;

    private record Span(long after, long last) {
        boolean contains(long index) {
            return index > after && index <= last;
        }
    }

    LogPrefetch(int group, Store store, Prefetcher prefetcher, LargeItemPermits permits) {
        this.group = group;
        this.store = store;
        this.prefetcher = prefetcher;
        this.permits = permits;
        items = prefetcher.newItems(store);
    }

    /** The items that have been read. Every change of the group's items must be reported to them. */
    PrefetchedItems items() {
        return items;
    }

    /** Starts the reads of a command. Thread-safe and non-blocking. */
    void start(Command command) {
        ExpectedRead.forEach(command, read -> {
            if (prefetcher.isWorthwhile(read.key().table())) {
                prefetcher.submit(read.key().table(), () -> read.load(store, group, items));
            }
        });
    }

    /** Returns the receiver of the decoded commands of an arrival. Thread-safe. */
    Consumer<Command> onArrival(Arrival arrival, long applied) {
        long last = arrival.after() + arrival.commands().size();
        if (last == arrival.after() || last - applied > AHEAD_ENTRIES_MAX) {
            return command -> {};
        }
        Span before = arrived;
        arrived = new Span(before.last() == arrival.after() ? before.after() : arrival.after(), last);
        return this::start;
    }

    /** Starts the reads of the entries that were not prefetched on arrival, if the previous batch needed that. */
    void beforeApplying(List<Entry> entries) {
        if (!hasReadSlowTable) {
            return;
        }
        hasReadSlowTable = false;
        for (Entry entry : entries) {
            if (entry.index() > batchedUpTo && !arrived.contains(entry.index())) {
                batchedUpTo = entry.index();
                try (LargeItemPermits.Use use = permits.begin()) {
                    start(CommandCodec.decodeRequest(use.admit(entry.command())).command());
                } catch (EncodingException unreadable) {
                    // The error is reported when the entry is applied.
                    return;
                }
            }
        }
    }

    /** Returns a view for the applying thread that detects which tables wait for the disk. */
    PointView observe(PointView state) {
        return (family, key) -> family == Family.ITEMS ? readItem(state, key) : state.get(family, key);
    }

    private byte[] readItem(PointView state, byte[] key) {
        int table = new BinaryReader(key).getInt();
        if (prefetcher.isWorthwhile(table)) {
            hasReadSlowTable = true;
            byte[] item = items.take(key);
            return item == Store.NOT_IN_MEMORY ? state.get(Family.ITEMS, key) : item;
        }
        return prefetcher.measure(table, () -> state.get(Family.ITEMS, key));
    }
}
