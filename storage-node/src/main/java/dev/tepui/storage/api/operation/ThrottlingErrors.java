package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Throttled;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import dev.tepui.storage.wire.error.ApiError.Type;
import dev.tepui.storage.wire.error.ThrottlingReason;
import java.util.List;
import java.util.Objects;

/**
 * Builds DynamoDB's throttling errors. The messages match DynamoDB's exactly, including their inconsistent full stops.
 */
public final class ThrottlingErrors {
    /** DynamoDB's message for a hot partition of an on-demand table. */
    static final String OVERLOADED = "Throughput exceeds the current capacity of your table or index."
            + " DynamoDB is automatically scaling your table or index so please try again shortly. If exceptions"
            + " persist, check if you have a hot key:"
            + " https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html";

    private static final String PROVISIONED =
            "The level of configured provisioned throughput for the table was exceeded."
                    + " Consider increasing your provisioning level with the UpdateTable API.";

    private static final String HELD_BACK = "The level of configured provisioned throughput for one or more global"
            + " secondary indexes of the table was exceeded. Consider increasing your provisioning level for the"
            + " under-provisioned global secondary indexes with the UpdateTable API";

    private static final String ON_DEMAND_MAXIMUM =
            "Throughput exceeds the maximum OnDemandThroughput configured on table or index";

    /** DynamoDB's quota messages refer to an account, so these differ. */
    private static final String TABLE_QUOTA = "Throughput exceeds the pool's quota per table";

    private static final String POOL_QUOTA = "Throughput exceeds the pool's quota for all tables combined";

    private ThrottlingErrors() {}

    /**
     * The throttling error for a request, or for one of its items.
     *
     * @param arn the table's ARN
     * @param indexOrNull the global secondary index whose capacity is exhausted; null if it is the table's
     */
    static ApiError rejection(Throttled throttled, String arn, String indexOrNull, Units units) {
        String reason = (indexOrNull == null ? "Table" : "Index") + units.displayName() + name(throttled.limit());
        String resource = indexOrNull == null ? arn : arn + "/index/" + indexOrNull;
        // Even quotas do not use RequestLimitExceeded, because older SDKs do not retry that error.
        return ApiError.throttled(
                throttled.limit() == Limit.PROVISIONED ? Type.PROVISIONED_THROUGHPUT_EXCEEDED : Type.THROTTLING,
                message(throttled.limit(), indexOrNull != null && units == Units.WRITE),
                new ThrottlingReason(reason, resource, throttled.retryAfterMillis()));
    }

    /** The error for a request that an overloaded member has not admitted. It has waited, so a retry need not. */
    static ApiError overloaded(String arn, Units units) {
        String reason = "Table" + units.displayName() + "KeyRangeThroughputExceeded";
        return ApiError.throttled(Type.THROTTLING, OVERLOADED, new ThrottlingReason(reason, arn, 0));
    }

    private static String name(Limit limit) {
        return switch (limit) {
            case PROVISIONED -> "ProvisionedThroughputExceeded";
            case ON_DEMAND_MAXIMUM -> "MaxOnDemandThroughputExceeded";
            case TABLE_QUOTA, POOL_QUOTA, TENANT_QUOTA -> "AccountLimitExceeded";
        };
    }

    /** {@code heldBack} specifies that an index throttles a write to the table. */
    private static String message(Limit limit, boolean heldBack) {
        return switch (limit) {
            case PROVISIONED -> heldBack ? HELD_BACK : PROVISIONED;
            case ON_DEMAND_MAXIMUM -> ON_DEMAND_MAXIMUM;
            case TABLE_QUOTA -> TABLE_QUOTA;
            case POOL_QUOTA -> POOL_QUOTA;
            case TENANT_QUOTA -> "Throughput exceeds the namespace's quota in the shared pool";
        };
    }

    /** The code of a throttling error that applies to only a part of the request. */
    public static String code(Type type) {
        return type == Type.PROVISIONED_THROUGHPUT_EXCEEDED ? "ProvisionedThroughputExceeded" : "ThrottlingError";
    }

    /**
     * Rejects a transaction unless all of its actions are admitted. If none is, throws the plain throttling error, so
     * that SDKs retry. Otherwise cancels the transaction with a reason for each action.
     *
     * @param rejections one per action; null for an action that is not throttled
     */
    public static void checkTransaction(List<ApiError> rejections) {
        if (rejections.stream().allMatch(Objects::isNull)) {
            return;
        }
        if (rejections.stream().noneMatch(Objects::isNull)) {
            throw rejections.get(0);
        }
        throw ApiError.transactionCanceled(
                rejections.stream().map(ThrottlingErrors::reason).toList());
    }

    private static CancellationReason reason(ApiError rejectionOrNull) {
        return rejectionOrNull == null
                ? CancellationReason.NONE
                : new CancellationReason(code(rejectionOrNull.type()), rejectionOrNull.getMessage(), null);
    }
}
