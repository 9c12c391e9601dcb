package dev.tepui.storage.feature.importexport.job;

import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.load.ScratchFiles;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.bulk.BulkJournal;
import dev.tepui.storage.feature.importexport.bulk.BulkPutAccess;
import dev.tepui.storage.feature.importexport.bulk.BulkPutJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.Map;

/**
 * The dependencies of exports, imports and bulk puts beyond those of other jobs.
 *
 * @param model the API model, loaded with all operations of this version; it may not be available immediately
 * @param provisioning creates the tables of imports
 * @param region the region in ARNs
 * @param access authorizes bulk puts while they run
 */
public record ImportExportContext(ApiModel model, Provisioning provisioning, String region, BulkPutAccess access) {
    /** Returns the job implementation for bulk puts. {@code collectionMaxBytes} limits an item collection. */
    public JobWork bulkPuts(PoolMember pool, BackgroundRunner runner, ObjectStores stores, long collectionMaxBytes) {
        return new BulkPutJob(new BulkPutJob.Parts(
                pool.groups(),
                runner,
                pool.tables()::current,
                bucket -> new UserBucket(bucket, stores),
                job -> BulkJournal.open(stores, pool.poolId(), job),
                access,
                model,
                collectionMaxBytes));
    }

    /** Returns the job implementations for exports and imports. */
    public Map<Class<? extends Job.Work>, JobWork> works(
            PoolMember pool,
            BackgroundRunner runner,
            ObjectStores stores,
            ScratchSpace.Factory scratch,
            ScratchFiles runs) {
        return Map.of(
                Job.Export.class,
                new ExportJob(
                        runner.budget().pacer(Work.EXPORT),
                        stores,
                        scratch,
                        pool.tables()::current,
                        new ArchiveEnds(pool.groups(), pool.tables()::current, pool.clock()::timestampMillis)::of,
                        () -> model.input("ExportTableToPointInTime"),
                        pool.clock()),
                Job.Import.class,
                new ImportJob(
                        pool.groups(),
                        runner,
                        pool.tables(),
                        stores,
                        new ImportTableCreator(
                                pool.tables(),
                                pool.groups(),
                                provisioning,
                                region,
                                runner.machine().random()),
                        model,
                        runs));
    }
}
