package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.ArchiveProgress;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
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
            case Command.LoadItems load -> new LoadTransition(shard, changes, expiries).load(load, step);
            case Command.LoadRun run -> new LoadTransition(shard, changes, expiries).load(run, step);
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
}
