package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.index.ItemVersion;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import java.util.ArrayList;
import java.util.List;

/** Applies a data group's commands for global tables. See docs/decisions/global-tables.md. */
public record RegionsTransition(Shard shard, ItemTransition items, ChangeTransition changes, ItemLocks locks) {
    public Reply apply(Command.OfRegions command, ApplyContext step) {
        int table = switch (command) {
            case Command.ReplicateItems replicate -> replicate.table();
            case Command.RepeatItems repeat -> repeat.table();
            case Command.ForgetStamps forget -> forget.table();
            case Command.Resend fromScratch -> fromScratch.table();
        };
        TableStatistics statistics = TableStatistics.of(step.before(), shard.group(), table);
        if (!statistics.isOpen()) {
            return new Reply.NoSuchTable();
        }
        if (statistics.stamping() == null) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.RESOURCE_IN_USE, "the table is not replicated to another region");
        }
        VersionTimestamps stamps = new VersionTimestamps(statistics.stamping());
        return switch (command) {
            case Command.ReplicateItems replicate -> replicate(replicate, stamps, step);
            case Command.RepeatItems repeat -> {
                changes.recordForResend(step, statistics, repeat);
                yield new Reply.Done();
            }
            case Command.ForgetStamps forget -> forget(forget, stamps, step);
            case Command.Resend fromScratch -> changes.resend(fromScratch, step);
        };
    }

    private Reply replicate(Command.ReplicateItems replicate, VersionTimestamps stamps, ApplyContext step) {
        Overlay now = new Overlay(step.before());
        List<Integer> waiting = new ArrayList<>();
        int taken = 0;
        int late = 0;
        for (int i = 0; i < replicate.items().size(); i++) {
            Command.ArrivedItem arrived = replicate.items().get(i);
            RegionalItem version = arrived.version();
            ItemKey key = new ItemKey(replicate.table(), arrived.hash(), version.key());
            VersionTimestamp present = stamps.of(now, key);
            if (locks.isLocked(now, key)) {
                waiting.add(i);
            } else if (version.stamp().isLaterThan(present)) {
                ApplyContext one = new ApplyContext(
                                new Position(step.index(), taken),
                                step.atMillis(),
                                Cause.REPLICATION,
                                now,
                                new WriteBatch())
                        .from(arrived.origin());
                Bytes item = version.item();
                items.replace(key, ItemVersion.of(item == null ? null : item.array()), replicate.indexes(), one);
                stamps.save(one, key, version.stamp(), item != null);
                now.add(one.writes());
                taken++;
            } else if (version.stamp().isFromDifferentRegionThan(present)) {
                late++;
            }
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Replicated(waiting, taken, late);
    }

    private Reply forget(Command.ForgetStamps forget, VersionTimestamps stamps, ApplyContext step) {
        for (Bytes place : forget.places()) {
            ItemKey key = ItemKey.at(forget.table(), place);
            VersionTimestampCodec.Stored stored = stamps.stored(step.before(), key);
            if (stored != null && stored.deletedMillis() > 0 && stored.deletedMillis() < forget.beforeMillis()) {
                stamps.delete(step, key);
            }
        }
        return new Reply.Done();
    }
}
