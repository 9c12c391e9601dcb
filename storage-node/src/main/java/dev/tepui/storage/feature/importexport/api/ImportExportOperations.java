package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Creates the operations for exports and imports. */
public final class ImportExportOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of(
            "DescribeExport",
            "DescribeImport",
            "ExportTableToPointInTime",
            "ImportTable",
            "ListExports",
            "ListImports");

    private ImportExportOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param model must have been loaded with all operations of this version
     * @param encryption the pool's encryption settings, including the region in ARNs
     */
    public static Map<String, Operation> of(
            ApiModel model, Tables tables, Backups backups, TableEncryption encryption) {
        ImportExportJobs exchanges = new ImportExportJobs(tables, backups, model, encryption.region());
        ExportDescription exports = new ExportDescription(exchanges);
        ImportDescription imports = new ImportDescription(exchanges);
        return Map.of(
                "DescribeExport",
                call -> exchanges
                        .find(call.scope(), call.request().string("ExportArn"), "export")
                        .thenApply(job -> out -> exports.write(out, job)),
                "DescribeImport",
                call -> exchanges
                        .find(call.scope(), call.request().string("ImportArn"), "import")
                        .thenApply(job -> out -> imports.write(out, job, tables.current())),
                "ExportTableToPointInTime",
                new ExportTableToPointInTime(exchanges, exports),
                "ImportTable",
                new ImportTable(exchanges, imports, encryption),
                "ListExports",
                new JobList(exchanges, "export", "MaxResults", "ExportSummaries", exports::writeSummary),
                "ListImports",
                new JobList(exchanges, "import", "PageSize", "ImportSummaryList", imports::writeSummary));
    }

    /**
     * ListExports and ListImports: list the jobs of one table or of all. Paginated, newest first.
     *
     * @param kind "export" or "import"
     * @param most the name of the request member with the page size
     * @param member the name of the response member with the list
     * @param summary writes one element of the list
     */
    private record JobList(
            ImportExportJobs exchanges, String kind, String most, String member, BiConsumer<JsonOutput, Job> summary)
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
}
