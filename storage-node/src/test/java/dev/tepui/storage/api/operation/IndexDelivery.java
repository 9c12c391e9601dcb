package dev.tepui.storage.api.operation;

import dev.tepui.storage.background.delivery.AssumedLeadership;
import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.insights.KeyCounters;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Delivers item changes to global secondary indexes synchronously, through their real consumers. Not thread-safe. */
final class IndexDelivery {
    /** Identifies the changes from one source group to one index. */
    private record Source(int index, int group) {}

    private final Groups groups;
    private final KeyCounters counters;
    private final Map<Source, Position> passed = new HashMap<>();

    IndexDelivery(Groups groups, KeyCounters counters) {
        this.counters = counters;
        this.groups = groups;
    }

    /** Delivers all new changes of a table's items. */
    void deliver(Table table) {
        for (TableIndex index : table.consumers().indexes().all()) {
            if (index.status() == TableIndex.Status.BACKFILLING || index.status() == TableIndex.Status.ACTIVE) {
                for (int group = 0; group < groups.count(); group++) {
                    deliver(table, index, group);
                }
            }
        }
    }

    private void deliver(Table table, TableIndex index, int source) {
        Source key = new Source(index.number(), source);
        ReadReply.CapturesAre known = (ReadReply.CapturesAre) read(source, new Read.GetCaptures(table.number()));
        // Skips changes that were retained for other consumers before the index was created.
        Position begin = known.captures()
                .find(ConsumerPropagationStep.captureOf(index))
                .progress()
                .passed();
        Position after = passed.getOrDefault(key, begin);
        ReadReply.ChangesAre news = (ReadReply.ChangesAre)
                read(source, new Read.GetChanges(table.number(), after, Integer.MAX_VALUE, Integer.MAX_VALUE));
        passed.put(key, news.upTo());
        if (!news.changes().isEmpty()) {
            consumer(table, index)
                    .deliver(new ChangeBatch(
                            source,
                            news.changes(),
                            news.upTo(),
                            0,
                            new AssumedLeadership(source, any -> true),
                            news.upTo()))
                    .toCompletableFuture()
                    .join();
        }
    }

    private ChangeConsumer consumer(Table table, TableIndex index) {
        return IndexConsumer.of(groups, DeliveryObserver.NONE, table, counters).stream()
                .filter(consumer -> consumer.name().equals(index.name()))
                .findFirst()
                .orElseThrow();
    }

    /** Advances every index of a table to its final state: active or deleted. */
    void complete(Table table) {
        for (TableIndex index : table.consumers().indexes().all()) {
            if (index.status() == TableIndex.Status.BACKFILLING) {
                for (int group = 0; group < groups.count(); group++) {
                    recordItems(table, index, group);
                    deliver(table, index, group);
                }
                write(Replica.CATALOGUE, new Command.FinishIndex(table.number(), index.number()));
            } else if (index.status() == TableIndex.Status.DROPPING) {
                for (int group = 0; group < groups.count(); group++) {
                    write(group, new Command.DropTable(index.number(), 1));
                }
                write(Replica.CATALOGUE, new Command.FinishIndex(table.number(), index.number()));
            }
        }
    }

    private void recordItems(Table table, TableIndex index, int group) {
        KeyCodec.Range all = KeyCodec.hashes(
                groups.layout().firstHash(group), groups.layout().lastHash(group));
        ReadReply.Page page = (ReadReply.Page) read(
                group,
                new Read.GetRange(
                        table.number(),
                        all.from(),
                        all.to(),
                        Read.Direction.FORWARD,
                        Integer.MAX_VALUE,
                        Integer.MAX_VALUE));
        KeyCodec codec = KeyCodec.of(table);
        List<Bytes> places = page.items().stream().map(codec::positionOf).toList();
        write(
                group,
                new Command.RecordItems(
                        table.number(),
                        ConsumerPropagationStep.captureOf(index),
                        new Bytes(new byte[0]),
                        places,
                        null,
                        Command.RecordItems.UNLIMITED));
    }

    private ReadReply read(int group, Read read) {
        return groups.read(group, read, true).toCompletableFuture().join();
    }

    private void write(int group, Command command) {
        groups.write(group, command).toCompletableFuture().join();
    }
}
