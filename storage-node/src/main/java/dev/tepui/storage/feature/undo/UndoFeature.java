package dev.tepui.storage.feature.undo;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.importexport.api.BulkPutAuthorizer;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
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

    /** Returns the operations by name. {@code reading} runs their reads from the pool's object store. */
    public static Map<String, Operation> operations(
            Tables tables, Backups backups, ObjectStore store, Executor reading) {
        return Map.of(
                ChangeRequest.INSPECT,
                new StartChangeJob(tables, backups, ChangeRequest::ofInspection),
                ChangeRequest.UNDO,
                new StartChangeJob(tables, backups, ChangeRequest::ofUndo),
                DescribeChangeJob.NAME,
                new DescribeChangeJob(tables, new ChangeReports(store, backups.pool()), reading));
    }

    /** {@code scratch} is temporary space for sorting the data that is read from the object store. */
    public static void register(Core core, ScratchSpace.Factory scratch) {
        PoolMember pool = core.pool();
        Operations operations = core.operations();
        ChangeReports reports = new ChangeReports(core.objectStores().ofPool(), pool::poolId);
        Executor reading = core.runner().lane("change-reports", 1);
        operations.add(
                operations(pool.tables(), core.backups(), core.objectStores().ofPool(), reading));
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
