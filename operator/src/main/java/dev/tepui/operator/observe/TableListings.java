package dev.tepui.operator.observe;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Tenancy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Serves the periodic refreshes of settled Tables from the latest list of their pool, so that the calls to a pool do
 * not grow with its tables. A Table never gets an older state than it has had. Thread-safe.
 */
public final class TableListings {
    /** The state of a table that was current at a time or later. */
    public record Listed(TableState state, Instant at) {}

    private record Listing(Instant at, Map<String, TableState> tables) {}

    /** A Table whose state was read at {@code readAt}, and whose reconciliation has ended at {@code endedAt}. */
    private record Settled(Instant readAt, Instant endedAt) {}

    private final Duration refresh;
    private final InstantSource clock;
    private final Map<Tenancy, Listing> listings = new ConcurrentHashMap<>();
    private final Map<String, Settled> settledByUid = new ConcurrentHashMap<>();

    /** Both the lists and the Tables are refreshed at the given interval. */
    public TableListings(Duration refresh, InstantSource clock) {
        this.refresh = refresh;
        this.clock = clock;
    }

    /** Replaces a pool's list with one that was requested at a time. It is empty if the pool has not responded. */
    public void put(Tenancy tenancy, Instant at, List<TableState> tables) {
        listings.put(
                tenancy,
                new Listing(at, tables.stream().collect(Collectors.toMap(TableState::name, Function.identity()))));
        listings.values().removeIf(listing -> isOutdated(listing.at()));
        settledByUid.values().removeIf(settled -> isOutdated(settled.endedAt()));
    }

    /** Records that a Table needs no reconciliation before its refresh. */
    public void settle(Table table, Instant readAt) {
        settledByUid.put(table.getMetadata().getUid(), new Settled(readAt, clock.instant()));
    }

    /**
     * Begins a reconciliation. The result is empty if the pool must be asked: an event has caused the reconciliation,
     * there is no recent list with the table, or the table has replicas, whose lag is compared with the current time.
     */
    public Optional<Listed> take(Table table) {
        Settled settled = settledByUid.remove(table.getMetadata().getUid());
        // Timers may expire a little early.
        if (settled == null
                || clock.instant()
                        .isBefore(settled.endedAt().plus(refresh.multipliedBy(9).dividedBy(10)))) {
            return Optional.empty();
        }
        return Optional.ofNullable(listings.get(Tenancy.of(table)))
                .filter(listing -> !listing.at().isBefore(settled.readAt()) && !isOutdated(listing.at()))
                .flatMap(listing -> Optional.ofNullable(listing.tables().get(table.getSpec().tableName))
                        .filter(state -> state.replicas().isEmpty())
                        .map(state -> new Listed(state, listing.at())));
    }

    private boolean isOutdated(Instant time) {
        return time.plus(refresh.multipliedBy(2)).isBefore(clock.instant());
    }
}
