package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.BulkOperationArn;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** DescribeBulkOperation: returns the parameters and the progress of a bulk put. */
record DescribeBulkOperation(Tables tables, BulkDescription description) implements Operation {
    private static final Pattern ID = Pattern.compile("[0-9]{14}-[0-9a-f]{8}");

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        return find(tables, call).thenApply(job -> out -> description.write(out, job));
    }

    /** Finds the job that a request names. Fails if there is none. */
    static CompletionStage<Job> find(Tables tables, Call call) {
        String id = BulkOperationArn.idIn(call.request());
        if (!ID.matcher(id).matches()) {
            throw ApiError.validation("Invalid Request: "
                    + (id.isEmpty() ? "Invalid Bulk operation ARN" : "Bulk operation ARN is invalid"));
        }
        return tables.latest().thenApply(catalogue -> {
            Job job = catalogue.jobs().get(id);
            if (job == null
                    || !(job.work() instanceof BulkPut)
                    || !job.account().equals(call.account())) {
                throw ApiError.resourceNotFound(
                        "Requested resource not found: Bulk operation " + id + " does not exist");
            }
            return job;
        });
    }
}
