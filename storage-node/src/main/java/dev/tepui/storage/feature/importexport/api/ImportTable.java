package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.feature.importexport.format.ImportRequest;
import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.CapacityJson;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.Structure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ImportTable: starts an import, which creates the table. Clients poll DescribeImport for completion. */
record ImportTable(ImportExportJobs exchanges, ImportDescription description, TableEncryption encryption)
        implements Operation {

    /** One member sorts all items. In a larger pool, all leaders together are faster item by item. */
    private static final int SORTED_GROUPS_MAX = 8;

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Structure request = call.request();
        ImportRequest wanted = ImportRequest.of(request, exchanges.model());
        CapacityJson.checkNewMaxima(request.structure("TableCreationParameters"));
        String name = call.account().qualify(wanted.table().name());
        call.scope().checkDestinations(Destinations.ofPrefix(wanted.bucket(), wanted.prefix()));
        encryption.check(request.structure("TableCreationParameters"), "SSESpecification");
        call.scope().checkBucketOwner(request.structure("S3BucketSource"));
        return exchanges
                .tables()
                .latest()
                .thenCompose(catalogue -> {
                    Job repeated = exchanges.findByClientToken(catalogue, call, "import");
                    if (repeated != null) {
                        return CompletableFuture.completedFuture(repeated);
                    }
                    if (catalogue.get(name) != null) {
                        throw ApiError.resourceInUse("Table already exists: " + name);
                    }
                    Job.Import files = new Job.Import(call.account(), 0, StructureJson.text(request));
                    int groups = exchanges.backups().groups().count();
                    boolean isSorted = groups <= SORTED_GROUPS_MAX && catalogue.supports(PoolFeature.SORTED_LOADS);
                    return exchanges.begin(call, files, isSorted ? 1 : groups).thenApply(ImportExportJobs::begun);
                })
                .thenApply(job -> out -> description.write(out, job, null));
    }
}
