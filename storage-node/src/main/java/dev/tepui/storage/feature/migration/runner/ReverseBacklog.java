package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The changes that reverse replication has not written to the source yet, from consistent reads of all groups.
 *
 * @param groups by group number
 */
record ReverseBacklog(List<GroupBacklog> groups) {
    /**
     * The backlog of one group.
     *
     * @param appliedIndex the group's last log entry
     * @param oldest the oldest pending change, or null
     * @param failure why that change cannot be delivered, or null
     */
    record GroupBacklog(long appliedIndex, Change oldest, String failure) {}

    /** Reads the backlog. Fails if any group is unavailable or does not have the capture yet. */
    static ReverseBacklog read(Groups groups, int table, String capture) throws InterruptedException {
        List<CompletionStage<GroupBacklog>> reads = IntStream.range(0, groups.count())
                .mapToObj(group -> read(groups, group, table, capture))
                .toList();
        List<GroupBacklog> all = new ArrayList<>();
        for (CompletionStage<GroupBacklog> read : reads) {
            all.add(Stages.await(read));
        }
        return new ReverseBacklog(all);
    }

    private static CompletionStage<GroupBacklog> read(Groups groups, int group, int table, String name) {
        return groups.read(group, new Read.GetCaptures(table), true).thenCompose(reply -> {
            if (!(reply instanceof ReadReply.CapturesAre(var captures, var appliedIndex))
                    || captures.find(name) == null
                    || !captures.find(name).isDelivered()) {
                throw new Groups.UnavailableException("group " + group + " does not replicate to the source yet");
            }
            Progress progress = captures.find(name).progress();
            return groups.read(group, new Read.GetChanges(table, progress.passed(), 1, 1), true)
                    .thenApply(changes -> changes instanceof ReadReply.ChangesAre page
                                    && !page.changes().isEmpty()
                            ? new GroupBacklog(appliedIndex, page.changes().getFirst(), progress.failure())
                            : new GroupBacklog(appliedIndex, null, null));
        });
    }

    /** Returns the time before which all changes have been written, for a backlog read after {@code readMillis}. */
    long caughtUpMillis(long readMillis) {
        return groups.stream()
                .filter(group -> group.oldest() != null)
                .mapToLong(group -> group.oldest().atMillis())
                .reduce(readMillis, Math::min);
    }

    /** Returns why a group cannot deliver, or null. */
    String failure() {
        return groups.stream()
                .map(GroupBacklog::failure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether all changes that existed at an earlier reading have been written. */
    boolean hasPassed(ReverseBacklog earlier) {
        return IntStream.range(0, earlier.groups.size()).allMatch(group -> {
            Change oldest = groups.get(group).oldest();
            return oldest == null
                    || oldest.position().index() > earlier.groups.get(group).appliedIndex();
        });
    }
}
