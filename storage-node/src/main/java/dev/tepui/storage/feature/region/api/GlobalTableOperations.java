package dev.tepui.storage.feature.region.api;

import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.Structure;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Creates the legacy global table operations (version 2017) and the replica autoscaling operations of current global
 * tables. DynamoDB has retired the 2017 version, so no such tables exist and none can be created.
 */
public final class GlobalTableOperations {
    /** The operations' names. */
    public static final Set<String> NAMES = Set.of(
            "CreateGlobalTable",
            "DescribeGlobalTable",
            "DescribeGlobalTableSettings",
            "DescribeTableReplicaAutoScaling",
            "ListGlobalTables",
            "UpdateGlobalTable",
            "UpdateGlobalTableSettings",
            "UpdateTableReplicaAutoScaling");

    private static final String NAME = "GlobalTableName";

    private GlobalTableOperations() {}

    /**
     * The operations by name. They are thread-safe.
     *
     * @param region the pool's region
     */
    public static Map<String, Operation> of(Tables tables, String region) {
        return Map.of(
                "CreateGlobalTable", rejecting(request -> notSupported()),
                "DescribeGlobalTable", rejecting(GlobalTableOperations::notFound),
                "DescribeGlobalTableSettings",
                        rejecting(request ->
                                ApiError.of(ApiError.Type.GLOBAL_TABLE_NOT_FOUND, noGlobalTable(request.string(NAME)))),
                "DescribeTableReplicaAutoScaling", new DescribeTableReplicaAutoScaling(tables, region),
                "ListGlobalTables",
                        call -> CompletableFuture.completedFuture(out -> out.beginObject()
                                .name("GlobalTables")
                                .beginArray()
                                .endArray()
                                .endObject()),
                "UpdateGlobalTable", rejecting(GlobalTableOperations::update),
                "UpdateGlobalTableSettings",
                        rejecting(request ->
                                ApiError.of(ApiError.Type.GLOBAL_TABLE_NOT_FOUND, noGlobalTable(request.string(NAME)))),
                "UpdateTableReplicaAutoScaling", new UpdateTableReplicaAutoScaling(tables));
    }

    private static Operation rejecting(Function<Structure, ApiError> response) {
        return call -> CompletableFuture.failedFuture(response.apply(call.request()));
    }

    private static ApiError notSupported() {
        return ApiError.invalidParameter("DynamoDB global tables version 2017.11.29 is not supported. We recommend"
                + " using DynamoDB global tables version 2019.11.21, instead of version 2017.11.29 (Legacy).");
    }

    private static ApiError update(Structure request) {
        return request.structures("ReplicaUpdates").stream().anyMatch(update -> update.has("Create"))
                ? notSupported()
                : notFound(request);
    }

    private static ApiError notFound(Structure request) {
        return ApiError.of(
                ApiError.Type.GLOBAL_TABLE_NOT_FOUND, "Global table not found: " + noGlobalTable(request.string(NAME)));
    }

    /** The error message for a table without replicas in other regions. */
    static String noGlobalTable(String name) {
        return "Global table with name: '" + name + "' does not exist.";
    }
}
