package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.background.job.JobFailedException;
import dev.tepui.storage.feature.importexport.format.BulkRecord;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;

/** The table of a bulk put as one attempt sees it: its latest definition, and the permission to write to it. */
final class TargetTable {
    private final BulkPutJob.Parts parts;
    private final BulkPut job;
    private final boolean reportsOldItems;
    private PutCompiler compiler;

    /** Null if no policy has conditions on items. */
    private BulkPutAccess.RecordCheck recordCheck;

    /** Call {@link #refresh} and {@link #authorize} before any other method. */
    TargetTable(BulkPutJob.Parts parts, BulkPut job, boolean reportsOldItems) {
        this.parts = parts;
        this.job = job;
        this.reportsOldItems = reportsOldItems;
    }

    /** The failure of a job whose table no longer exists. */
    JobFailedException notFound() {
        return new JobFailedException(
                "DynamoDBResourceNotFoundException",
                "The table " + job.tableName() + " was deleted, or replaced by a restore in place",
                null);
    }

    /** Adopts the table's definition in a catalogue. Fails the job if the table is missing from it. */
    void refresh(Catalogue catalogue) {
        Table table = job.tableIn(catalogue);
        if (table == null) {
            throw notFound();
        }
        if (compiler == null || !compiler.table().equals(table)) {
            compiler = new PutCompiler(table, parts.collectionMaxBytes(), reportsOldItems);
        }
    }

    Table table() {
        return compiler.table();
    }

    /** See {@link PutCompiler#compile}. */
    Command.PutItem compile(BulkRecord record) {
        return compiler.compile(record);
    }

    /** Fails the job if its client has lost a permission. */
    void authorize() throws InterruptedException {
        recordCheck = BulkPutAccess.await(parts.access().authorize(job, table()));
    }

    /** Fails the job if a policy denies the record. */
    void authorize(Command.PutItem put) throws InterruptedException {
        if (recordCheck != null) {
            BulkPutAccess.await(recordCheck.authorize(put));
        }
    }
}
