package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/**
 * Applies a data group's commands for archiving and restore: time marks, archiving progress and gaps, and bulk loading
 * of items.
 */
public record ArchiveTransition(
        Shard shard, GroupTime time, ArchiveRecords archives, ChangeTransition changes, ExpiryTransition expiries) {
    public ArchiveTransition(Shard shard, ChangeTransition changes, ExpiryTransition expiries) {
        this(shard, new GroupTime(shard.group()), new ArchiveRecords(shard.group()), changes, expiries);
    }

    public Reply apply(Command.OfArchiving command, ApplyContext step) {
        return switch (command) {
            case Command.MarkTime(var atMillis) -> {
                time.raise(step, atMillis);
                yield new Reply.Done();
            }
            case Command.NoteArchived(var progress) -> note(progress, step);
            case Command.NoteGaps found -> {
                archives.replaceGaps(step, found);
                yield new Reply.Done();
            }
            case Command.SkipBacklog skip -> {
                if (changes.trySkip(skip, step)) {
                    archives.skip(step, skip);
                }
                yield new Reply.Done();
            }
            case Command.LoadItems load -> load(load, step);
        };
    }

    /** Skips tables that are dropped or no longer archived, so that they do not block the others. */
    private Reply note(List<ArchiveProgress> noted, ApplyContext step) {
        Overlay now = new Overlay(step.before());
        for (ArchiveProgress progress : noted) {
            Captures captures = changes.captures(now, progress.table());
            if (ArchiveRecords.isCaptured(captures, progress.archive())) {
                ApplyContext one = new ApplyContext(step.index(), step.atMillis(), now, new WriteBatch());
                changes.markArchived(progress, one);
                archives.merge(one, progress);
                now.add(one.writes());
            }
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Done();
    }

    private Reply load(Command.LoadItems load, ApplyContext step) {
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), load.table());
        if (statistics.dropped()) {
            return new Reply.NoSuchTable();
        }
        if (changes.captures(step.before(), load.table()).version() > 0) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.RESOURCE_IN_USE, "the table already accepts writes from clients");
        }
        Overlay now = new Overlay(step.before());
        long items = 0;
        long bytes = 0;
        for (Command.LoadedItem loaded : load.items()) {
            ItemKey key = new ItemKey(load.table(), loaded.hash(), loaded.key());
            if (!shard.owns(key)) {
                return new Reply.Rejected(
                        Reply.Rejected.Kind.VALIDATION, "group " + shard.group() + " does not own hash " + key.hash());
            }
            byte[] diskKey = StoreLayout.item(key.table(), key.hash(), key.key());
            ItemVersion old = ItemVersion.of(now.get(Family.ITEMS, diskKey));
            ItemVersion item = ItemVersion.of(loaded.item().array());
            if (old.isStoredAs(item)) {
                continue;
            }
            ApplyContext one = new ApplyContext(step.index(), step.atMillis(), now, new WriteBatch());
            if (load.indexes() != null) {
                index(key, load.indexes(), old, item, one);
            }
            expiries.record(one, statistics.expiresBy(), key, old, item);
            now.add(one.writes());
            now.put(Family.ITEMS, diskKey, item.bytes());
            items += item.count() - old.count();
            bytes += item.sizeBytes() - old.sizeBytes();
        }
        if (items != 0 || bytes != 0) {
            byte[] after = statistics.plus(items, bytes).encode();
            now.put(Family.STATISTICS, StoreLayout.statistics(shard.group(), load.table()), after);
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Done();
    }

    /** The item collection size limit is not enforced, because the collections had this size in the source. */
    private void index(ItemKey key, LocalIndexes indexes, ItemVersion old, ItemVersion item, ApplyContext step) {
        ItemWrite write = new ItemWrite(key, null, ItemWrite.Returns.NOTHING, indexes);
        new IndexTransition(shard, write, step.before(), old, item).save(step.writes());
    }
}
