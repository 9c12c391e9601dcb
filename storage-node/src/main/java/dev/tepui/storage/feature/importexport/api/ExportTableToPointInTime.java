package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.feature.importexport.format.ExportFilter;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.RestorableTimes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.Structure;
import dev.tepui.storage.wire.shape.TableArn;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ExportTableToPointInTime: starts an export. Clients poll DescribeExport for completion. */
record ExportTableToPointInTime(ImportExportJobs exchanges, ExportDescription description) implements Operation {
    /** Leaves room for the file names. Source: DynamoDB rejects longer prefixes. */
    private static final int PREFIX_MAX_BYTES = 948;

    private static final String INVALID = "Invalid Request: ";

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        check(request);
        call.scope().checkBucketOwner(request);
        call.scope().checkDestinations(Destinations.ofFolder(request.string("S3Bucket"), request.string("S3Prefix")));
        ExportFilter filter = ExportFilterRules.parse(request);
        Groups groups = exchanges.backups().groups();
        return exchanges
                .tables()
                .latest()
                .thenCompose(catalogue -> {
                    Job repeated = exchanges.findByClientToken(catalogue, call, "export");
                    return repeated == null
                            ? groups.repeatAfterSplits(() -> begin(call, catalogue, filter))
                                    .thenApply(ImportExportJobs::begun)
                            : CompletableFuture.completedFuture(repeated);
                })
                .thenApply(job -> out -> description.write(out, job));
    }

    private static void check(Structure request) {
        if (!TableArn.isArn(request.string("TableArn"))) {
            throw ApiError.invalidParameter("tableArn is not a valid ARN");
        }
        Structure changes = request.structure("IncrementalExportSpecification");
        String type = request.string("ExportType");
        if ("INCREMENTAL_EXPORT".equals(type) && changes == null) {
            throw ApiError.validation(INVALID + "Incremental Export Specification expected when export type is set as "
                    + "Incremental Export");
        }
        if ("FULL_EXPORT".equals(type) && changes != null) {
            throw ApiError.validation(INVALID + "When Export Type is Full Export , Incremental Export Specification "
                    + "should not be provided");
        }
        if (type == null && changes != null) {
            throw ApiError.validation(INVALID + "Export Type expected to be Incremental Export when incremental export "
                    + "specification is provided");
        }
        if (changes != null && !changes.has("ExportFromTime")) {
            throw ApiError.validation(INVALID + "ExportFromTime must be provided in IncrementalExportSpecification");
        }
        checkPlace(request);
    }

    private static void checkPlace(Structure request) {
        String prefix = request.string("S3Prefix");
        if (prefix != null && prefix.getBytes(StandardCharsets.UTF_8).length > PREFIX_MAX_BYTES) {
            throw ApiError.validation(INVALID + "S3 Prefix is too long");
        }
        boolean withKey = "KMS".equals(request.string("S3SseAlgorithm"));
        if (request.has("S3SseKmsKeyId") && !withKey) {
            throw ApiError.validation(INVALID + "KMS Key Id is not supported for this encryption type");
        }
        if (withKey) {
            // Encryption is configured on the bucket itself.
            throw ApiError.unsupported("S3SseAlgorithm=KMS");
        }
    }

    private CompletionStage<Reply> begin(Call call, Catalogue catalogue, ExportFilter filter) {
        String arn = call.request().string("TableArn");
        Table table = catalogue.get(call.scope().table(arn));
        if (table == null || table.status() == Table.Status.CREATING || table.status() == Table.Status.LOADING) {
            throw ApiError.backupTableNotFound(arn);
        }
        call.table(table.name());
        ExportFilterRules.checkFor(table, filter);
        String request = StructureJson.text(call.request());
        ExportFilterRules.checkRoom(catalogue, table.account(), request);
        long now = exchanges.now();
        ExportWindow window = ExportWindow.of(call.request(), table, now);
        if (!table.continuousBackups().enabled()) {
            throw ApiError.of(
                    ApiError.Type.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
                    "Point in time recovery is not enabled for table '" + table.name() + "'");
        }
        return RestorableTimes.latest(exchanges.backups().groups(), table, now).thenCompose(times -> {
            window.check(times);
            Archive archive = new Archive(
                    exchanges.backups().pool().get(),
                    table.id(),
                    table.continuousBackups().archive(),
                    times.layout());
            Job.Export export = new Job.Export(
                    exchanges.tableArn(table.name()), archive, window.fromMillis(), window.toMillis(), request);
            return exchanges.begin(call, export, archive.groups());
        });
    }
}
