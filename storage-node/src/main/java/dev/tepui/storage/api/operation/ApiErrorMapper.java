package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.pool.control.provisioning.Provisioning.NotAppliedException;
import dev.tepui.storage.pool.control.provisioning.Provisioning.RejectedException;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.Type;
import java.util.Optional;

/** Maps the failures of the storage ports and rejected commands to API errors. */
public final class ApiErrorMapper {
    /** DynamoDB has no such error, because its storage is unlimited. Clients retry after this error. */
    private static final String STORAGE_FULL =
            "The storage of the table is almost full; nothing was changed. Items can be read and deleted";

    /**
     * DynamoDB has no such error either. Clients do not retry after it, because it persists until an administrator
     * acts.
     */
    private static final String VECTOR_MEMORY_FULL = "The memory for the vectors of the table's indexes is almost full;"
            + " nothing was changed. Items can be read, deleted, and written without these vectors. An administrator"
            + " can give vectors more memory with spec.vectorMemoryPercent or spec.resources of the StoragePool";

    private ApiErrorMapper() {}

    /** The error to respond with; empty if the failure is a bug. */
    public static Optional<ApiError> toApiError(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        return Optional.ofNullable(
                switch (cause) {
                    case ApiError error -> error;
                    case ExpressionException wrong -> ApiError.validation(wrong.getMessage());
                    case Groups.VectorMemoryFullException full -> ApiError.validation(VECTOR_MEMORY_FULL);
                    case Groups.QuotaExceededException full -> ApiError.validation(full.getMessage());
                    case Groups.StorageFullException full -> ApiError.internalServerError(STORAGE_FULL);
                    case Groups.OverloadedException overloaded -> ApiError.throttling(ThrottlingErrors.OVERLOADED);
                    case Groups.UnavailableException ignored ->
                        ApiError.internalServerError("The service is temporarily unavailable; nothing was changed");
                    case NotAppliedException late -> ApiError.outcomeUnknown(late.getMessage());
                    case Groups.OutcomeUnknownException ignored ->
                        ApiError.outcomeUnknown("The outcome of the request is unknown");
                    case RejectedException rejected -> of(rejected.kind(), rejected.getMessage());
                    default -> null;
                });
    }

    /** The error to respond with for a rejected command. */
    public static RuntimeException of(Reply reply) {
        return reply instanceof Reply.Rejected(var kind, var message)
                ? of(kind, message)
                : new IllegalStateException("unexpected reply from the catalogue: " + reply);
    }

    private static ApiError of(Reply.Rejected.Kind kind, String message) {
        return switch (kind) {
            case RESOURCE_IN_USE -> ApiError.resourceInUse(message);
            case NOT_FOUND -> ApiError.resourceNotFound(message);
            case VALIDATION -> ApiError.validation(message);
            case ITEM_COLLECTION_SIZE_LIMIT -> ApiError.itemCollectionSizeLimitExceeded();
            case LIMIT_EXCEEDED -> ApiError.limitExceeded(message);
            case TABLE_NOT_FOUND -> ApiError.of(Type.TABLE_NOT_FOUND, message);
            case TABLE_IN_USE -> ApiError.of(Type.TABLE_IN_USE, message);
            case BACKUP_NOT_FOUND -> ApiError.of(Type.BACKUP_NOT_FOUND, message);
            case BACKUP_IN_USE -> ApiError.of(Type.BACKUP_IN_USE, message);
            case BACKUPS_UNAVAILABLE -> ApiError.of(Type.CONTINUOUS_BACKUPS_UNAVAILABLE, message);
            case RECOVERY_UNAVAILABLE -> ApiError.of(Type.POINT_IN_TIME_RECOVERY_UNAVAILABLE, message);
            case INVALID_RESTORE_TIME -> ApiError.of(Type.INVALID_RESTORE_TIME, message);
            case POLICY_NOT_FOUND -> ApiError.of(Type.POLICY_NOT_FOUND, message);
        };
    }
}
