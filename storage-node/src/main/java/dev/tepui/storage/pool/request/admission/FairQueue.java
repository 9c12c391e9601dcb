package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.identity.Account;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The requests that wait at one gate. Accounts take turns by cost (deficit round robin), and so do the tables of an
 * account. The partition keys of a table take turns by request. Not thread-safe.
 */
final class FairQueue {
    static final long HEAP_MAX_BYTES = 32L << 20;

    /** A provisioned table gets this many times the share of another in its account, which therefore never starves. */
    static final int PROVISIONED_WEIGHT = 16;

    private static final long QUANTUM = 200;
    private static final int HOT_KEY_REQUESTS_MIN = 8;
    private static final long JITTER_NANOS = Admission.WAIT_MAX_NANOS / 4;
    private static final long WAIT_MIN_NANOS = Admission.WAIT_MAX_NANOS - JITTER_NANOS;

    /** Its multiples spread evenly over the unit interval. */
    private static final double GOLDEN_RATIO = 0.618034;

    /** What takes turns by cost. */
    private static class Share {
        long heapBytes;
        long credit;
        int weight = 1;
    }

    /** The requests of one account. */
    private static final class AccountQueue extends Share {
        /** The tables that have requests. */
        private final Deque<TableQueue> turns = new ArrayDeque<>();
    }

    /** The requests of one table. */
    private static final class TableQueue extends Share {
        /** In the order of their turns. */
        private final SequencedMap<Integer, Deque<Ticket>> keys = new LinkedHashMap<>();

        private final AccountQueue account;
        private int size;
        private boolean servesNewest;
        private long newestUntilNanos;

        TableQueue(AccountQueue account) {
            this.account = account;
        }
    }

    /** A table stays until no request waits, so that it cannot escape a debt by having one request at a time. */
    private final Map<Integer, TableQueue> tables = new HashMap<>();

    private final Map<Account, AccountQueue> accounts = new HashMap<>();

    /** The accounts that have requests. */
    private final Deque<AccountQueue> turns = new ArrayDeque<>();

    /** All requests, the oldest first. */
    private final Set<Ticket> arrivals = new LinkedHashSet<>();

    private long heapBytes;
    private int unpaced;
    private double jitter;

    boolean isEmpty() {
        return turns.isEmpty();
    }

    boolean hasRequestsOf(int table) {
        TableQueue queue = isEmpty() ? null : tables.get(table);
        return queue != null && queue.size > 0;
    }

    boolean hasRequestsOf(Account account) {
        AccountQueue queue = isEmpty() ? null : accounts.get(account);
        return queue != null && !queue.turns.isEmpty();
    }

    boolean hasUnpacedRequests() {
        return unpaced > 0;
    }

    int size() {
        return arrivals.size();
    }

    /** Adds a request, and rejects requests of the table with the most while they hold too much memory. */
    void add(Ticket ticket, Consumer<Ticket> rejected) {
        TableQueue queue = tables.computeIfAbsent(
                ticket.demand.table(),
                table -> new TableQueue(accounts.computeIfAbsent(ticket.account, account -> new AccountQueue())));
        if (queue.account.turns.isEmpty()) {
            turns.addLast(queue.account);
        }
        if (queue.size == 0) {
            queue.account.turns.addLast(queue);
        }
        queue.weight = ticket.demand.provisioned() ? PROVISIONED_WEIGHT : 1;
        queue.keys
                .computeIfAbsent(ticket.demand.key(), key -> new ArrayDeque<>(2))
                .addLast(ticket);
        count(queue, ticket, 1);
        // Requests that have arrived together must not be rejected together, or their retries would stay a burst.
        jitter = (jitter + GOLDEN_RATIO) % 1;
        ticket.deadlineNanos = ticket.arrivedNanos + WAIT_MIN_NANOS + (long) (jitter * JITTER_NANOS);
        arrivals.add(ticket);
        while (heapBytes > HEAP_MAX_BYTES) {
            TableQueue largest = largest(largest(turns).turns);
            Deque<Ticket> longest =
                    Collections.max(largest.keys.reversed().values(), Comparator.comparingInt(Deque::size));
            Rejection cause = cause(largest, longest, Rejection.MEMORY);
            rejected.accept(reject(largest, longest.removeLast(), cause));
        }
    }

    private static <T extends Share> T largest(Deque<T> shares) {
        return Collections.max(shares, Comparator.comparingLong(share -> share.heapBytes));
    }

    private static <T extends Share> T next(Deque<T> shares) {
        T share = shares.getFirst();
        while (share.credit <= 0) {
            share.credit += QUANTUM * share.weight;
            shares.addLast(shares.removeFirst());
            share = shares.getFirst();
        }
        return share;
    }

    /** Removes the request whose turn it is. The queue must not be empty. */
    Ticket poll(long nowNanos) {
        TableQueue queue = next(next(turns).turns);
        queue.servesNewest &= nowNanos - queue.newestUntilNanos < 0;
        SequencedMap<Integer, Deque<Ticket>> order = queue.servesNewest ? queue.keys.reversed() : queue.keys;
        Map.Entry<Integer, Deque<Ticket>> key = order.firstEntry();
        Ticket ticket = queue.servesNewest
                ? key.getValue().removeLast()
                : key.getValue().removeFirst();
        order.putLast(key.getKey(), key.getValue());
        queue.credit -= ticket.cost;
        queue.account.credit -= ticket.cost;
        onRemoved(queue, ticket);
        return ticket;
    }

    /**
     * Serves a table's newest requests first for a while. Its clients do not wait as long as the queue is, so the
     * oldest requests would time out before their response.
     */
    void serveNewestFirst(int table, long untilNanos) {
        TableQueue queue = tables.get(table);
        if (queue != null) {
            queue.servesNewest = true;
            queue.newestUntilNanos = untilNanos;
        }
    }

    /** Rejects the requests whose deadline has passed. */
    void expire(long nowNanos, Consumer<Ticket> rejected) {
        List<Ticket> due = arrivals.stream()
                .takeWhile(ticket -> nowNanos - ticket.arrivedNanos >= WAIT_MIN_NANOS)
                .filter(ticket -> ticket.deadlineNanos - nowNanos <= 0)
                .toList();
        for (Ticket ticket : due) {
            TableQueue queue = tables.get(ticket.demand.table());
            Deque<Ticket> key = queue.keys.get(ticket.demand.key());
            Rejection cause = cause(queue, key, Rejection.TIMEOUT);
            key.remove(ticket);
            rejected.accept(reject(queue, ticket, cause));
        }
    }

    private static Rejection cause(TableQueue queue, Deque<Ticket> key, Rejection otherwise) {
        boolean isHot = key.size() >= HOT_KEY_REQUESTS_MIN
                && 2 * key.size() > queue.size
                && key.getFirst().demand.key() >= 0;
        return isHot ? Rejection.HOT_KEY : otherwise;
    }

    private Ticket reject(TableQueue queue, Ticket ticket, Rejection cause) {
        ticket.rejection = cause;
        onRemoved(queue, ticket);
        return ticket;
    }

    private void onRemoved(TableQueue queue, Ticket ticket) {
        count(queue, ticket, -1);
        arrivals.remove(ticket);
        if (queue.keys.get(ticket.demand.key()).isEmpty()) {
            queue.keys.remove(ticket.demand.key());
        }
        if (queue.size == 0) {
            queue.account.turns.remove(queue);
        }
        if (queue.account.turns.isEmpty()) {
            turns.remove(queue.account);
        }
        if (turns.isEmpty()) {
            tables.clear();
            accounts.clear();
        }
    }

    private void count(TableQueue queue, Ticket ticket, int sign) {
        queue.size += sign;
        unpaced += ticket.isPaced ? 0 : sign;
        queue.heapBytes += (long) sign * ticket.heapBytes();
        queue.account.heapBytes += (long) sign * ticket.heapBytes();
        heapBytes += (long) sign * ticket.heapBytes();
    }
}
