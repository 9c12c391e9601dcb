package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.feature.backup.file.ArchiveCursor;
import dev.tepui.storage.feature.backup.file.ArchiveReader;
import dev.tepui.storage.feature.backup.file.ArchivedItem;
import dev.tepui.storage.feature.backup.file.NetChange;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.format.DataFiles;
import dev.tepui.storage.feature.importexport.format.ExportFilter;
import dev.tepui.storage.feature.importexport.format.ExportFolder;
import dev.tepui.storage.feature.importexport.format.ExportLines.ChangedItem;
import dev.tepui.storage.feature.importexport.format.ExportRequest;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Shape;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports a table's items or changes to files in a bucket, with one part per group. Each part's file list is stored
 * next to the pool's backups until all parts are done and the manifests can be written.
 *
 * @param ends reports whether the archive is complete, see {@link ArchiveEnds#of}
 * @param request the shape of an ExportTableToPointInTime request
 */
record ExportJob(
        Pacer pacer,
        ObjectStores stores,
        ScratchSpace.Factory scratch,
        Supplier<Catalogue> catalogue,
        Function<Job, ArchiveEnds.End> ends,
        Supplier<Shape> request,
        PoolTime poolTime)
        implements JobWork {
    private static final Logger LOG = LoggerFactory.getLogger(ExportJob.class);

    /** The cost of decoding and formatting an item. Its bytes are also decompressed and compressed again. */
    private static final int ITEM_MICROS = 10;

    private static final byte[] NOTHING = new byte[0];

    @Override
    public boolean isReady(Job job, int part) {
        return !(ends.apply(job) instanceof ArchiveEnds.End.Ahead);
    }

    @Override
    public Job.Counts run(Job job, int part) throws InterruptedException {
        Archive complete = switch (ends.apply(job)) {
            case ArchiveEnds.End.Reached reached -> reached.archive();
            case ArchiveEnds.End.Unavailable why ->
                throw new JobFailedException("PointInTimeRecoveryUnavailable", why.message(), null);
            case ArchiveEnds.End.Ahead ahead ->
                throw new OperationalException("the export is waiting for the table's changes to be archived");
        };
        Job.Export asked = (Job.Export) job.work();
        Job.Export export = new Job.Export(
                asked.tableArn(),
                asked.archive().endingAt(complete.ends()),
                asked.fromMillis(),
                asked.toMillis(),
                asked.request());
        ExportRequest wanted = parseRequest(export);
        ObjectStore bucket = new UserBucket(wanted.bucket(), stores);
        ExportFolder folder = wanted.folder(job.id());
        if (part == 0) {
            bucket.putOnce(folder.started(), NOTHING);
        }
        DataFiles files = new DataFiles(bucket, folder, wanted.format(), part);
        KeyCodec.Range range = range(export, wanted.filter(), part);
        Job.Counts counts = Job.Counts.NONE;
        if (!range.isEmpty()) {
            ArchiveReader archive = new ArchiveReader(stores.ofPool(), scratch, range);
            counts = wanted.ofChanges()
                    ? changes(export, wanted, archive, part, files)
                    : items(export, wanted.filter(), archive, part, files);
        }
        stores.ofPool().putOnce(notes(job) + part, files.finish());
        return counts;
    }

    private ExportRequest parseRequest(Job.Export export) {
        return ExportRequest.of(
                RequestReader.read(request.get(), export.request().getBytes(StandardCharsets.UTF_8)));
    }

    /** The positions that a part reads. With a key condition, they are empty for all parts but one. */
    private KeyCodec.Range range(Job.Export export, ExportFilter filter, int part) {
        GroupLayout layout = export.archive().layout();
        KeyCodec.Range owned = KeyCodec.hashes(layout.firstHash(part), layout.lastHash(part));
        return filter.keys() == null ? owned : owned.intersection(filter.range(table(export)));
    }

    private Job.Counts items(Job.Export export, ExportFilter filter, ArchiveReader archive, int part, DataFiles files)
            throws InterruptedException {
        long items = 0;
        long bytes = 0;
        try (ArchiveCursor<ArchivedItem> reading = archive.items(export.archive(), part, export.toMillis())) {
            for (ArchivedItem item = reading.next(); item != null; item = reading.next()) {
                pace(item.item());
                if (filter.accepts(item.item())) {
                    Bytes written = filter.project(item.item());
                    files.add(written);
                    items++;
                    bytes += ItemCodec.sizeBytes(written.array());
                }
            }
        }
        return new Job.Counts(items, items, bytes, 0);
    }

    private Job.Counts changes(
            Job.Export export, ExportRequest wanted, ArchiveReader archive, int part, DataFiles files)
            throws InterruptedException {
        List<KeyElement> keys = table(export).definition().keySchema();
        ExportFilter filter = wanted.filter();
        long items = 0;
        long bytes = 0;
        try (ArchiveCursor<NetChange> reading =
                archive.changes(export.archive(), part, export.fromMillis(), export.toMillis())) {
            for (NetChange change = reading.next(); change != null; change = reading.next()) {
                Bytes any = change.after() == null ? change.before() : change.after();
                pace(any);
                if (filter.accepts(any)) {
                    Bytes written = filter.project(any);
                    files.add(new ChangedItem(
                            keys(keys, any),
                            wanted.withOldItems() ? filter.project(change.before()) : null,
                            change.after() == null ? null : written,
                            change.atMillis()));
                    items++;
                    bytes += ItemCodec.sizeBytes(written.array());
                }
            }
        }
        return new Job.Counts(items, items, bytes, 0);
    }

    private void pace(Bytes item) throws InterruptedException {
        pacer.pace(ITEM_MICROS + 2 * Costs.ofBytes(item.array().length));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private static Map<String, AttributeValue> keys(List<KeyElement> schema, Bytes item) {
        Map<String, AttributeValue> attributes = ItemCodec.decode(item.array()).attributes();
        Map<String, AttributeValue> keys = new LinkedHashMap<>();
        schema.forEach(element -> keys.put(element.attribute(), attributes.get(element.attribute())));
        return keys;
    }

    /** The exported table. If it has been deleted in the meantime, its last backup has its definition. */
    private Table table(Job.Export export) {
        Catalogue now = catalogue.get();
        return Stream.concat(
                        now.allTables().stream(),
                        now.backups().values().stream().map(Backup::table))
                .filter(table -> table.id().equals(export.archive().table()))
                .findFirst()
                .orElseThrow(() -> new JobFailedException("TableNotFound", "The table has been deleted", null));
    }

    @Override
    public Job.Failure finish(Job job) {
        Job.Export export = (Job.Export) job.work();
        ExportRequest wanted = parseRequest(export);
        ObjectStore bucket = new UserBucket(wanted.bucket(), stores);
        ExportFolder folder = wanted.folder(job.id());
        putManifest(bucket, folder.files(), readFileLists(job));
        ExportRequest.Times times = new ExportRequest.Times(
                job.beganAtMillis(), recordEndMillis(job), export.fromMillis(), export.toMillis());
        ExportRequest.ExportResult written = new ExportRequest.ExportResult(
                export.tableArn(),
                export.archive().table(),
                times,
                job.counts().items(),
                job.counts().bytes());
        putManifest(bucket, folder.summary(), wanted.summary(job.id(), written));
        try {
            deleteFinishedFileLists(export);
        } catch (ObjectStoreException failure) {
            LOG.warn("cannot delete the working files of earlier exports reason={}", failure.getMessage());
        }
        return null;
    }

    /** Every attempt uses the end time of the first, because a locked bucket keeps the first summary's checksum. */
    private long recordEndMillis(Job job) {
        String name = notes(job) + "end";
        List<String> recorded = new ArrayList<>();
        stores.ofPool().list(name, entry -> recorded.add(entry.name()));
        if (recorded.isEmpty()) {
            byte[] now = ByteBuffer.allocate(Long.BYTES)
                    .putLong(poolTime.timestampMillis())
                    .array();
            stores.ofPool().putOnce(name, now);
        }
        return ByteBuffer.wrap(stores.ofPool().read(name)).getLong();
    }

    private static void putManifest(ObjectStore bucket, String name, byte[] manifest) {
        bucket.putOnce(ExportFolder.checksumOf(name), ExportRequest.checksum(manifest));
        bucket.putOnce(name, manifest);
    }

    private static String notes(Job.Export export) {
        return "pools/" + export.archive().pool() + "/exports/";
    }

    private static String notes(Job job) {
        return notes((Job.Export) job.work()) + job.id() + "/";
    }

    private byte[] readFileLists(Job job) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int part = 0; part < job.parts(); part++) {
            all.writeBytes(stores.ofPool().read(notes(job) + part));
        }
        return all.toByteArray();
    }

    /**
     * Deletes the file lists of finished exports. This export's own lists stay until it has finished, because this step
     * may be retried.
     */
    private void deleteFinishedFileLists(Job.Export export) {
        ObjectStore store = stores.ofPool();
        String all = notes(export);
        Map<String, Job> jobs = catalogue.get().jobs();
        List<String> old = new ArrayList<>();
        store.list(all, entry -> {
            Job job = jobs.get(entry.name().substring(all.length()).replaceAll("/.*", ""));
            if (job != null && job.status() != Job.Status.RUNNING) {
                old.add(entry.name());
            }
            return true;
        });
        store.tryDeleteAll(old);
    }
}
