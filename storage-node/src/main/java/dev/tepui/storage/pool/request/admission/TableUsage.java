package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.model.identity.Account;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * How much each account and table has recently asked of this member, and what its open-ended reads cost. Not
 * thread-safe.
 */
final class TableUsage {
    /** A table is light if another one asks for this many times as much. */
    private static final int LIGHT_FACTOR = 4;

    /** A table that is almost light must not be paced either, because it would then wait for every burst. */
    private static final int UNPACED_FACTOR = 2;

    /** The share of the usage that remains after an interval. */
    private static final double DECAY = 0.9;

    /** The weight of the latest request in an estimate. */
    private static final double CORRECTION = 0.25;

    private static final class Usage {
        private double cost;

        /** The key with most of the cost, if there is one, and its lead over all others together (Boyer-Moore). */
        private int topKey;

        private double lead;

        /** Has a kind once a request of it has succeeded. */
        private final Map<Demand.Kind, Long> estimates = new EnumMap<>(Demand.Kind.class);

        void add(int key, double amount) {
            cost = Math.max(1, cost + amount);
            lead += key == topKey ? amount : -amount;
            if (lead < 0) {
                topKey = key;
                lead = -lead;
            }
        }

        /** Whether another key asks for much more than the rest of the table. */
        boolean isBesideHotKey(int key) {
            double rest = (cost - lead) / 2;
            return key != topKey && LIGHT_FACTOR * rest <= cost - rest;
        }
    }

    private static final class AccountUsage {
        private final Map<Integer, Usage> tables = new HashMap<>();
        private double heaviestTable;
        private double cost;

        /** The cost of the requests that are favoured over the account's heaviest table or key. */
        private double favouredCost;

        void decay(double factor) {
            heaviestTable = 0;
            cost *= factor;
            favouredCost *= factor;
            for (Usage usage : tables.values()) {
                usage.cost *= factor;
                usage.lead *= factor;
                heaviestTable = Math.max(heaviestTable, usage.cost);
            }
            tables.values().removeIf(usage -> usage.cost < 1);
        }
    }

    private final Map<Account, AccountUsage> accounts = new HashMap<>();
    private double heaviestAccount;

    /**
     * Charges a request that has arrived. Sets its cost, and whether it is light or paced.
     *
     * @param isWaiting whether requests of the table wait; it would then ask for more if it could
     */
    void charge(Ticket ticket, boolean isWaiting, boolean isAccountWaiting) {
        Demand demand = ticket.demand;
        AccountUsage account = accounts.computeIfAbsent(ticket.account, unknown -> new AccountUsage());
        Usage usage = account.tables.computeIfAbsent(demand.table(), table -> new Usage());
        Long estimate = usage.estimates.get(demand.kind());
        ticket.cost = estimate == null ? demand.cost() : estimate;
        usage.add(demand.key(), ticket.cost);
        account.cost += ticket.cost;
        account.heaviestTable = Math.max(account.heaviestTable, usage.cost);
        heaviestAccount = Math.max(heaviestAccount, account.cost);
        boolean isBesideHotKey = usage.isBesideHotKey(demand.key());
        ticket.isPaced = !isBesideHotKey && UNPACED_FACTOR * usage.cost > account.heaviestTable;
        ticket.isLight = isBesideHotKey || !isWaiting && LIGHT_FACTOR * usage.cost <= account.heaviestTable;
        account.favouredCost += ticket.isPaced ? 0 : ticket.cost;
        if (accounts.size() > 1) {
            compareAccounts(ticket, account, isAccountWaiting);
        }
    }

    /** An account's small tables stay favoured only while all of them together are small. */
    private void compareAccounts(Ticket ticket, AccountUsage account, boolean isWaiting) {
        boolean mayFavour = LIGHT_FACTOR * account.favouredCost <= heaviestAccount;
        ticket.isPaced = (ticket.isPaced || !mayFavour) && UNPACED_FACTOR * account.cost > heaviestAccount;
        ticket.isLight = ticket.isLight && mayFavour || !isWaiting && LIGHT_FACTOR * account.cost <= heaviestAccount;
    }

    /** Corrects the charge and the estimate with what a successful request has read. */
    void correct(Ticket ticket) {
        AccountUsage account = ticket.demand.kind().isOpenEnded() ? accounts.get(ticket.account) : null;
        Usage usage = account == null ? null : account.tables.get(ticket.demand.table());
        if (usage != null) {
            long cost = Costs.ofRead(1, ticket.servedBytes);
            usage.estimates.merge(
                    ticket.demand.kind(), cost, (known, latest) -> Math.round(known + CORRECTION * (latest - known)));
            usage.add(ticket.demand.key(), cost - ticket.cost);
            account.cost = Math.max(usage.cost, account.cost + cost - ticket.cost);
        }
    }

    /** Ends some intervals, and forgets the tables that have been unused for several seconds. */
    void advance(long elapsed) {
        double decay = Math.pow(DECAY, elapsed);
        heaviestAccount = 0;
        for (AccountUsage account : accounts.values()) {
            account.decay(decay);
            heaviestAccount = Math.max(heaviestAccount, account.cost);
        }
        accounts.values().removeIf(account -> account.tables.isEmpty());
    }
}
