package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.api.BulkPutAuthorizer;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.pool.PoolMember;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Inspects and undoes the changes of a table. It reads the archive that backups write, and is authorized like a bulk
 * put.
 *
 * <p>Hooks: operations, a job and a worker.
 */
public final class UndoFeature {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of(ChangeRequest.INSPECT, ChangeRequest.UNDO, DescribeChangeJob.NAME);

    private UndoFeature() {}

    /** {@code scratch} is temporary space for sorting the data that is read from the object store. */
    public static void register(Core core, ScratchSpace.Factory scratch) {
        PoolMember pool = core.pool();
        Operations operations = core.operations();
        ChangeReports reports = new ChangeReports(core.objectStores().ofPool(), pool::poolId);
        Executor reading = core.runner().lane("change-reports", 1);
        operations.add(Map.of(
                ChangeRequest.INSPECT, new StartChangeJob(pool.tables(), core.backups(), ChangeRequest::ofInspection),
                ChangeRequest.UNDO, new StartChangeJob(pool.tables(), core.backups(), ChangeRequest::ofUndo),
                DescribeChangeJob.NAME, new DescribeChangeJob(pool.tables(), reports, reading)));
        core.work()
                .addJob(
                        ChangeJob.class,
                        new ChangeJobWork(
                                pool.groups(),
                                core.runner(),
                                pool.tables()::current,
                                pool.clock(),
                                reports,
                                scratch,
                                new BulkPutAuthorizer(core.api().server().access(), operations.model()),
                                operations.environment().collectionMaxBytes()));
        if (core.backups().hasObjectStore()) {
            core.work().add(new ChangeJobCleanup(pool, reports, reading, core.runner()));
        }
    }
}
