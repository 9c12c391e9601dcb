package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.load.ScratchFiles;
import dev.tepui.storage.background.load.TableLoader;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.importexport.format.ImportRequest;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the files in a bucket into a new table. The first part creates the table once it has verified that the prefix
 * has input, and the other parts wait for that. Files are assigned to parts by name, so files that are added or deleted
 * during the import do not affect the others.
 */
final class ImportJob implements JobWork {
    /** The prefix of error reports. Objects under it are never imported. */
    static final String REPORTS = "tepui-import-errors/";

    private static final Pattern COMPRESSED = Pattern.compile("(?is).*\\.(gz|gzip|zst|zstd)");

    private static final Logger LOG = LoggerFactory.getLogger(ImportJob.class);

    private final Groups groups;
    private final BackgroundRunner runner;
    private final Tables tables;
    private final ObjectStores stores;
    private final ImportTableCreator newTable;
    private final ApiModel model;
    private final ScratchFiles scratch;

    /** @param model the API model, loaded with all operations of this version; it may not be available immediately */
    ImportJob(
            Groups groups,
            BackgroundRunner runner,
            Tables tables,
            ObjectStores stores,
            ImportTableCreator newTable,
            ApiModel model,
            ScratchFiles scratch) {
        this.scratch = scratch;
        this.groups = groups;
        this.runner = runner;
        this.tables = tables;
        this.stores = stores;
        this.newTable = newTable;
        this.model = model;
    }

    @Override
    public boolean isReady(Job job, int part) {
        return part == 0 || job.work().table() != 0;
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        Job.Import files = (Job.Import) job.work();
        ImportRequest wanted = parseRequest(job);
        ObjectStore bucket = new UserBucket(wanted.bucket(), stores);
        List<ObjectStore.Entry> input = input(job, part, bucket, wanted);
        int number = files.table() == 0
                ? newTable.create(
                        job,
                        wanted.table()
                                .withName(job.account().qualify(wanted.table().name())))
                : files.table();
        Table table = tables.current().tables().values().stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new JobFailedException("TableNotFound", "The table has been deleted", null));

        ImportErrors errors = new ImportErrors(wanted.bucket(), newTable.importArn(job, table.name()));
        try (TableLoader loader = job.parts() == 1 && tables.current().supports(PoolFeature.SORTED_LOADS)
                ? TableLoader.ofAll(groups, runner, table, scratch)
                : TableLoader.ofSome(groups, runner, table)) {
            FileImport items = new FileImport(
                    wanted, table, loader, errors, runner.budget().pacer(Work.LOAD));
            items.read(bucket, input);
            loader.finish();
            report(bucket, job, part, errors);
            return items.counts();
        }
    }

    private ImportRequest parseRequest(Job job) {
        byte[] request = ((Job.Import) job.work()).request().getBytes(StandardCharsets.UTF_8);
        return ImportRequest.of(RequestReader.read(model.input("ImportTable"), request), model);
    }

    /** The folder of error reports, inside the location that the pool or the tenant is confined to. */
    private String reports(Job job, ImportRequest wanted) {
        String prefix = wanted.prefix();
        String folder = job.account().isTenant()
                ? prefix.substring(0, prefix.lastIndexOf('/') + 1)
                : stores.allowedPrefix(wanted.bucket(), prefix);
        return folder + REPORTS;
    }

    private List<ObjectStore.Entry> input(Job job, int part, ObjectStore bucket, ImportRequest wanted) {
        String reports = reports(job, wanted);
        List<ObjectStore.Entry> input = new ArrayList<>();
        AtomicBoolean hasInput = new AtomicBoolean();
        bucket.list(wanted.prefix(), entry -> {
            if (!isMarker(entry) && !entry.name().startsWith(reports)) {
                hasInput.set(true);
                if (Math.floorMod(entry.name().hashCode(), job.parts()) == part) {
                    input.add(entry);
                }
            }
            return true;
        });
        if (!hasInput.get()) {
            throw new JobFailedException(
                    "S3NoSuchKey",
                    "The bucket " + wanted.bucket() + " has no object with content under the prefix '" + wanted.prefix()
                            + "'. Correct S3KeyPrefix, or upload the files first",
                    null);
        }
        return input;
    }

    /** Tools leave empty markers such as {@code _SUCCESS}. An empty compressed file is truncated instead. */
    private static boolean isMarker(ObjectStore.Entry entry) {
        return entry.bytes() == 0 && !COMPRESSED.matcher(entry.name()).matches();
    }

    /** A read-only bucket must not fail the import, so the place of the first error is logged instead. */
    private void report(ObjectStore bucket, Job job, int part, ImportErrors errors) {
        if (errors.isEmpty()) {
            return;
        }
        try {
            bucket.putOnce(reports(job, parseRequest(job)) + job.id() + "/" + part + ".json", errors.report());
        } catch (JobFailedException denied) {
            LOG.warn(
                    "cannot write the import error report to the bucket job={} part={} first={}",
                    job.id(),
                    part,
                    errors.describeFirst(),
                    denied);
        }
    }

    @Override
    public Job.Failure finish(Job job) {
        return job.counts().errors() == 0
                ? null
                : new Job.Failure(
                        "ItemValidationError",
                        "Some of the items failed validation checks and were not imported. Please check the objects "
                                + reports(job, parseRequest(job)) + job.id()
                                + "/ in the bucket for more details, or the log of the storage "
                                + "nodes when the bucket cannot be written." + firstError(job));
    }

    /** Other members have run the parts, so the error comes from their reports. Empty if none is readable. */
    private String firstError(Job job) {
        ImportRequest wanted = parseRequest(job);
        ObjectStore bucket = new UserBucket(wanted.bucket(), stores);
        try {
            List<String> reports = new ArrayList<>();
            bucket.list(reports(job, wanted) + job.id() + "/", entry -> reports.add(entry.name()));
            if (reports.isEmpty()) {
                return "";
            }
            try (InputStream report = bucket.get(reports.getFirst())) {
                return " The first error is in " + ImportErrors.describeFirst(report);
            }
        } catch (IOException | RuntimeException e) {
            // A parser's message can quote the report.
            LOG.warn("cannot read the import error report job={} reason={}", job.id(), FailureReason.of(e));
            return "";
        }
    }
}
