package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.wire.shape.BulkOperationArn;
import java.util.List;
import java.util.Set;

/** Narrows the permissions on a bulk operation to its table, which the operation's ARN does not name. */
final class BulkOperationScope {
    private static final Set<String> OPERATIONS = Set.of("CancelBulkOperation", "DescribeBulkOperation");

    private BulkOperationScope() {}

    /** Whether the requests of an operation name a bulk operation. */
    static boolean appliesTo(String operation) {
        return OPERATIONS.contains(operation);
    }

    /** Returns the permissions for the job's table. An unknown job still requires them for all tables. */
    static List<RequiredPermission> narrow(List<RequiredPermission> wanted, Call call, Catalogue catalogue) {
        Job job = catalogue.jobs().get(BulkOperationArn.idIn(call.request()));
        String table = job != null
                        && job.work() instanceof BulkPut put
                        && call.account().owns(put.tableName())
                ? put.tableName()
                : null;
        return wanted.stream()
                .map(demand -> new RequiredPermission(demand.action(), demand.resource(), table, demand.right()))
                .toList();
    }
}
