package dev.tepui.storage.feature.undo;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes what jobs leave behind, however they have ended. Each group's leader ends the marking of writes, and the
 * catalogue's leader deletes the reports of the jobs that the catalogue has forgotten.
 */
final class ChangeJobCleanup extends PeriodicWorker.Polling {
    private static final long PERIOD_MILLIS = 5_000;

    private record Ended(String job, int group) {}

    private final PoolMember pool;
    private final ChangeReports reports;
    private final Executor lane;
    private final Set<Ended> ended = ConcurrentHashMap.newKeySet();

    /** The jobs that may have reports. Null until this member has deleted the others as the catalogue's leader. */
    private volatile Set<String> reported;

    ChangeJobCleanup(PoolMember pool, ChangeReports reports, Executor lane, Scheduler scheduler) {
        super("undo-cleanup", PERIOD_MILLIS, scheduler);
        this.pool = pool;
        this.reports = reports;
        this.lane = lane;
    }

    @Override
    protected void poll() {
        Catalogue catalogue = pool.tables().current();
        ended.removeIf(one -> !catalogue.jobs().containsKey(one.job()));
        ChangeJob.in(catalogue)
                .filter(job -> ChangeJob.isUndo(job) && job.status() != Job.Status.RUNNING)
                .forEach(job -> end(job, catalogue));
        Set<String> known = ChangeJob.in(catalogue).map(Job::id).collect(Collectors.toSet());
        Set<String> before = reported;
        if (!pool.leads(Replica.CATALOGUE)) {
            reported = null;
        } else if (before != null && known.containsAll(before)) {
            reported = known;
        } else {
            task.fork(
                    "step=reports",
                    () -> CompletableFuture.runAsync(
                            () -> {
                                reports.retain(() -> pool.tables()
                                        .latest()
                                        .toCompletableFuture()
                                        .join()
                                        .jobs()
                                        .keySet());
                                reported = known;
                            },
                            lane));
        }
    }

    private void end(Job job, Catalogue catalogue) {
        ChangeJob work = (ChangeJob) job.work();
        IntStream.range(0, pool.groups().count())
                .filter(pool::leads)
                .mapToObj(group -> new Ended(job.id(), group))
                .filter(one -> !ended.contains(one))
                .forEach(one -> task.fork("job=" + job.id() + " group=" + one.group(), () -> {
                    Table table = catalogue.withId(work.archive().table());
                    CompletionStage<?> done = table == null
                            ? CompletableFuture.completedFuture(null)
                            : pool.groups().write(one.group(), new Command.EndUndo(table.number(), work.number()));
                    return done.thenRun(() -> ended.add(one));
                }));
    }
}
