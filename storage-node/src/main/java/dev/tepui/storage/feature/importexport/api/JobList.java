package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.Structure;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * ListExports and ListImports: list the jobs of one table or of all. Paginated, newest first.
 *
 * @param kind "export" or "import"
 * @param most the name of the request member with the page size
 * @param member the name of the response member with the list
 * @param summary writes one element of the list
 */
record JobList(ImportExportJobs exchanges, String kind, String most, String member, BiConsumer<JsonOutput, Job> summary)
        implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        String arn = request.string("TableArn");
        String table = arn == null ? null : call.scope().table(arn);
        return exchanges.tables().latest().thenApply(catalogue -> {
            JobPage page = JobPage.of(
                    catalogue,
                    kind,
                    request.number(most),
                    request.string("NextToken"),
                    job -> ImportExportJobs.isOf(kind, job)
                            && job.account().equals(call.account())
                            && (table == null || table.equals(exchanges.tableOf(job))));
            return out -> {
                out.beginObject().name(member).beginArray();
                page.jobs().forEach(job -> summary.accept(out, job));
                out.endArray().member("NextToken", page.nextToken()).endObject();
            };
        });
    }
}
