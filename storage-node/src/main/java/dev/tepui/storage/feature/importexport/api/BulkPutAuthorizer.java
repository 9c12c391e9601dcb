package dev.tepui.storage.feature.importexport.api;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.StoredCallers;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.CapacityAdmission;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.ReturnValues;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.importexport.bulk.BulkPutAccess;
import dev.tepui.storage.feature.importexport.bulk.BulkPutRequest;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authorizes a running bulk put as if its client sent the request again, and its records as the plans of that request.
 *
 * @param model the API model, loaded with all operations of this version; it may not be available immediately
 */
public record BulkPutAuthorizer(AccessGate gate, ApiModel model) implements BulkPutAccess {
    @Override
    public CompletionStage<RecordCheck> authorize(BulkPut job, Table table) {
        return authorize(BulkPutRequest.OPERATION, job.request(), job.caller(), table, List.of());
    }

    /**
     * Like {@link #authorize(BulkPut, Table)}, for the stored request of any operation.
     *
     * @param reads the plans that the job executes apart from its writes
     */
    public CompletionStage<RecordCheck> authorize(
            String operation, String json, Bytes caller, Table table, List<ItemPlan> reads) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        Structure request = RequestReader.read(model.input(operation), body);
        Call call = new Call(
                StoredCallers.decode(caller), request, body, ReadMemoryAllowance.UNLIMITED, TableUsageObserver.NONE);
        return gate.reauthorize(
                        call, new Operations.Entry(operation, model.target(operation), request.shape(), null, null))
                .thenCompose(plans -> plans == null
                        ? CompletableFuture.completedFuture(null)
                        : plans.authorize(reads).thenApply(permitted -> recordCheck(plans, table)));
    }

    private static RecordCheck recordCheck(PlanAuthorizer plans, Table table) {
        // A plan needs only the table's keys, and none of its limits.
        CapacityAdmission unlimited = new CapacityAdmission(TableCapacities.UNLIMITED.of(table), table.name(), null);
        TableAccess access = new TableAccess(table, Long.MAX_VALUE, unlimited);
        return put -> plans.authorize(List.of(ItemPlan.ofWrite(access, put, ReturnValues.NONE)));
    }
}
