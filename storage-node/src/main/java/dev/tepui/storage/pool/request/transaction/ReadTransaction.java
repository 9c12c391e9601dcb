package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ReadOutcome.Conflicts;
import dev.tepui.storage.pool.request.transaction.ReadOutcome.Items;
import dev.tepui.storage.pool.request.transaction.ReadOutcome.NoSuchTable;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads a consistent snapshot of items in several groups, without locks or log entries. It reads all items and, after
 * the last reply, asks every group whether its items are unchanged and unlocked. If so, they all had those values at
 * one instant between the two rounds (optimistic concurrency control, Kung and Robinson 1981; DynamoDB's own protocol,
 * Idziorek et al. 2023). A locked item is a conflict, because its transaction may already be visible in other groups.
 */
final class ReadTransaction {
    private final Groups groups;
    private final ConsistentReader reader;
    private final List<ItemKey> all;

    ReadTransaction(Groups groups, ConsistentReader reader, List<ItemKey> keys) {
        this.groups = groups;
        this.reader = reader;
        this.all = keys;
    }

    /** Starts over if a group splits in the meantime. */
    CompletionStage<ReadOutcome> attempt() {
        GroupLayout layout = groups.layout();
        GroupPartitioning<ItemKey> keys = GroupPartitioning.of(all, key -> layout.groupOf(key.hash()));
        return ask(keys, group -> new Read.GetItems(keys.of(group)))
                .thenCompose(replies -> hasMoved(replies) ? retryAfterSplit(layout) : validate(layout, keys, replies));
    }

    private static boolean hasMoved(SortedMap<Integer, ReadReply> replies) {
        return replies.values().stream().anyMatch(ReadReply.Moved.class::isInstance);
    }

    private CompletionStage<ReadOutcome> retryAfterSplit(GroupLayout layout) {
        return groups.layoutAfter(layout).thenCompose(known -> attempt());
    }

    private CompletionStage<ReadOutcome> validate(
            GroupLayout layout, GroupPartitioning<ItemKey> keys, SortedMap<Integer, ReadReply> replies) {
        if (replies.values().stream().anyMatch(ReadReply.NoSuchTable.class::isInstance)) {
            return CompletableFuture.completedFuture(new NoSuchTable());
        }
        SortedMap<Integer, ReadReply.ItemsAre> found = mapped(replies, ReadReply.ItemsAre.class::cast);
        List<Boolean> locked = keys.inOrder(mapped(found, ReadReply.ItemsAre::locked));
        if (locked.contains(true)) {
            return CompletableFuture.completedFuture(new Conflicts(locked));
        }
        Items items = new Items(keys.inOrder(mapped(found, ReadReply.ItemsAre::items)));
        if (found.size() == 1) {
            return CompletableFuture.completedFuture(items);
        }
        return ask(
                        keys,
                        group -> new Read.GetUnchanged(
                                keys.of(group), found.get(group).index()))
                .thenCompose(again -> hasMoved(again)
                        ? retryAfterSplit(layout)
                        : CompletableFuture.completedFuture(unchanged(keys, again, items)));
    }

    private static ReadOutcome unchanged(
            GroupPartitioning<ItemKey> keys, SortedMap<Integer, ReadReply> replies, Items items) {
        List<Boolean> unchanged = keys.inOrder(mapped(replies, reply -> ((ReadReply.UnchangedAre) reply).unchanged()));
        return unchanged.contains(false)
                ? new Conflicts(unchanged.stream().map(same -> !same).toList())
                : items;
    }

    /** Queries all groups concurrently and completes with all replies. */
    private CompletionStage<SortedMap<Integer, ReadReply>> ask(
            GroupPartitioning<ItemKey> keys, Function<Integer, Read> question) {
        SortedMap<Integer, CompletableFuture<ReadReply>> asked = new TreeMap<>();
        for (int group : keys.groups()) {
            asked.put(group, reader.read(group, question.apply(group)).toCompletableFuture());
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> mapped(asked, CompletableFuture::join));
    }

    private static <A, B> SortedMap<Integer, B> mapped(Map<Integer, A> values, Function<A, B> mapping) {
        SortedMap<Integer, B> mapped = new TreeMap<>();
        values.forEach((group, value) -> mapped.put(group, mapping.apply(value)));
        return mapped;
    }
}
