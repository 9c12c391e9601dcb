package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;

/** Decides whether a bulk put may start. The messages are DynamoDB's as far as they are known. Pure. */
final class BulkPutAdmission {
    /** Source: DynamoDB's quota for each performance tier. */
    private static final int RUNNING_MAX = 5;

    private BulkPutAdmission() {}

    /** Returns why the job cannot start, or null if it can. */
    static Reply rejection(BulkPut put, Catalogue catalogue) {
        Table table = put.tableIn(catalogue);
        String name = put.tableName();
        if (table == null) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.NOT_FOUND, "Requested resource not found: Table: " + name + " not found");
        }
        if (!table.definition().replicas().isEmpty()) {
            return invalid("Bulk operations are not supported for global tables: " + name);
        }
        if (table.isWriteProtected()) {
            return invalid(MigrationGate.WRITE_PROTECTED);
        }
        if (put.tier().equals("ACCELERATED") && !table.vectorSchemas().isEmpty()) {
            return invalid("ACCELERATED PerformanceTier is not supported for tables with vector indexes");
        }
        if (table.generation().phase() != Generation.Phase.CURRENT) {
            return inUse("A restore in place is switching the table: " + name);
        }
        if (BulkPut.isRunningOn(catalogue, table)) {
            return inUse("Table has ongoing bulk operations: " + name);
        }
        if (table.consumers().indexes().all().stream().anyMatch(index -> index.isWanted() && !index.isActive())) {
            return inUse("Table has ongoing index operations: " + name);
        }
        long running = BulkPut.running(catalogue).stream()
                .filter(other -> other.tier().equals(put.tier()))
                .count();
        return running < RUNNING_MAX
                ? null
                : new Reply.Rejected(
                        Reply.Rejected.Kind.LIMIT_EXCEEDED,
                        "At most " + RUNNING_MAX + " bulk operations of the " + put.tier()
                                + " tier can run at a time. Retry when one has ended");
    }

    private static Reply invalid(String message) {
        return new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, "Invalid Request: " + message);
    }

    private static Reply inUse(String message) {
        return new Reply.Rejected(
                Reply.Rejected.Kind.RESOURCE_IN_USE, "Attempt to change a resource which is still in use: " + message);
    }
}
