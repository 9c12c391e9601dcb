package dev.tepui.storage.node.standalone;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.PoolMember;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Deletes all tables, backups, jobs and scalable targets with the catalogue's ordinary commands. */
record CatalogueEraser(PoolMember pool, TableSettler settler) {
    /** Four rounds are enough unless clients or background tasks add entries concurrently. */
    private static final int ROUNDS_MAX = 50;

    private static final Job.Failure ABORTED = new Job.Failure("ServerReset", "The server has been reset");

    /** Blocks until the catalogue is empty. Each round takes the next step for every entry. */
    void erase() {
        List<Reply> rejections = List.of();
        for (int round = 0; round < ROUNDS_MAX; round++) {
            List<CompletionStage<?>> steps =
                    takeSteps(pool.tables().latest().toCompletableFuture().join());
            if (steps.isEmpty()) {
                return;
            }
            rejections = steps.stream()
                    .map(step -> step.toCompletableFuture().join())
                    .filter(Reply.Rejected.class::isInstance)
                    .map(Reply.class::cast)
                    .toList();
        }
        throw new IllegalStateException(
                "the catalogue is still not empty; stop all clients and retry rejections=" + rejections);
    }

    private List<CompletionStage<?>> takeSteps(Catalogue catalogue) {
        List<CompletionStage<?>> steps = new ArrayList<>();
        long now = pool.clock().timestampMillis();
        for (Job job : catalogue.jobs().values()) {
            steps.add(write(
                    job.status() == Job.Status.RUNNING
                            ? new Command.FinishJob(job.id(), ABORTED, now)
                            : new Command.ForgetJobs(List.of(job.id()))));
        }
        catalogue.backups().keySet().forEach(id -> steps.add(write(new Command.RemoveBackup(id))));
        catalogue
                .scaling()
                .values()
                .forEach(target -> steps.add(write(new Command.ReplaceTarget(target.of(), target, null))));
        catalogue
                .kept()
                .keySet()
                .forEach(id -> steps.add(write(new Command.Purge(id, Command.PurgeCause.REQUESTED, now))));
        catalogue.allTables().stream()
                .filter(table -> !catalogue.keeps(table))
                .filter(table ->
                        !table.generation().isHidden() || table.generation().isDeleted())
                .forEach(table -> steps.add(delete(table)));
        return steps;
    }

    private CompletionStage<?> delete(Table table) {
        if (table.status() == Table.Status.DELETING) {
            return settler.drop(table);
        }
        if (table.generation().isDeleted()) {
            return write(new Command.AdvanceDeletion(table.number(), Command.DeletionAction.DISCARD, 0));
        }
        if (table.definition().options().simple().deletionProtection()) {
            return pool.tables()
                    .change(
                            table.name(),
                            TableChange.builder()
                                    .simple(SimpleSettings.NONE.withDeletionProtection(false))
                                    .build());
        }
        return pool.tables().delete(table.name(), null);
    }

    private CompletableFuture<Reply> write(Command command) {
        return pool.router().write(Replica.CATALOGUE, command).toCompletableFuture();
    }
}
