package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.Map;
import java.util.Set;

/** Creates the operations for bulk puts. */
public final class BulkOperations {
    /** The operations' names. */
    public static final Set<String> NAMES =
            Set.of("CancelBulkOperation", "DescribeBulkOperation", "ListBulkOperations", "StartBulkPutItems");

    private BulkOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param model must have been loaded with all operations of this version
     * @param region the region in ARNs
     */
    public static Map<String, Operation> of(ApiModel model, Tables tables, Backups backups, String region) {
        BulkDescription description = new BulkDescription(model, region);
        return Map.of(
                "CancelBulkOperation", new CancelBulkOperation(tables, backups.groups(), description),
                "DescribeBulkOperation", new DescribeBulkOperation(tables, description),
                "ListBulkOperations", new ListBulkOperations(tables, description),
                "StartBulkPutItems", new StartBulkPutItems(tables, backups, description));
    }
}
