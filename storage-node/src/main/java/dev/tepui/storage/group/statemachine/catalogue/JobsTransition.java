package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.table.Table;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Applies the catalogue commands for jobs. */
public record JobsTransition(CatalogueRecords records, CatalogueTransition tables) {
    Reply begin(Command.BeginJob begin, ApplyContext step) {
        Job known = records.job(step.before(), begin.job().id());
        Command.DeclareTable declare = begin.table();
        if (declare == null) {
            return known == null ? begin(begin.job(), step) : new Reply.JobIs(known);
        }
        if (records.table(step.before(), declare.definition().name()) != null) {
            // An existing table already has its items. The usual rules decide whether it may be declared again.
            return tables.declare(declare, step.before(), step.writes());
        }
        if (known != null
                && (known.status() != Job.Status.RUNNING || known.work().table() != 0)) {
            return new Reply.Rejected(
                    Kind.VALIDATION, "The job has already ended or has another target table: " + known.id());
        }
        Reply rejection = known == null ? rejection(begin.job(), step) : null;
        if (rejection == null) {
            rejection = tables.rejectionOfCreation(declare, step.before());
        }
        if (rejection != null) {
            return rejection;
        }
        Job job = known == null ? begin.job() : known;
        // This also increments the catalogue version.
        Table table = tables.create(declare, job, step.before(), step.writes());
        save(job.withTargetTable(table.number()), step);
        return new Reply.TableIs(table);
    }

    private Reply begin(Job job, ApplyContext step) {
        Reply rejection = rejection(job, step);
        if (rejection != null) {
            return rejection;
        }
        save(job, step);
        count(step);
        return new Reply.JobIs(job);
    }

    /** Begins a job that fills a staged generation. Returns why it cannot begin, or null. The caller counts. */
    Reply tryFill(Job job, Table staged, ApplyContext step) {
        Reply rejection = rejection(job, step);
        if (rejection == null) {
            save(job.withTargetTable(staged.number()), step);
        }
        return rejection;
    }

    /** Returns why the job cannot start, or null if it can. */
    private Reply rejection(Job job, ApplyContext step) {
        String id = backupReadBy(job);
        if (id == null) {
            Archive archive = continuousArchive(job.work());
            return archive == null ? null : new PlacementTransition(records.group()).outdated(archive, step.before());
        }
        Backup backup = records.backup(step.before(), id);
        if (backup == null) {
            return BackupsTransition.notFound(id);
        }
        if (backup.status() == Backup.Status.FAILED) {
            return new Reply.Rejected(Kind.BACKUP_NOT_FOUND, backup.describeFailure());
        }
        boolean free =
                backup.status() != Backup.Status.CREATING && records.note(step.before(), Entries.READERS, id) == null;
        return free ? null : BackupsTransition.inUse(id);
    }

    private void save(Job job, ApplyContext step) {
        records.save(step.writes(), job);
        String backup = backupReadBy(job);
        if (backup != null) {
            records.note(step.writes(), Entries.READERS, backup, job.id());
        }
    }

    /**
     * Returns the archive that is still being written while the job reads it, or null if the job reads no archive or
     * that of a backup.
     */
    private static Archive continuousArchive(Job.Work work) {
        return switch (work) {
            case Job.Restore restore -> restore.backup() == null && restore.remote() == null ? restore.archive() : null;
            case ChangeJob changes -> changes.archive();
            case Job.Export export -> export.archive();
            case Job.Import none -> null;
            case BulkPut none -> null;
        };
    }

    private static String backupReadBy(Job job) {
        return job.work() instanceof Job.Restore restore && restore.remote() == null ? restore.backup() : null;
    }

    /** Applies a command for a bulk put. {@code stored} is the whole catalogue before a command that starts one. */
    Reply apply(Command.OfBulkPut command, Supplier<Catalogue> stored, ApplyContext step) {
        return switch (command) {
            case Command.BeginBulkPut(var job) -> beginBulkPut(job, stored.get(), step);
            case Command.RecordBulkInput(var id, var input) ->
                change(id, job -> job.withProgress(progress -> progress.listed(input)), step);
            case Command.ClaimBulkPart(var id, var part) ->
                change(id, job -> job.withProgress(progress -> progress.claimed(part)), step);
            case Command.CheckpointBulkPart(var id, var part, var checkpoint) ->
                change(id, job -> job.checkpointed(part, checkpoint), step);
            case Command.StopBulkPut(var id, var reason) ->
                change(id, job -> job.withProgress(progress -> progress.stopped(reason)), step);
        };
    }

    private Reply beginBulkPut(Job job, Catalogue now, ApplyContext step) {
        if (!(job.work() instanceof BulkPut put)) {
            return new Reply.Rejected(Kind.VALIDATION, "The job is not a bulk put: " + job.id());
        }
        Job earlier = BulkPut.withToken(now, put.token(), job.beganAtMillis());
        if (earlier != null) {
            return new Reply.JobIs(earlier);
        }
        Reply rejection = BulkPutAdmission.rejection(put, now);
        return rejection == null ? begin(job, step) : rejection;
    }

    /** {@code stored} is the whole catalogue before the command. */
    Reply apply(Command.OfChangeJob command, Supplier<Catalogue> stored, ApplyContext step) {
        return switch (command) {
            case Command.BeginChangeJob(var job) -> beginChangeJob(job, stored.get(), step);
            case Command.ReportChangeJob(var id, var part, var progress) ->
                change(
                        id,
                        job -> job.status() == Job.Status.RUNNING && job.work() instanceof ChangeJob work
                                ? job.withWork(work.with(part, progress))
                                : job,
                        step);
        };
    }

    private Reply beginChangeJob(Job job, Catalogue now, ApplyContext step) {
        if (!(job.work() instanceof ChangeJob work)) {
            return new Reply.Rejected(Kind.VALIDATION, "The job reads no changes: " + job.id());
        }
        Job known = records.job(step.before(), job.id());
        if (known != null) {
            return new Reply.JobIs(known);
        }
        Reply rejection = ChangeJobAdmission.rejection(job, work, now);
        if (rejection != null) {
            return rejection;
        }
        ChangeJobAdmission.displacedBy(job, now).forEach(id -> records.delete(step.writes(), Entries.JOBS, id));
        return begin(job.withWork(work.withNumber(step.index())), step);
    }

    Reply finishPart(Command.FinishPart finish, ApplyContext step) {
        return change(finish.job(), job -> job.finished(finish.part(), finish.counts()), step);
    }

    Reply holdUp(Command.HoldUpJob hold, ApplyContext step) {
        return change(hold.job(), job -> job.withStallReason(hold.failure()), step);
    }

    Reply noteCrash(Command.NoteCrash crash, ApplyContext step) {
        return change(crash.job(), job -> job.crashed(crash.attempt()), step);
    }

    private Reply change(String id, UnaryOperator<Job> change, ApplyContext step) {
        Job job = records.job(step.before(), id);
        if (job == null) {
            return notFound(id);
        }
        Job changed = change.apply(job);
        if (!changed.equals(job)) {
            records.save(step.writes(), changed);
            count(step);
        }
        return new Reply.JobIs(changed);
    }

    Reply finish(Command.FinishJob finish, ApplyContext step) {
        Job job = records.job(step.before(), finish.job());
        if (job == null) {
            return notFound(finish.job());
        }
        if (job.status() != Job.Status.RUNNING) {
            return new Reply.JobIs(job);
        }
        if (finish.failure() == null && !job.isDone()) {
            return new Reply.Rejected(Kind.VALIDATION, "The job has unfinished parts: " + finish.job());
        }
        Job ended = job.ended(finish.failure(), finish.nowMillis());
        records.save(step.writes(), ended);
        String backup = backupReadBy(job);
        if (backup != null) {
            records.delete(step.writes(), Entries.READERS, backup);
        }
        Table table = records.table(step.before(), job.work().table());
        if (table != null && table.status() == Table.Status.LOADING) {
            // Rejected items are no reason to discard the items that were loaded.
            records.save(
                    step.writes(), job.isDone() ? table.withLoadFinished() : table.withStatus(Table.Status.DELETING));
        }
        count(step);
        return new Reply.JobIs(ended);
    }

    Reply forget(Command.ForgetJobs forget, ApplyContext step) {
        for (String id : forget.jobs()) {
            Job job = records.job(step.before(), id);
            if (job != null && job.status() != Job.Status.RUNNING) {
                records.delete(step.writes(), Entries.JOBS, id);
            }
        }
        count(step);
        return new Reply.Done();
    }

    private void count(ApplyContext step) {
        records.save(step.writes(), records.counters(step.before()).next());
    }

    private static Reply notFound(String job) {
        return new Reply.Rejected(Kind.NOT_FOUND, "Job not found: " + job);
    }
}
