package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobCommands;
import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.job.JobWork.Lane;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the records in files of a bucket into an existing table. The first part lists the input, and the objects are
 * then dealt out to the parts in turn. The final step writes the manifest, also for a job that was stopped. See
 * docs/decisions/backup-and-restore.md.
 */
public final class BulkPutJob implements JobWork {
    /**
     * The job's dependencies.
     *
     * @param buckets opens a user's bucket, which throws {@link JobFailedException} for what only the user can fix
     * @param journals opens the working files of the job with an ID
     * @param model the API model, loaded with all operations of this version; it may not be available immediately
     * @param collectionMaxBytes the maximum size of an item collection
     */
    public record Parts(
            Groups groups,
            BackgroundRunner runner,
            Supplier<Catalogue> catalogue,
            Function<String, ObjectStore> buckets,
            Function<String, BulkJournal> journals,
            BulkPutAccess access,
            ApiModel model,
            long collectionMaxBytes) {

        BulkPutRequest request(Job job) {
            return BulkPutRequest.of(BulkPutRequest.storedIn((BulkPut) job.work(), model));
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(BulkPutJob.class);

    private final Parts parts;

    public BulkPutJob(Parts parts) {
        this.parts = parts;
    }

    static BulkProgress progress(Job job) {
        return ((BulkPut) job.work()).progress();
    }

    @Override
    public boolean isReady(Job job, int part) {
        return part == 0 || progress(job).input() != null || job.stopReason() != null;
    }

    @Override
    public Lane lane(boolean isFinalStep) {
        return isFinalStep ? Lane.GENERAL : Lane.BULK_PUTS;
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        JobCommands commands = new JobCommands(parts.groups(), parts.runner());
        if (progress(job).input() == null && job.stopReason() == null) {
            BulkPutRequest.Input input = parts.request(job).input();
            List<ObjectStore.Entry> objects = new InputObjects(input, parts.buckets()).list();
            BulkProgress.Input listed = parts.journals()
                    .apply(job.id())
                    .putInput(objects, parts.runner().machine().uuid());
            commands.submit(new Command.RecordBulkInput(job.id(), listed));
        }
        Job claimed = commands.submit(new Command.ClaimBulkPart(job.id(), part));
        return claimed.stopReason() == null
                ? new PartAttempt(parts, commands, claimed, part).run()
                : progress(claimed).checkpoint(part).counts();
    }

    @Override
    public Job.Failure finish(Job job) {
        BulkProgress progress = progress(job);
        if (progress.input() == null) {
            return job.stopReason();
        }
        BulkPutRequest request = parts.request(job);
        BulkJournal journal = parts.journals().apply(job.id());
        List<ObjectStore.Entry> objects = journal.input(progress.input());
        Job.Failure failure = job.stopReason() == null ? deferredFailure(progress, request, objects) : job.stopReason();
        try {
            parts.buckets()
                    .apply(request.output().bucket())
                    .putOnce(BulkManifest.name(request.output(), job.id()), manifest(job, request, objects, journal));
        } catch (JobFailedException denied) {
            String code = job.stopReason() == null ? denied.failure().code() : failure.code();
            String cause = failure == null ? "" : " The job had already failed: " + failure.message();
            return new Job.Failure(code, "Manifest is not available. " + denied.getMessage() + cause);
        } finally {
            deleteObsoleteFiles(journal);
        }
        return failure;
    }

    /** Returns why a job that has processed all objects fails nevertheless, or null. */
    private Job.Failure deferredFailure(
            BulkProgress progress, BulkPutRequest request, List<ObjectStore.Entry> objects) {
        try {
            new InputObjects(request.input(), parts.buckets()).checkUnchanged(objects);
        } catch (JobFailedException changed) {
            return changed.failure();
        }
        return progress.checkpoints().values().stream()
                .map(BulkProgress.Checkpoint::failure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static byte[] manifest(
            Job job, BulkPutRequest request, List<ObjectStore.Entry> objects, BulkJournal journal) {
        Map<Integer, BulkManifest.Outcome> finished = journal.outcomes();
        BulkManifest manifest = new BulkManifest(request.input());
        for (int object = 0; object < objects.size(); object++) {
            BulkProgress.Checkpoint checkpoint = progress(job).checkpoint(object % job.parts());
            int ordinal = object / job.parts();
            BulkManifest.Outcome outcome = BulkManifest.Outcome.UNKNOWN;
            if (ordinal < checkpoint.objects()) {
                outcome = finished.getOrDefault(object, outcome);
            } else if (checkpoint.isExact()) {
                outcome = BulkManifest.Outcome.incomplete(ordinal == checkpoint.objects() ? checkpoint.records() : 0);
            }
            manifest.add(objects.get(object), outcome);
        }
        return manifest.toBytes();
    }

    /** This job's own files stay until a later job ends, because the final step may be retried. */
    private void deleteObsoleteFiles(BulkJournal journal) {
        Map<String, Job> jobs = parts.catalogue().get().jobs();
        try {
            // A job that this member does not know has either expired or only just begun.
            journal.deleteJobs(id -> jobs.containsKey(id)
                    ? jobs.get(id).status() != Job.Status.RUNNING
                    : id.compareTo(journal.job()) < 0);
        } catch (ObjectStoreException failure) {
            LOG.warn("cannot delete the working files of earlier bulk puts reason={}", failure.getMessage());
        }
    }
}
