package dev.tepui.e2e.chaos;

import java.util.EnumSet;

/** The APIs that write items. */
enum WriteApi {
    PUT("PutItem", 1),
    UPDATE("UpdateItem", 1),
    BATCH_OF_STATEMENTS("BatchExecuteStatement", 25),
    BULK_PUT("StartBulkPutItems", 100),
    TRANSACTION("TransactWriteItems", 100),
    LEGACY_UPDATE("UpdateItem", 1),
    BATCH("BatchWriteItem", 25),
    STATEMENT("ExecuteStatement", 1),
    IMPORT("ImportTable", 100),
    TRANSACTION_OF_STATEMENTS("ExecuteTransaction", 100),
    DELETE("DeleteItem", 1);

    final String operation;
    final int itemsMax;

    WriteApi(String operation, int itemsMax) {
        this.operation = operation;
        this.itemsMax = itemsMax;
    }

    boolean isInDax() {
        return EnumSet.of(PUT, UPDATE, DELETE, BATCH, TRANSACTION).contains(this);
    }

    boolean isPartiQl() {
        return EnumSet.of(STATEMENT, BATCH_OF_STATEMENTS, TRANSACTION_OF_STATEMENTS)
                .contains(this);
    }

    /** Whether the API starts a job that reads the items from files. */
    boolean isJob() {
        return this == BULK_PUT || this == IMPORT;
    }
}
