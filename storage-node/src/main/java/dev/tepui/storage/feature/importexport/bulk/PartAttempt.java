package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobCommands;
import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.runner.ItemLoader;
import dev.tepui.storage.background.runner.LoadWindow;
import dev.tepui.storage.feature.importexport.format.BulkRecord;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.task.TokenBucket;
import dev.tepui.storage.wire.error.ApiError;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One attempt at a part of a bulk put. It resumes from the part's checkpoint, and takes a new one every second:
 *
 * <ol>
 *   <li>It waits until all records that it has read have an outcome.
 *   <li>It uploads their reports, and the outcomes of the objects that it has finished.
 *   <li>It records its position in the catalogue, together with how many records it may write before the next
 *       checkpoint. The catalogue ignores this if another attempt has claimed the part, and this one then ends.
 * </ol>
 *
 * Not thread-safe.
 */
final class PartAttempt {
    /** Unused units accumulate for this long, which makes up for the pause of a checkpoint. */
    private static final long BURST_MILLIS = 250;

    private static final long CHECKPOINT_MILLIS = 1_000;

    /** The most records between two checkpoints, and so the most that a retry sends again. */
    private static final long CHECKPOINT_MAX_RECORDS = 100_000;

    /** How often the attempt polls this member's catalogue for a cancellation or a change of the table. */
    private static final long POLL_MILLIS = 100;

    private final BulkPutJob.Parts parts;
    private final JobCommands commands;
    private final int part;
    private final BulkProgress.Checkpoint start;
    private final BulkPutRequest request;
    private final BulkJournal journal;
    private final InputObjects input;
    private final TargetTable target;
    private final TokenBucket limiter;
    private final PartResults results;
    private final BulkPutTarget writes;
    private final ItemLoader<BulkPutTarget.Write> loader;

    /** The objects that have been finished since the last checkpoint, by their number in the listing. */
    private final SortedMap<Integer, BulkManifest.Outcome> finished = new TreeMap<>();

    /** The job as of the last checkpoint. */
    private Job job;

    private int objects;
    private long recordsOfObject;
    private long records;
    private long bytes;
    private long checkpointAtMillis;
    private long checkpointAtRecords;
    private long pollAtMillis;
    private int activeParts = 1;

    /** {@code claimed} is the job just after this attempt has claimed the part. */
    PartAttempt(BulkPutJob.Parts parts, JobCommands commands, Job claimed, int part) {
        this.parts = parts;
        this.commands = commands;
        this.job = claimed;
        this.part = part;
        start = BulkPutJob.progress(claimed).checkpoint(part);
        request = parts.request(claimed);
        journal = parts.journals().apply(claimed.id());
        input = new InputObjects(request.input(), parts.buckets());
        BulkPutRequest.Output output = request.output();
        target =
                new TargetTable(parts, (BulkPut) claimed.work(), output.wants(BulkReport.Kind.CONDITION_CHECK_FAILURE));
        limiter = TokenBucket.empty(BURST_MILLIS, now());
        results = new PartResults(claimed, part, output, parts.buckets().apply(output.bucket()), limiter);
        writes = new BulkPutTarget(parts.groups(), target::table, this::origin, results);
        loader = new ItemLoader<>(parts.runner(), Work.BULK_PUT, new LoadWindow(), writes);
        objects = start.objects();
        recordsOfObject = start.records();
        records = start.counts().read();
        bytes = start.counts().bytes();
        pollAtMillis = now();
        checkpointAtMillis = pollAtMillis;
    }

    /** Processes the rest of the part, or stops the job. Returns the totals of the part. */
    Job.Counts run() throws InterruptedException {
        try {
            readObjects();
        } catch (JobFailedException failure) {
            job = commands.submit(new Command.StopBulkPut(job.id(), failure.failure()));
        }
        if (!tryCheckpoint(0)) {
            job = commands.submit(
                    new Command.StopBulkPut(job.id(), target.notFound().failure()));
        }
        return BulkPutJob.progress(job).checkpoint(part).counts();
    }

    private void readObjects() throws InterruptedException {
        List<ObjectStore.Entry> own = ownObjects();
        if (recordsOfObject > 0) {
            // The position is meaningless in other content.
            input.checkUnchanged(List.of(own.get(objects)));
        }
        long finishedBytes =
                own.stream().limit(objects).mapToLong(ObjectStore.Entry::bytes).sum();
        for (ObjectStore.Entry object : own.subList(objects, own.size())) {
            awaitTurn();
            BulkManifest.Outcome outcome =
                    object.bytes() == 0 ? BulkManifest.Outcome.complete(0) : read(object, finishedBytes);
            finished.put(part + objects * job.parts(), outcome);
            objects++;
            recordsOfObject = 0;
            finishedBytes += object.bytes();
            bytes = Math.max(bytes, finishedBytes);
        }
    }

    private List<ObjectStore.Entry> ownObjects() {
        List<ObjectStore.Entry> all = journal.input(BulkPutJob.progress(job).input());
        return IntStream.iterate(part, object -> object < all.size(), object -> object + job.parts())
                .mapToObj(all::get)
                .toList();
    }

    private BulkManifest.Outcome read(ObjectStore.Entry object, long bytesBefore) throws InterruptedException {
        String source = request.input().arnOf(object.name());
        ObjectRecords content = new ObjectRecords(request.input(), parts.model(), input.open(object));
        try (content) {
            for (long index = 0; ; index++) {
                awaitTurn();
                BulkRecord record = content.next();
                if (record == null) {
                    return BulkManifest.Outcome.complete(recordsOfObject);
                }
                // The records before the checkpoint are skipped.
                if (index == recordsOfObject) {
                    write(record, source);
                    records++;
                    recordsOfObject++;
                    bytes = Math.max(bytes, bytesBefore + Math.min(content.storedBytes(), object.bytes()));
                }
            }
        } catch (IOException unreadable) {
            records++;
            if (content.failedToDecompress()) {
                results.corrupt(source, unreadable.getMessage());
            } else {
                results.unreadable(source, unreadable.getMessage());
            }
            return BulkManifest.Outcome.incomplete(recordsOfObject);
        }
    }

    private void write(BulkRecord record, String source) throws InterruptedException {
        Command.PutItem put;
        try {
            put = target.compile(record);
        } catch (ApiError invalid) {
            results.invalid(source, recordsOfObject, invalid.getMessage(), PutCompiler.itemOf(record));
            return;
        }
        target.authorize(put);
        limiter.take(Math.ceilDiv(ItemCodec.sizeBytes(put.item().array()), ItemSize.WRITE_UNIT_BYTES));
        long position = Command.BulkOrigin.position(objects, recordsOfObject);
        loader.add(new BulkPutTarget.Write(put, source, recordsOfObject, position, PutCompiler.heapBytes(record, put)));
    }

    private Command.BulkOrigin origin(List<Long> positions) {
        BulkProgress.Checkpoint last = BulkPutJob.progress(job).checkpoint(part);
        return new Command.BulkOrigin(
                job.id(), part, Command.BulkOrigin.position(last.objects(), last.records()), positions);
    }

    /**
     * Does what is due between two records, and waits for the rate limit.
     *
     * @throws JobFailedException if the job must stop
     */
    private void awaitTurn() throws InterruptedException {
        while (true) {
            long now = now();
            if (now >= pollAtMillis) {
                poll();
            }
            if (now >= checkpointAtMillis || records >= checkpointAtRecords) {
                if (!tryCheckpoint(CHECKPOINT_MAX_RECORDS)) {
                    throw target.notFound();
                }
                checkNotStopped(job);
                target.authorize();
                now = now();
            }
            long waitMillis = request.maxWriteUnits() == null
                    ? 0
                    : limiter.waitMillis((double) request.maxWriteUnits() / activeParts, now);
            if (waitMillis == 0) {
                return;
            }
            parts.runner().pause(Math.min(waitMillis, POLL_MILLIS));
        }
    }

    private void poll() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        pollAtMillis = now() + POLL_MILLIS;
        Catalogue catalogue = parts.catalogue().get();
        Job known = catalogue.jobs().getOrDefault(job.id(), job);
        checkNotStopped(known);
        target.refresh(catalogue);
        // The parts that have begun and not ended share the rate limit equally.
        Set<Integer> active =
                new HashSet<>(BulkPutJob.progress(known).checkpoints().keySet());
        active.addAll(BulkPutJob.progress(job).checkpoints().keySet());
        active.removeAll(known.done());
        activeParts = Math.max(1, active.size());
    }

    private static void checkNotStopped(Job job) {
        Job.Failure reason = job.stopReason();
        if (reason != null) {
            throw new JobFailedException(reason.code(), reason.message(), null);
        }
    }

    /**
     * Takes a checkpoint, unless records have been lost with the table.
     *
     * @param moreRecords how many records the attempt may process before its next checkpoint
     * @throws InterruptedException also if another attempt has claimed the part
     */
    private boolean tryCheckpoint(long moreRecords) throws InterruptedException {
        loader.drain();
        results.flush();
        if (writes.isTableGone()) {
            return false;
        }
        if (!finished.isEmpty()) {
            journal.putOutcomes(finished);
            finished.clear();
        }
        BulkProgress.Checkpoint checkpoint = new BulkProgress.Checkpoint(
                start.attempt(),
                objects,
                recordsOfObject,
                Math.max(start.reserved(), records + moreRecords),
                results.counts(records, bytes),
                results.usage(),
                results.failure());
        job = commands.submit(new Command.CheckpointBulkPart(job.id(), part, checkpoint));
        if (job.done().contains(part)
                || BulkPutJob.progress(job).checkpoint(part).attempt() != start.attempt()) {
            throw new InterruptedException("another attempt has claimed the part");
        }
        checkpointAtMillis = now() + CHECKPOINT_MILLIS;
        checkpointAtRecords = records + moreRecords;
        return true;
    }

    private long now() {
        return parts.runner().nowMillis();
    }
}
