package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.index.IndexEntry;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.insights.KeyCounter;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Applies item changes to a global secondary index. Each group that holds index entries receives the resulting entry
 * changes and tracks its position in every source group's log. An entry therefore changes exactly once per item change,
 * even if the change is redelivered.
 *
 * @param observer is notified of the consumed write units
 * @param table the table's name
 * @param name the index's name
 * @param keys counts the write units per index key; null unless Contributor Insights is enabled for the index
 */
public record IndexConsumer(
        Groups groups,
        DeliveryObserver observer,
        String table,
        String name,
        String capture,
        IndexSchema schema,
        KeyCounter keys)
        implements ChangeConsumer {
    /**
     * The index entry changes that result from item changes.
     *
     * @param byGroup the entry changes in order, by the group that holds the entries
     * @param units the write units that they consume
     * @param unitsByKey the same units by entry key; empty unless the keys are counted
     */
    record Entries(Map<Integer, List<Command.EntryChange>> byGroup, long units, Map<Bytes, Long> unitsByKey) {}

    /** Returns one consumer for each index that is ready for changes. */
    public static List<ChangeConsumer> of(Groups groups, DeliveryObserver observer, Table table, KeyCounters counters) {
        return table.consumers().indexes().all().stream()
                .filter(TableIndex::receivesChanges)
                .<ChangeConsumer>map(index -> new IndexConsumer(
                        groups,
                        observer,
                        table.name(),
                        index.name(),
                        ConsumerPropagationStep.captureOf(index),
                        index.schema(table.definition()),
                        counters.of(table, index.name())))
                .toList();
    }

    @Override
    public String kind() {
        return "index";
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        GroupLayout layout = groups.layout();
        List<CompletableFuture<Boolean>> reported = new ArrayList<>();
        Entries changed = entryChanges(layout, batch.withoutLaterBackfill());
        changed.byGroup()
                .forEach((target, entries) -> reported.add(groups.write(
                                target, new Command.ChangeIndex(schema.number(), batch.group(), batch.upTo(), entries))
                        .thenApply(IndexConsumer::isApplied)
                        .toCompletableFuture()));
        // A group that has split applies none of the changes. The others deduplicate the redelivery.
        return CompletableFuture.allOf(reported.toArray(CompletableFuture[]::new))
                .thenCompose(all -> {
                    if (!reported.stream().allMatch(CompletableFuture::join)) {
                        return groups.layoutAfter(layout).thenCompose(split -> deliver(batch));
                    }
                    observer.indexed(table, name, changed.units());
                    changed.unitsByKey().forEach((key, units) -> keys.countAccess(key, units));
                    return CompletableFuture.completedFuture(batch.upTo());
                });
    }

    private static boolean isApplied(Reply reply) {
        if (reply instanceof Reply.Moved) {
            return false;
        }
        Delivery.check(reply);
        return true;
    }

    /** Pure. */
    Entries entryChanges(GroupLayout layout, List<Change> changes) {
        Function<Bytes, IndexEntry> entries = IndexEntry.ofStored(schema);
        Map<Integer, List<Command.EntryChange>> byGroup = new TreeMap<>();
        Map<Bytes, Long> unitsByKey = new HashMap<>();
        long units = 0;
        for (Change change : changes) {
            IndexEntry before = entry(entries, change.oldItem());
            IndexEntry after = entry(entries, change.newItem());
            units += change.cause() == Change.Cause.CLIENT ? IndexEntry.writeUnits(before, after, 0) : 0;
            boolean samePlace = before != null && after != null && before.key().equals(after.key());
            if (keys != null && change.cause() == Change.Cause.CLIENT) {
                attribute(unitsByKey, before, samePlace ? after : null);
                attribute(unitsByKey, samePlace ? null : after, null);
            }
            if (before != null && !samePlace) {
                add(byGroup, layout, change, before, null);
            }
            boolean sameEntry = samePlace && before.projected().isStoredAs(after.projected());
            if (after != null && !sameEntry) {
                add(byGroup, layout, change, after, new Bytes(after.projected().bytes()));
            }
        }
        return new Entries(byGroup, units, unitsByKey);
    }

    /** Adds the units for writing an entry, or for replacing it with another of the same key. */
    private static void attribute(Map<Bytes, Long> unitsByKey, IndexEntry entryOrNull, IndexEntry replacementOrNull) {
        if (entryOrNull != null) {
            unitsByKey.merge(
                    entryOrNull.key().bytes(), IndexEntry.writeUnits(entryOrNull, replacementOrNull, 0), Long::sum);
        }
    }

    private static IndexEntry entry(Function<Bytes, IndexEntry> entries, Bytes itemOrNull) {
        return itemOrNull == null ? null : entries.apply(itemOrNull);
    }

    private static void add(
            Map<Integer, List<Command.EntryChange>> byGroup,
            GroupLayout layout,
            Change change,
            IndexEntry entry,
            Bytes projectedOrNull) {
        int hash = entry.key().hash();
        byGroup.computeIfAbsent(layout.groupOf(hash), group -> new ArrayList<>())
                .add(new Command.EntryChange(
                        change.position(), hash, entry.key().bytes(), projectedOrNull));
    }
}
