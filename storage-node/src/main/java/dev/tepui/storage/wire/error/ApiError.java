package dev.tepui.storage.wire.error;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A DynamoDB API error, the only way in which an operation rejects a request. It has no stack trace, because it is a
 * response and not a fault.
 */
public final class ApiError extends RuntimeException {
    /** The kinds of error, with their name on the wire and their HTTP status. */
    public enum Type {
        /** The request is well-formed but invalid. */
        VALIDATION("com.amazon.coral.validate#ValidationException", 400),
        /** The body is not JSON, or a member has the wrong JSON type. */
        SERIALIZATION("com.amazon.coral.service#SerializationException", 400),
        /** No such operation, or none that this version implements. */
        UNKNOWN_OPERATION("com.amazon.coral.service#UnknownOperationException", 400),
        /** No such table. */
        RESOURCE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#ResourceNotFoundException", 400),
        /** No such table, as reported by backup operations. */
        TABLE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#TableNotFoundException", 400),
        /** No such global table of version 2017. */
        GLOBAL_TABLE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#GlobalTableNotFoundException", 400),
        /** The table is being created or deleted, as reported by backup operations. */
        TABLE_IN_USE("com.amazonaws.dynamodb.v20120810#TableInUseException", 400),
        /** The target table of a restore already exists. */
        TABLE_ALREADY_EXISTS("com.amazonaws.dynamodb.v20120810#TableAlreadyExistsException", 400),
        /** No such backup. */
        BACKUP_NOT_FOUND("com.amazonaws.dynamodb.v20120810#BackupNotFoundException", 400),
        /** The backup is being created, or a table is being restored from it. */
        BACKUP_IN_USE("com.amazonaws.dynamodb.v20120810#BackupInUseException", 400),
        /** Backups are currently unavailable. */
        CONTINUOUS_BACKUPS_UNAVAILABLE("com.amazonaws.dynamodb.v20120810#ContinuousBackupsUnavailableException", 400),
        /** The table has no recovery point. */
        POINT_IN_TIME_RECOVERY_UNAVAILABLE(
                "com.amazonaws.dynamodb.v20120810#PointInTimeRecoveryUnavailableException", 400),
        /** The table cannot be restored to the requested point in time. */
        INVALID_RESTORE_TIME("com.amazonaws.dynamodb.v20120810#InvalidRestoreTimeException", 400),
        /** The table cannot be exported at the requested point in time. */
        INVALID_EXPORT_TIME("com.amazonaws.dynamodb.v20120810#InvalidExportTimeException", 400),
        /** No such export. */
        EXPORT_NOT_FOUND("com.amazonaws.dynamodb.v20120810#ExportNotFoundException", 400),
        /** The token has been used for another export. */
        EXPORT_CONFLICT("com.amazonaws.dynamodb.v20120810#ExportConflictException", 400),
        /** No such import. */
        IMPORT_NOT_FOUND("com.amazonaws.dynamodb.v20120810#ImportNotFoundException", 400),
        /** The token has been used for another import. */
        IMPORT_CONFLICT("com.amazonaws.dynamodb.v20120810#ImportConflictException", 400),
        /** No such resource-based policy. */
        POLICY_NOT_FOUND("com.amazonaws.dynamodb.v20120810#PolicyNotFoundException", 400),
        /** The request has no credentials. */
        MISSING_AUTHENTICATION_TOKEN("com.amazon.coral.service#MissingAuthenticationTokenException", 400),
        /** A part of the signature is missing or malformed. */
        INCOMPLETE_SIGNATURE("com.amazon.coral.service#IncompleteSignatureException", 400),
        /** The signature does not match the named identity or the request. */
        INVALID_SIGNATURE("com.amazon.coral.service#InvalidSignatureException", 400),
        /** The access key is unknown. */
        UNRECOGNIZED_CLIENT("com.amazon.coral.service#UnrecognizedClientException", 400),
        /** The session has expired; the SDKs start a new one. */
        EXPIRED_TOKEN("com.amazon.coral.service#ExpiredTokenException", 400),
        /** The caller is not authorized. */
        ACCESS_DENIED("com.amazon.coral.service#AccessDeniedException", 400),
        /** A write's condition did not hold. */
        CONDITIONAL_CHECK_FAILED("com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException", 400),
        /** A transaction was cancelled and changed nothing; see the cancellation reasons. */
        TRANSACTION_CANCELED("com.amazonaws.dynamodb.v20120810#TransactionCanceledException", 400),
        /** A transaction has locked the item. */
        TRANSACTION_CONFLICT("com.amazonaws.dynamodb.v20120810#TransactionConflictException", 400),
        /** The transaction with this token is in progress. */
        TRANSACTION_IN_PROGRESS("com.amazonaws.dynamodb.v20120810#TransactionInProgressException", 400),
        /** The token has been used for another transaction. */
        IDEMPOTENT_PARAMETER_MISMATCH("com.amazonaws.dynamodb.v20120810#IdempotentParameterMismatchException", 400),
        /** A statement inserts an item whose key already exists. */
        DUPLICATE_ITEM("com.amazonaws.dynamodb.v20120810#DuplicateItemException", 400),
        /** All items of a partition key, with their entries in local secondary indexes, would be too large. */
        ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED(
                "com.amazonaws.dynamodb.v20120810#ItemCollectionSizeLimitExceededException", 400),
        /** The table exists, or is being changed. */
        RESOURCE_IN_USE("com.amazonaws.dynamodb.v20120810#ResourceInUseException", 400),
        /** A limit on concurrent operations or on a total has been exceeded. */
        LIMIT_EXCEEDED("com.amazonaws.dynamodb.v20120810#LimitExceededException", 400),
        /** The requested stream records have been trimmed. */
        TRIMMED_DATA_ACCESS("com.amazonaws.dynamodb.v20120810#TrimmedDataAccessException", 400),
        /** The shard iterator has expired. */
        EXPIRED_ITERATOR("com.amazonaws.dynamodb.v20120810#ExpiredIteratorException", 400),
        /** No such scalable target, or it has no object of that name. */
        OBJECT_NOT_FOUND("com.amazonaws.applicationautoscaling#ObjectNotFoundException", 400),
        /** The pagination token is invalid. */
        INVALID_NEXT_TOKEN("com.amazonaws.applicationautoscaling#InvalidNextTokenException", 400),
        /** More tags than a scalable target can have. */
        TOO_MANY_TAGS("com.amazonaws.applicationautoscaling#TooManyTagsException", 400),
        /** The provisioned throughput of a table or index is exceeded; the SDKs retry with backoff. */
        PROVISIONED_THROUGHPUT_EXCEEDED("com.amazonaws.dynamodb.v20120810#ProvisionedThroughputExceededException", 400),
        /** The node is overloaded or another rate limit is exceeded; the SDKs retry with backoff. */
        THROTTLING("com.amazon.coral.availability#ThrottlingException", 400),
        /** The request could not be served and changed nothing; the SDKs retry. */
        INTERNAL_SERVER_ERROR("com.amazonaws.dynamodb.v20120810#InternalServerError", 500),
        /** The same error on the wire, but a write may have been applied, so not every caller can retry safely. */
        OUTCOME_UNKNOWN("com.amazonaws.dynamodb.v20120810#InternalServerError", 500),
        /** This node is stopping; the SDKs retry on another connection. */
        SERVICE_UNAVAILABLE("com.amazon.coral.availability#ServiceUnavailableException", 503);

        private final String wireName;
        private final int status;

        Type(String wireName, int status) {
            this.wireName = wireName;
            this.status = status;
        }

        /** The value of {@code __type}. */
        public String wireName() {
            return wireName;
        }

        /** The type without its namespace, as clients name the exception; also the metrics' result label. */
        public String shortName() {
            return wireName.substring(wireName.indexOf('#') + 1);
        }

        /** The HTTP status. */
        public int status() {
            return status;
        }

        /** Whether the request was throttled and may succeed after a backoff. */
        public boolean isThrottling() {
            return this == THROTTLING || this == PROVISIONED_THROUGHPUT_EXCEEDED;
        }

        /** Whether authentication failed. All services report these errors in the same form. */
        public boolean isAuthenticationError() {
            return switch (this) {
                case MISSING_AUTHENTICATION_TOKEN,
                        INCOMPLETE_SIGNATURE,
                        INVALID_SIGNATURE,
                        UNRECOGNIZED_CLIENT,
                        EXPIRED_TOKEN -> true;
                default -> false;
            };
        }

        /** Whether authentication or authorization failed. */
        public boolean isAccessError() {
            return this == ACCESS_DENIED || isAuthenticationError();
        }

        /** The name of the message member, which the API model and the service framework capitalize differently. */
        public String messageMember() {
            return switch (this) {
                case TRANSACTION_CANCELED, TRANSACTION_IN_PROGRESS, IDEMPOTENT_PARAMETER_MISMATCH -> "Message";
                default ->
                    wireName.startsWith("com.amazon.coral.service#") && !isAuthenticationError()
                            ? "Message"
                            : "message";
            };
        }
    }

    private final Type type;
    private final transient Bytes item;
    private final transient List<CancellationReason> reasons;
    private final transient ThrottlingReason throttling;

    /**
     * The reason why an action of a transaction failed.
     *
     * @param code DynamoDB's code; "None" if the action would have succeeded
     * @param message null if there is none
     * @param item the item that failed the condition, in the value encoding; null if it was not requested or does not
     *     exist
     */
    public record CancellationReason(String code, String message, Bytes item) {
        /** For an action that would have succeeded. */
        public static final CancellationReason NONE = new CancellationReason("None", null, null);

        /** For an action that is invalid, or invalid for the item. */
        public static CancellationReason validation(String message) {
            return new CancellationReason("ValidationError", message, null);
        }

        /** For an action on an item that another transaction has locked. */
        public static CancellationReason conflict() {
            return new CancellationReason("TransactionConflict", CONFLICT, null);
        }
    }

    private static final String CONFLICT = "Transaction is ongoing for the item";

    private ApiError(Type type, String message) {
        this(type, message, null, List.of());
    }

    private ApiError(Type type, String message, Bytes item, List<CancellationReason> reasons) {
        super(Account.withLocalNames(message), null, false, false);
        this.type = type;
        this.item = item;
        this.reasons = reasons;
        this.throttling = null;
    }

    private ApiError(Type type, String message, ThrottlingReason throttling) {
        super(Account.withLocalNames(message), null, false, false);
        this.type = type;
        this.item = null;
        this.reasons = List.of();
        this.throttling = throttling;
    }

    /** An error with only a type and a message. */
    public static ApiError of(Type type, String message) {
        return new ApiError(type, message);
    }

    /** The kind of error. */
    public Type type() {
        return type;
    }

    /** The member Item: the affected item in the value encoding, or null. */
    public Bytes item() {
        return item;
    }

    /** Why a transaction was cancelled, one reason for each action; otherwise empty. */
    public List<CancellationReason> reasons() {
        return reasons;
    }

    /** The limit that a throttled request exceeded; null if unspecified. */
    public ThrottlingReason throttling() {
        return throttling;
    }

    /** An invalid request. */
    public static ApiError validation(String message) {
        return new ApiError(Type.VALIDATION, message);
    }

    /** An invalid request, with the prefix of most DynamoDB validation messages. */
    public static ApiError invalidParameter(String message) {
        return validation("One or more parameter values were invalid: " + message);
    }

    /** A parameter that DynamoDB has and this version does not. Never ignored silently. */
    public static ApiError unsupported(String parameter) {
        return validation("The parameter " + parameter + " is not supported by this version of Tepui");
    }

    /** A member has the wrong JSON type; {@code message} null means that the body is no JSON at all. */
    public static ApiError serialization(String message) {
        return new ApiError(Type.SERIALIZATION, message);
    }

    /** The request names no operation. The error has no message, as in DynamoDB. */
    public static ApiError unknownOperation() {
        return new ApiError(Type.UNKNOWN_OPERATION, null);
    }

    /** An item operation on a table that does not exist or is not ready. */
    public static ApiError tableNotFound() {
        return new ApiError(Type.RESOURCE_NOT_FOUND, "Requested resource not found");
    }

    /** A table operation on a table that does not exist. */
    public static ApiError tableNotFound(String table) {
        return new ApiError(Type.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
    }

    /** A tagging operation on a table that does not exist. */
    public static ApiError resourceArnNotFound(String arn) {
        return resourceNotFound("Requested resource not found: ResourceArn: " + arn + " not found");
    }

    /** A backup operation on a table that does not exist. */
    public static ApiError backupTableNotFound(String table) {
        return new ApiError(Type.TABLE_NOT_FOUND, "Table not found: " + table);
    }

    /**
     * The caller is not authorized to perform an action.
     *
     * @param caller the caller's ARN
     * @param action the action with its service, such as {@code dynamodb:GetItem}
     * @param resource an ARN, or {@code *}
     * @param why the end of the sentence, starting with "because" or "with"; empty if no reason is given
     */
    public static ApiError accessDenied(String caller, String action, String resource, String why) {
        return new ApiError(
                Type.ACCESS_DENIED,
                "User: " + caller + " is not authorized to perform: " + action + " on resource: " + resource
                        + (why.isEmpty() ? "" : " " + why));
    }

    /** A missing resource, with a custom message. */
    public static ApiError resourceNotFound(String message) {
        return new ApiError(Type.RESOURCE_NOT_FOUND, message);
    }

    /** A write's condition failed for {@code item}, which is null if it was not requested or does not exist. */
    public static ApiError conditionalCheckFailed(Bytes item) {
        return new ApiError(Type.CONDITIONAL_CHECK_FAILED, "The conditional request failed", item, List.of());
    }

    /** A transaction was cancelled, with one reason for each action, in order. */
    public static ApiError transactionCanceled(List<CancellationReason> reasons) {
        String codes = reasons.stream().map(CancellationReason::code).collect(Collectors.joining(", ", "[", "]"));
        return new ApiError(
                Type.TRANSACTION_CANCELED,
                "Transaction cancelled, please refer cancellation reasons for specific reasons " + codes,
                null,
                reasons);
    }

    /** A transaction has locked the item. */
    public static ApiError transactionConflict() {
        return new ApiError(Type.TRANSACTION_CONFLICT, CONFLICT);
    }

    /** The transaction with this token is in progress. */
    public static ApiError transactionInProgress() {
        return new ApiError(
                Type.TRANSACTION_IN_PROGRESS, "The transaction with the given request token is already in progress");
    }

    /** The token has been used for another transaction. */
    public static ApiError idempotentParameterMismatch() {
        return new ApiError(
                Type.IDEMPOTENT_PARAMETER_MISMATCH,
                "Specified idempotent token was used with different request parameters within the idempotency window");
    }

    /** An item with that key already exists. */
    public static ApiError duplicateItem() {
        return new ApiError(Type.DUPLICATE_ITEM, "Duplicate primary key exists in table");
    }

    /** An item collection would become too large. */
    public static ApiError itemCollectionSizeLimitExceeded() {
        return new ApiError(Type.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED, "Collection size exceeded.");
    }

    /** The table exists, or is busy. */
    public static ApiError resourceInUse(String message) {
        return new ApiError(Type.RESOURCE_IN_USE, message);
    }

    /** A limit on concurrent operations or on a total has been exceeded. */
    public static ApiError limitExceeded(String message) {
        return new ApiError(Type.LIMIT_EXCEEDED, message);
    }

    /** The requested stream records have been trimmed. */
    public static ApiError trimmedDataAccess(String message) {
        return new ApiError(Type.TRIMMED_DATA_ACCESS, message);
    }

    /** An iterator is too old. */
    public static ApiError expiredIterator(String message) {
        return new ApiError(Type.EXPIRED_ITERATOR, message);
    }

    /** Too much work in flight; nothing was done. */
    public static ApiError throttling(String message) {
        return new ApiError(Type.THROTTLING, message);
    }

    /** The capacity of a table or index is exceeded; nothing was done. {@code type} is a throttling type. */
    public static ApiError throttled(Type type, String message, ThrottlingReason reason) {
        return new ApiError(type, message, reason);
    }

    /** The request could not be served; nothing was changed. */
    public static ApiError internalServerError(String message) {
        return new ApiError(Type.INTERNAL_SERVER_ERROR, message);
    }

    /** A write may or may not have been done. */
    public static ApiError outcomeUnknown(String message) {
        return new ApiError(Type.OUTCOME_UNKNOWN, message);
    }
}
