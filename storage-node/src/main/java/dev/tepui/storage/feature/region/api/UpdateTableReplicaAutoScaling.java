package dev.tepui.storage.feature.region.api;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletionStage;

/** UpdateTableReplicaAutoScaling: always rejected, because each region scales its tables independently. */
record UpdateTableReplicaAutoScaling(Tables tables) implements Operation {
    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        String name = call.tableName();
        return tables.latest().thenApply(catalogue -> {
            DescribeTableReplicaAutoScaling.shared(catalogue, name);
            throw ApiError.validation("UpdateTableReplicaAutoScaling is not supported by this version of Tepui: scale"
                    + " the table in each region with Application Auto Scaling");
        });
    }
}
