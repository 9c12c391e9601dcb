package dev.tepui.storage.pool.admission;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** How much each table has recently asked of this member, and what its open-ended reads cost. Not thread-safe. */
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

    private final Map<Integer, Usage> tables = new HashMap<>();
    private double heaviest;

    /**
     * Charges a request that has arrived. Sets its cost, and whether it is light or paced.
     *
     * @param isWaiting whether requests of the table wait; it would then ask for more if it could
     */
    void charge(Ticket ticket, boolean isWaiting) {
        Demand demand = ticket.demand;
        Usage usage = tables.computeIfAbsent(demand.table(), table -> new Usage());
        Long estimate = usage.estimates.get(demand.kind());
        ticket.cost = estimate == null ? demand.cost() : estimate;
        usage.add(demand.key(), ticket.cost);
        heaviest = Math.max(heaviest, usage.cost);
        boolean isBesideHotKey = usage.isBesideHotKey(demand.key());
        ticket.isPaced = !isBesideHotKey && UNPACED_FACTOR * usage.cost > heaviest;
        ticket.isLight = isBesideHotKey || !isWaiting && LIGHT_FACTOR * usage.cost <= heaviest;
    }

    /** Corrects the charge and the estimate with what a successful request has read. */
    void correct(Ticket ticket) {
        Usage usage = ticket.demand.kind().isOpenEnded() ? tables.get(ticket.demand.table()) : null;
        if (usage != null) {
            long cost = Costs.ofRead(1, ticket.servedBytes);
            usage.estimates.merge(
                    ticket.demand.kind(), cost, (known, latest) -> Math.round(known + CORRECTION * (latest - known)));
            usage.add(ticket.demand.key(), cost - ticket.cost);
        }
    }

    /** Ends some intervals, and forgets the tables that have been unused for several seconds. */
    void advance(long elapsed) {
        double decay = Math.pow(DECAY, elapsed);
        heaviest = 0;
        for (Usage usage : tables.values()) {
            usage.cost *= decay;
            usage.lead *= decay;
            heaviest = Math.max(heaviest, usage.cost);
        }
        tables.values().removeIf(usage -> usage.cost < 1);
    }
}
