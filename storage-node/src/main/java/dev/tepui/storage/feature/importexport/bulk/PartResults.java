package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.task.TokenBucket;
import java.util.EnumMap;
import java.util.Map;

/** Counts and reports the outcomes of one attempt's records, starting from a checkpoint. Not thread-safe. */
final class PartResults implements BulkPutTarget.Observer {
    private static final String CORRUPT = "The S3 object could not be decompressed";

    private final ObjectStore bucket;
    private final TokenBucket limiter;
    private final Map<BulkReport.Kind, BulkReport> reports = new EnumMap<>(BulkReport.Kind.class);
    private long written;
    private long errors;
    private BulkUsage usage;
    private Job.Failure failure;

    /**
     * Continues from the checkpoint with which the attempt has claimed its part.
     *
     * @param bucket the output bucket
     * @param limiter is charged for the writes to indexes, which only the groups know
     */
    PartResults(Job job, int part, BulkPutRequest.Output output, ObjectStore bucket, TokenBucket limiter) {
        BulkProgress.Checkpoint start = BulkPutJob.progress(job).checkpoint(part);
        this.bucket = bucket;
        this.limiter = limiter;
        this.written = start.counts().items();
        this.errors = start.counts().errors();
        this.usage = start.usage();
        this.failure = start.failure();
        // Each attempt has its own folder, so that it never replaces the reports of another.
        long worker = (start.attempt() - 1L) * job.parts() + part;
        for (BulkReport.Kind kind : BulkReport.Kind.values()) {
            if (output.wants(kind)) {
                reports.put(kind, new BulkReport(kind, output.folder(job.id()), worker, this::upload));
            }
        }
    }

    @Override
    public void written(int records, BulkUsage more) {
        written += records;
        usage = usage.plus(more);
        limiter.take((double) more.secondaryIndexBytes() / ItemSize.WRITE_UNIT_BYTES);
    }

    @Override
    public void failed(BulkPutTarget.Write write, Reply reply) {
        Bytes item = write.put().item();
        if (reply instanceof Reply.ConditionFailed(var old)) {
            report(
                    BulkReport.Kind.CONDITION_CHECK_FAILURE,
                    new BulkReport.Line(write.source(), write.index(), "The conditional request failed", item, old));
        } else {
            invalid(write.source(), write.index(), ((Reply.Rejected) reply).message(), item);
        }
    }

    /** Records a record that cannot be stored. */
    void invalid(String source, long index, String message, Bytes itemOrNull) {
        errors++;
        report(BulkReport.Kind.ERROR, new BulkReport.Line(source, index, message, itemOrNull, null));
    }

    /** Records that the rest of an object cannot be parsed. */
    void unreadable(String source, String reason) {
        invalid(source, BulkReport.Line.WHOLE_OBJECT, reason + ". Remainder of the file will not be processed", null);
    }

    /** Records that an object cannot be decompressed, which fails the job at its end. */
    void corrupt(String source, String reason) {
        invalid(source, BulkReport.Line.WHOLE_OBJECT, CORRUPT, null);
        defer(new Job.Failure(
                "ValidationException",
                "Some of the objects failed validation checks. " + CORRUPT + ": " + source + " (" + reason + ")"));
    }

    private void report(BulkReport.Kind kind, BulkReport.Line line) {
        if (reports.containsKey(kind)) {
            reports.get(kind).add(line);
        }
    }

    /** As in DynamoDB, a job whose output is not writable still writes all items. */
    private void upload(String name, byte[] content) {
        try {
            bucket.putOnce(name, content);
        } catch (JobFailedException denied) {
            defer(new Job.Failure(denied.failure().code(), "A report is not available. " + denied.getMessage()));
        }
    }

    private void defer(Job.Failure reason) {
        failure = failure == null ? reason : failure;
    }

    /** Uploads the buffered reports. */
    void flush() {
        reports.values().forEach(BulkReport::flush);
    }

    /** The counts of the part, given the records and bytes that it has read. */
    Job.Counts counts(long records, long bytes) {
        return new Job.Counts(records, written, bytes, errors);
    }

    BulkUsage usage() {
        return usage;
    }

    /** See {@link BulkProgress.Checkpoint#failure}. */
    Job.Failure failure() {
        return failure;
    }
}
