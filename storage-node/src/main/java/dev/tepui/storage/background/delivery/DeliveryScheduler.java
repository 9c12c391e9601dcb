package dev.tepui.storage.background.delivery;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.DeletionStage;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs one {@link Delivery} for each consumer of each table in each group that this node leads. Leaders of different
 * terms may deliver concurrently; consumers keep track of what they have received.
 */
public final class DeliveryScheduler implements Worker {
    /** How soon new tables, consumers and leaders are noticed. */
    private static final long PERIOD_MILLIS = 100;

    /**
     * The scheduler's dependencies.
     *
     * @param executor runs the long-running work
     */
    public record Parts(Groups groups, BackgroundRunner runner, Executor executor, DeliveryObserver observer) {}

    /**
     * Determines which deliveries run.
     *
     * @param consumersOf returns a table's consumers, which depend on nothing but the table
     * @param leads whether this node leads a group
     * @param terms returns this node's current leadership of a group; the results are equal within one Raft term
     */
    public record Scope(
            Supplier<Catalogue> catalogue,
            Function<Table, List<ChangeConsumer>> consumersOf,
            IntPredicate leads,
            IntFunction<Leadership> terms) {}

    private record TableGroup(int table, int group) {}

    private final Parts parts;
    private final Scope scope;
    private final PeriodicTask task;
    private volatile Map<TableGroup, List<Delivery>> deliveries = Map.of();

    // The inputs from which the deliveries were built. Confined to the scheduler's thread.
    private Catalogue catalogue;
    private Set<Leadership> led = Set.of();

    public DeliveryScheduler(Parts parts, Scope scope) {
        this.parts = parts;
        this.scope = scope;
        this.task = PeriodicTask.of("change-delivery", PERIOD_MILLIS, parts.runner(), this::refresh);
    }

    @Override
    public void start() {
        task.start();
    }

    @Override
    public void close() {
        task.close();
        deliveries.values().forEach(all -> all.forEach(Delivery::close));
    }

    /** Signals that a group has new changes of a table. Thread-safe and non-blocking. */
    public void changed(int group, int table) {
        deliveries.getOrDefault(new TableGroup(table, group), List.of()).forEach(Delivery::wake);
    }

    /**
     * The status of one delivery on this node.
     *
     * @param oldestAtMillis the write time of the oldest pending change, in epoch milliseconds; 0 if there is none
     */
    public record DeliveryStatus(String table, ChangeConsumer consumer, long oldestAtMillis) {}

    /** Returns all deliveries of this node, with or without pending changes. Thread-safe. */
    public List<DeliveryStatus> statuses() {
        return deliveries.values().stream()
                .flatMap(List::stream)
                .map(delivery -> new DeliveryStatus(delivery.table(), delivery.consumer(), delivery.oldestAtMillis()))
                .toList();
    }

    /** Returns the position up to which a consumer has a group's changes; null if it is unknown here. Thread-safe. */
    public Position delivered(int group, int table, String capture) {
        return deliveries.getOrDefault(new TableGroup(table, group), List.of()).stream()
                .filter(delivery -> delivery.consumer().capture().equals(capture))
                .findFirst()
                .map(Delivery::delivered)
                .orElse(null);
    }

    /** Usually nothing has changed, so this check must be cheap regardless of the number of tables. */
    private void refresh() {
        Catalogue now = scope.catalogue().get();
        Set<Leadership> leading = IntStream.range(0, parts.groups().count())
                .filter(scope.leads())
                .mapToObj(scope.terms())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (now != catalogue || !leading.equals(led)) {
            replace(wanted(now, leading));
            catalogue = now;
            led = leading;
        }
        deliveries
                .values()
                .forEach(all -> all.stream().filter(Delivery::isWakeUpDue).forEach(Delivery::wake));
    }

    private Map<TableGroup, List<Delivery>> wanted(Catalogue now, Set<Leadership> leading) {
        Map<TableGroup, List<Delivery>> wanted = new HashMap<>();
        // A table's sinks also depend on its hidden generations.
        boolean keepsUnchanged =
                catalogue != null && leading.equals(led) && now.hidden().equals(catalogue.hidden());
        Set<Integer> unchanged = new HashSet<>();
        for (Table table : now.allTables()) {
            if (keepsUnchanged && catalogue.get(table.name()) == table) {
                unchanged.add(table.number());
            } else if (delivers(now, table)) {
                List<ChangeConsumer> consumers = scope.consumersOf().apply(now.withDeliverableSinks(table));
                for (Leadership term : leading) {
                    consumers.forEach(consumer -> wanted.computeIfAbsent(
                                    new TableGroup(table.number(), term.group()), place -> new ArrayList<>())
                            .add(delivery(table, term, consumer)));
                }
            }
        }
        deliveries.forEach((place, running) -> {
            if (unchanged.contains(place.table())) {
                wanted.put(place, running);
            }
        });
        return wanted;
    }

    /** A deleted table delivers while it has its name. What a kept table has not delivered waits for an undo. */
    private static boolean delivers(Catalogue catalogue, Table table) {
        return table.status() == Table.Status.DELETING
                ? !table.generation().isHidden() && DeletionStage.outlivesItems(catalogue, table)
                : !table.generation().isDeleted();
    }

    /** Returns the existing delivery, or creates one. */
    private Delivery delivery(Table table, Leadership term, ChangeConsumer consumer) {
        return deliveries.getOrDefault(new TableGroup(table.number(), term.group()), List.of()).stream()
                .filter(known -> known.term().equals(term) && known.consumer().equals(consumer))
                .findFirst()
                .orElseGet(() -> begin(table, term, consumer));
    }

    private Delivery begin(Table table, Leadership term, ChangeConsumer consumer) {
        parts.observer().begun(table.name(), consumer);
        return new Delivery(parts, table, term, consumer);
    }

    private void replace(Map<TableGroup, List<Delivery>> after) {
        Map<TableGroup, List<Delivery>> before = deliveries;
        deliveries = after;
        before.forEach((place, known) -> {
            List<Delivery> kept = after.getOrDefault(place, List.of());
            known.stream().filter(delivery -> !kept.contains(delivery)).forEach(Delivery::close);
        });
    }
}
