package dev.tepui.storage.feature.undo;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.job.JobWork.Lane;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.backup.file.ArchiveCursor;
import dev.tepui.storage.feature.backup.file.ArchiveReader;
import dev.tepui.storage.feature.backup.file.ArchivedItem;
import dev.tepui.storage.feature.backup.file.PacedStore;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.api.BulkPutAuthorizer;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.ArchiveGap;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs the parts of a {@link ChangeJob}, and stores a {@link ChangeReport} for each. See
 * docs/decisions/backup-and-restore.md.
 */
record ChangeJobWork(
        Groups groups,
        BackgroundRunner runner,
        Supplier<Catalogue> catalogue,
        PoolTime poolTime,
        ChangeReports reports,
        ScratchSpace.Factory scratch,
        BulkPutAuthorizer authorizer,
        long collectionMaxBytes)
        implements JobWork {
    static final String OMITTED = "OmittedVersions";

    private static final long POLL_MILLIS = 100;

    /** After this time, the attempt fails, so that the job reports why it waits. */
    private static final long ARCHIVED_WITHIN_MILLIS = 20_000;

    private static final int VERSIONS_MAX = 100;
    private static final int VERSIONS_MAX_BYTES = 1 << 20;

    @Override
    public Lane lane(boolean isFinalStep) {
        return Lane.CHANGES;
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        ChangeJob work = (ChangeJob) job.work();
        ChangeRequest request = ChangeRequest.of(work, authorizer.model());
        ChangeReport report = switch (work.kind()) {
            case SUMMARY -> summary(work, part);
            case VERSIONS -> versions(work, part, KeyCodec.of(tableOf(work)).encode(request.key()));
            case DRY_RUN, UNDO -> new UndoAttempt(this, job, part, request).run();
        };
        reports.put(job.id(), part, report);
        return Job.Counts.NONE;
    }

    private ChangeReport summary(ChangeJob work, int part) throws InterruptedException {
        Archive archive = awaitArchived(work, work.toMillis());
        Map<String, long[]> counts = new Histogram(work.fromMillis(), work.toMillis())
                .count(visitor -> reader(KeyCodec.hashes(0, StoreLayout.HASH_MAX))
                        .visitBackwards(archive, part, work.fromMillis(), work.toMillis(), visitor));
        return new ChangeReport(counts, List.of());
    }

    /** The samples are the newest versions, oldest first, and the only count is that of the omitted ones. */
    private ChangeReport versions(ChangeJob work, int part, KeyCodec.Key key) throws InterruptedException {
        long[] omitted = {0};
        List<ChangeReport.Sample> versions = new ArrayList<>();
        if (work.archive().layout().groupOf(key.hash()) == part) {
            Archive archive = awaitArchived(work, work.toMillis());
            ArchiveReader reader = reader(new KeyCodec.Range(key.position(), KeyCodec.after(key.position())));
            AtomicLong bytes = new AtomicLong();
            reader.visitBackwards(archive, part, work.fromMillis(), work.toMillis(), change -> {
                if (versions.size() < VERSIONS_MAX && bytes.getAndAdd(change.imageBytes()) < VERSIONS_MAX_BYTES) {
                    versions.add(new ChangeReport.Sample(key.position(), change.afterMillis(), null, change.newItem()));
                } else {
                    omitted[0]++;
                }
            });
            if (omitted[0] == 0) {
                try (ArchiveCursor<ArchivedItem> items = reader.items(archive, part, work.fromMillis())) {
                    ArchivedItem first = items.next();
                    versions.add(new ChangeReport.Sample(
                            key.position(), work.fromMillis(), null, first == null ? null : first.item()));
                }
            }
        }
        return new ChangeReport(Map.of(OMITTED, omitted), versions.reversed());
    }

    /** Returns a reader that pays for each object from the background budget. */
    ArchiveReader reader(KeyCodec.Range range) {
        return new ArchiveReader(new PacedStore(reports.store(), runner.budget().pacer(Work.EXPORT)), scratch, range);
    }

    /** Returns the job's table, or fails the job. */
    Table tableOf(ChangeJob work) {
        Table table = work.tableIn(catalogue.get());
        if (table == null) {
            throw tableIsGone();
        }
        return table;
    }

    static JobFailedException tableIsGone() {
        return new JobFailedException(
                "TableNotFound",
                "The table was deleted or restored in place, or its point-in-time recovery was disabled",
                null);
    }

    /** Returns the archive once it has every change from the start of the period up to a recovery point. */
    Archive awaitArchived(ChangeJob work, long millis) throws InterruptedException {
        long deadline = runner.nowMillis() + ARCHIVED_WITHIN_MILLIS;
        while (runner.nowMillis() < deadline) {
            RestorableTimes times =
                    Stages.await(RestorableTimes.latest(groups, tableOf(work), poolTime.timestampMillis()));
            ArchiveGap gap = times.gapBetween(work.fromMillis(), millis);
            if (gap != null) {
                throw new JobFailedException("PointInTimeRecoveryUnavailable", times.describe(gap), null);
            }
            if (times.lastMillis() >= millis) {
                return work.archive().endingAt(times.ends());
            }
            runner.pause(POLL_MILLIS);
        }
        throw new OperationalException(
                "the table's latest changes have not been archived yet; check the pool's object store");
    }
}
