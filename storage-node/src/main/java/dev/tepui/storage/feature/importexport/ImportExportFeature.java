package dev.tepui.storage.feature.importexport;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.api.BulkOperations;
import dev.tepui.storage.feature.importexport.api.BulkPutAuthorizer;
import dev.tepui.storage.feature.importexport.api.ImportExportOperations;
import dev.tepui.storage.feature.importexport.job.ImportExportContext;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;

/**
 * Imports, exports and bulk puts, which move items between tables and users' buckets. An export reads the archive that
 * backups write.
 *
 * <p>Hooks: operations and jobs.
 */
public final class ImportExportFeature {
    private ImportExportFeature() {}

    /** {@code scratch} is temporary space for sorting the data that is read from the object store. */
    public static void register(Core core, ScratchSpace.Factory scratch) {
        PoolMember pool = core.pool();
        Operations operations = core.operations();
        Backups backups = core.backups();
        operations.add(ImportExportOperations.of(
                operations.model(),
                pool.tables(),
                backups,
                operations.environment().encryption()));
        operations.add(BulkOperations.of(operations.model(), pool.tables(), backups, core.region()));

        ImportExportContext jobs = new ImportExportContext(
                operations.model(),
                core.provisioning(),
                core.region(),
                new BulkPutAuthorizer(core.api().server().access(), operations.model()));
        jobs.works(
                        pool,
                        core.runner(),
                        core.objectStores(),
                        scratch,
                        core.work().scratch())
                .forEach(core.work()::addJob);
        long collectionMaxBytes = operations.environment().collectionMaxBytes();
        core.work().addJob(BulkPut.class, jobs.bulkPuts(pool, core.runner(), core.objectStores(), collectionMaxBytes));
    }
}
