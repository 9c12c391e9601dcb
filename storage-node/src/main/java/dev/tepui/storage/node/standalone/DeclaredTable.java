package dev.tepui.storage.node.standalone;

import java.util.List;

/**
 * A table that the standalone server creates at startup and after each reset.
 *
 * @param source the file and resource that declare the table, for messages
 * @param json the declaration in the format of the admin API's {@code PUT /v1/tables/NAME}
 * @param kmsKey the key with which the table is described as encrypted, or null
 * @param items the items with which the table is created, as DynamoDB JSON
 */
public record DeclaredTable(String source, String json, String kmsKey, List<String> items) {
    /** Thrown if a table cannot be created or updated as declared. The message names its source. */
    public static final class RejectedException extends RuntimeException {
        /** Creates an exception without a stack trace, because the input is at fault. */
        public RejectedException(String source, String reason) {
            super(source + ": " + reason, null, false, false);
        }
    }
}
