package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Broadcasts a command to all data groups of one layout. If a group splits in the meantime, the catalogue rejects the
 * report that all groups have applied it.
 */
public record AllGroups(Groups groups, GroupLayout layout) {
    /** Uses the current layout. */
    public AllGroups(Groups groups) {
        this(groups, groups.layout());
    }

    /** Completes when every group has applied the command or has replied that the table no longer exists. */
    public CompletionStage<Void> apply(Command command) {
        List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (int group = 0; group < layout.count(); group++) {
            replies.add(groups.write(group, command).toCompletableFuture());
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenAccept(all -> replies.forEach(reply -> check(command, reply.join())));
    }

    /** Completes when each of them has a leader with quorum; fails otherwise. */
    public CompletionStage<Void> probe() {
        return Stages.all(
                IntStream.range(0, layout.count()).mapToObj(group -> groups.read(group, new Read.GetTime(0), true)));
    }

    /** Completes with the latest of their group times, read consistently. */
    CompletionStage<Long> latestTime() {
        return read(new Read.GetTime(0), ReadReply.TimeIs.class)
                .thenApply(times ->
                        times.stream().mapToLong(ReadReply.TimeIs::millis).reduce(0, Math::max));
    }

    /** Reads each group's part of a migrating table consistently. Groups that have dropped the table are omitted. */
    public CompletionStage<List<ReadReply.MigrationStateIs>> migrationStates(Table table, String captureOrNull) {
        return read(new Read.GetMigrationState(table.number(), captureOrNull), ReadReply.MigrationStateIs.class);
    }

    /** Reads the size of a table consistently. */
    public CompletionStage<ReadReply.StatisticsAre> statistics(Table table) {
        return read(new Read.GetStatistics(table.number()), ReadReply.StatisticsAre.class)
                .thenApply(parts -> parts.stream().reduce(ReadReply.StatisticsAre.NONE, ReadReply.StatisticsAre::plus));
    }

    private <R extends ReadReply> CompletionStage<List<R>> read(Read read, Class<R> type) {
        List<CompletableFuture<ReadReply>> replies = IntStream.range(0, layout.count())
                .mapToObj(group -> groups.read(group, read, true).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
                .thenApply(all -> replies.stream()
                        .map(CompletableFuture::join)
                        .filter(reply -> !(reply instanceof ReadReply.NoSuchTable))
                        .map(type::cast)
                        .toList());
    }

    private static void check(Command command, Reply reply) {
        if (!(reply instanceof Reply.Done) && !(reply instanceof Reply.NoSuchTable)) {
            throw new IllegalStateException("a group returned an unexpected reply to "
                    + command.getClass().getSimpleName() + ": " + reply);
        }
    }

    /**
     * Reports the groups' common result to the catalogue. Completes with false if the set of groups has changed or may
     * have.
     */
    public CompletionStage<Boolean> report(CatalogueCommand command) {
        return groups.write(Replica.CATALOGUE, Command.ofAll(layout, command))
                .thenApply(reply -> !(reply instanceof Reply.Rejected(var kind, var message))
                        || kind != Reply.Rejected.Kind.RESOURCE_IN_USE);
    }
}
