package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.Map;
import java.util.Set;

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
}
