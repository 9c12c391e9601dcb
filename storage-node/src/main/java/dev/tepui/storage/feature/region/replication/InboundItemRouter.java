package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.RegionCommands.ArrivedItem;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Routes items received from another region to the local groups that own them. Runs on any node. A rejected batch fails
 * with an IllegalArgumentException, whose message the other region shows to users.
 */
public final class InboundItemRouter {
    /** A tiny version can replace a large item, which the group copies into a change record. */
    private static final int ENTRY_ITEMS_MAX = 50;

    private final Groups groups;
    private final Supplier<Catalogue> catalogue;
    private final PoolTime poolTime;
    private final RegionObserver observer;

    public InboundItemRouter(Groups groups, Supplier<Catalogue> catalogue, PoolTime poolTime, RegionObserver observer) {
        this.groups = groups;
        this.catalogue = catalogue;
        this.poolTime = poolTime;
        this.observer = observer;
    }

    /** Accepts items from a peer region. Completes when the versions that win are durable. */
    public CompletionStage<ItemBatch.Outcome> take(String region, ItemBatch batch) {
        Table table = table(region, batch);
        List<ArrivedItem> items = validateAndLocate(region, table, batch.items());
        return write(table, items, IntStream.range(0, items.size()).boxed().toList())
                .thenApply(outcome -> {
                    observer.taken(region, outcome);
                    return outcome;
                });
    }

    private Table table(String region, ItemBatch batch) {
        Table table = catalogue.get().receiverOf(batch.table(), batch.tableId());
        if (table == null || table.status() == Table.Status.DELETING) {
            throw new IllegalArgumentException("table " + batch.table() + " no longer exists");
        }
        TableReplica replica = table.consumers().replicas().find(region);
        if (replica == null) {
            throw new IllegalArgumentException("table " + batch.table() + " does not list " + region + " as a replica");
        }
        if (replica.status() == TableReplica.Status.CREATION_FAILED) {
            throw new IllegalArgumentException(replica.reason());
        }
        if (!replica.isJoined()) {
            throw new IllegalArgumentException("table " + batch.table() + " has not joined " + region + " yet");
        }
        return table;
    }

    /** Validates everything first, because a command that a group cannot decode would stop the group. */
    private List<ArrivedItem> validateAndLocate(String sender, Table table, List<RegionalItem> versions) {
        KeyCodec codec = KeyCodec.of(table);
        long latest = poolTime.millis().orElse(Long.MAX_VALUE - RegionConsumer.AHEAD_MAX_MILLIS)
                + RegionConsumer.AHEAD_MAX_MILLIS;
        List<ArrivedItem> items = new ArrayList<>(versions.size());
        for (RegionalItem version : versions) {
            KeyCodec.Key key = codec.place(version.key());
            codec.decode(key.position());
            if (version.item() != null) {
                ItemCodec.decode(version.item().array());
                if (!codec.positionOf(version.item()).equals(key.position())) {
                    throw new EncodingException("an item of table " + table.name() + " does not match its key");
                }
            }
            if (version.stamp().millis() > latest) {
                throw new IllegalArgumentException(
                        "an item was written more than " + RegionConsumer.AHEAD_MAX_MILLIS / 1_000
                                + " s ahead of the receiving region's clock; check the clocks of both regions");
            }
            items.add(new ArrivedItem(key.hash(), version, version.stamp().origin(sender)));
        }
        return items;
    }

    /**
     * Writes some of the items to their groups.
     *
     * @param places their indexes in {@code items}
     */
    private CompletionStage<ItemBatch.Outcome> write(Table table, List<ArrivedItem> items, List<Integer> places) {
        GroupLayout layout = groups.layout();
        Map<Integer, List<Integer>> byGroup = places.stream()
                .collect(Collectors.groupingBy(
                        place -> layout.groupOf(items.get(place).hash())));
        CompletionStage<Tally> sum = CompletableFuture.completedFuture(Tally.NOTHING);
        for (Map.Entry<Integer, List<Integer>> part : byGroup.entrySet()) {
            List<Integer> all = part.getValue();
            for (List<Integer> its : Batches.of(all, ENTRY_ITEMS_MAX)) {
                Command command = new Command.ReplicateItems(
                        table.number(),
                        its.stream().map(items::get).toList(),
                        // No item collection limit: a write that another region has accepted is never rejected here.
                        LocalIndexes.of(table, Long.MAX_VALUE));
                sum = sum.thenCombine(
                        groups.write(part.getKey(), command), (tally, reply) -> tally.plus(Tally.of(reply, its)));
            }
        }
        return sum.thenCompose(tally -> tally.moved().isEmpty()
                ? CompletableFuture.completedFuture(tally.outcome())
                : groups.layoutAfter(layout)
                        .thenCompose(split -> write(table, items, tally.moved()))
                        .thenApply(
                                rest -> tally.plus(new Tally(rest, List.of())).outcome()));
    }

    /**
     * The accumulated outcome.
     *
     * @param moved the items that another group now owns
     */
    private record Tally(ItemBatch.Outcome outcome, List<Integer> moved) {
        static final Tally NOTHING = new Tally(new ItemBatch.Outcome(List.of(), 0, 0), List.of());

        static Tally of(Reply reply, List<Integer> places) {
            return switch (reply) {
                case Reply.Replicated(var waiting, var taken, var late) ->
                    new Tally(
                            new ItemBatch.Outcome(
                                    waiting.stream().map(places::get).toList(), taken, late),
                            List.of());
                case Reply.Moved moved -> new Tally(NOTHING.outcome(), places);
                case Reply.NoSuchTable gone -> throw new IllegalArgumentException("the table has just been deleted");
                case Reply.Rejected rejected -> throw new IllegalArgumentException(rejected.message());
                default -> throw new IllegalStateException("unexpected reply from a group: " + reply);
            };
        }

        Tally plus(Tally other) {
            return new Tally(
                    new ItemBatch.Outcome(
                            joined(outcome.waiting(), other.outcome().waiting()),
                            outcome.taken() + other.outcome().taken(),
                            outcome.late() + other.outcome().late()),
                    joined(moved, other.moved()));
        }

        private static List<Integer> joined(List<Integer> one, List<Integer> other) {
            return Stream.concat(one.stream(), other.stream()).toList();
        }
    }
}
