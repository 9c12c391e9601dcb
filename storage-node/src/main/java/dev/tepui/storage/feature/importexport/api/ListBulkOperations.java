package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** ListBulkOperations: lists the bulk puts of the last 90 days. Paginated, newest first. */
record ListBulkOperations(Tables tables, BulkDescription description) implements Operation {
    /** Source: the API reference. */
    private static final long DEFAULT_RESULTS = 10;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        long most = Objects.requireNonNullElse(request.number("MaxResults"), DEFAULT_RESULTS);
        return tables.latest().thenApply(catalogue -> {
            JobPage page = JobPage.of(
                    catalogue,
                    "bulk",
                    most,
                    request.string("NextToken"),
                    job -> job.work() instanceof BulkPut && job.account().equals(call.account()));
            return out -> {
                out.beginObject().name("BulkOperationsSummaryList").beginArray();
                page.jobs().forEach(job -> description.writeSummary(out, job));
                out.endArray().member("NextToken", page.nextToken()).endObject();
            };
        });
    }
}
