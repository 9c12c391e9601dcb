package dev.tepui.storage.wire.error;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An error as the DynamoDB API tells it: the only way in which an operation says no. Carries no stack trace, because it
 * is an answer and not a fault.
 */
public final class ApiError extends RuntimeException {
    /** The kinds of error, with their name on the wire and their HTTP status. */
    public enum Type {
        /** The request is understood and refused. */
        VALIDATION("com.amazon.coral.validate#ValidationException", 400),
        /** The body is not JSON, or a member has the wrong JSON type. */
        SERIALIZATION("com.amazon.coral.service#SerializationException", 400),
        /** No such operation, or none that this version implements. */
        UNKNOWN_OPERATION("com.amazon.coral.service#UnknownOperationException", 400),
        /** No such table. */
        RESOURCE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#ResourceNotFoundException", 400),
        /** No such table, as the operations on backups say it. */
        TABLE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#TableNotFoundException", 400),
        /** No such table of the version of 2017. */
        GLOBAL_TABLE_NOT_FOUND("com.amazonaws.dynamodb.v20120810#GlobalTableNotFoundException", 400),
        /** The table is being made or deleted, as the operations on backups say it. */
        TABLE_IN_USE("com.amazonaws.dynamodb.v20120810#TableInUseException", 400),
        /** A table cannot be restored under that name. */
        TABLE_ALREADY_EXISTS("com.amazonaws.dynamodb.v20120810#TableAlreadyExistsException", 400),
        /** No such backup. */
        BACKUP_NOT_FOUND("com.amazonaws.dynamodb.v20120810#BackupNotFoundException", 400),
        /** The backup is being made, or a table restored from it. */
        BACKUP_IN_USE("com.amazonaws.dynamodb.v20120810#BackupInUseException", 400),
        /** Nothing can be backed up now. */
        CONTINUOUS_BACKUPS_UNAVAILABLE("com.amazonaws.dynamodb.v20120810#ContinuousBackupsUnavailableException", 400),
        /** The table cannot be restored to any moment. */
        POINT_IN_TIME_RECOVERY_UNAVAILABLE(
                "com.amazonaws.dynamodb.v20120810#PointInTimeRecoveryUnavailableException", 400),
        /** The table cannot be restored to that moment. */
        INVALID_RESTORE_TIME("com.amazonaws.dynamodb.v20120810#InvalidRestoreTimeException", 400),
        /** The table cannot be exported as it was then. */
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
        /** Nobody says who sends the request. */
        MISSING_AUTHENTICATION_TOKEN("com.amazon.coral.service#MissingAuthenticationTokenException", 400),
        /** A part of what says it is missing, or has no meaning. */
        INCOMPLETE_SIGNATURE("com.amazon.coral.service#IncompleteSignatureException", 400),
        /** The signature is none of whom the request names, or for something else. */
        INVALID_SIGNATURE("com.amazon.coral.service#InvalidSignatureException", 400),
        /** Nobody has that key. */
        UNRECOGNIZED_CLIENT("com.amazon.coral.service#UnrecognizedClientException", 400),
        /** The session is over; the SDKs begin another one. */
        EXPIRED_TOKEN("com.amazon.coral.service#ExpiredTokenException", 400),
        /** Not the caller's. */
        ACCESS_DENIED("com.amazon.coral.service#AccessDeniedException", 400),
        /** A write's condition did not hold. */
        CONDITIONAL_CHECK_FAILED("com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException", 400),
        /** A transaction was not possible: nothing was changed; the reasons say why. */
        TRANSACTION_CANCELED("com.amazonaws.dynamodb.v20120810#TransactionCanceledException", 400),
        /** A transaction has locked the item. */
        TRANSACTION_CONFLICT("com.amazonaws.dynamodb.v20120810#TransactionConflictException", 400),
        /** The transaction with this token is under way. */
        TRANSACTION_IN_PROGRESS("com.amazonaws.dynamodb.v20120810#TransactionInProgressException", 400),
        /** The token has been used for another transaction. */
        IDEMPOTENT_PARAMETER_MISMATCH("com.amazonaws.dynamodb.v20120810#IdempotentParameterMismatchException", 400),
        /** There is an item already where a statement wants to store a new one. */
        DUPLICATE_ITEM("com.amazonaws.dynamodb.v20120810#DuplicateItemException", 400),
        /** All items of a partition key, with their entries in local secondary indexes, would be too large. */
        ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED(
                "com.amazonaws.dynamodb.v20120810#ItemCollectionSizeLimitExceededException", 400),
        /** The table exists, or is being changed. */
        RESOURCE_IN_USE("com.amazonaws.dynamodb.v20120810#ResourceInUseException", 400),
        /** Too much of something at a time, or altogether. */
        LIMIT_EXCEEDED("com.amazonaws.dynamodb.v20120810#LimitExceededException", 400),
        /** What a stream's client wants to read on from is gone. */
        TRIMMED_DATA_ACCESS("com.amazonaws.dynamodb.v20120810#TrimmedDataAccessException", 400),
        /** A stream's client has kept its iterator too long. */
        EXPIRED_ITERATOR("com.amazonaws.dynamodb.v20120810#ExpiredIteratorException", 400),
        /** No such scalable target, or nothing of that name that belongs to it. */
        OBJECT_NOT_FOUND("com.amazonaws.applicationautoscaling#ObjectNotFoundException", 400),
        /** Nobody has given out that token for the next page. */
        INVALID_NEXT_TOKEN("com.amazonaws.applicationautoscaling#InvalidNextTokenException", 400),
        /** More tags than a scalable target can have. */
        TOO_MANY_TAGS("com.amazonaws.applicationautoscaling#TooManyTagsException", 400),
        /** The units that a table or an index has provisioned are used up; the SDKs try again after a pause. */
        PROVISIONED_THROUGHPUT_EXCEEDED("com.amazonaws.dynamodb.v20120810#ProvisionedThroughputExceededException", 400),
        /** Too much work in flight, or any other limit of what is done in a second; the SDKs try again likewise. */
        THROTTLING("com.amazon.coral.availability#ThrottlingException", 400),
        /** Nobody could answer, and nothing was changed; the SDKs try again. */
        INTERNAL_SERVER_ERROR("com.amazonaws.dynamodb.v20120810#InternalServerError", 500),
        /** The same to SDKs, but a write may or may not have been done: not everybody may try again. */
        OUTCOME_UNKNOWN("com.amazonaws.dynamodb.v20120810#InternalServerError", 500),
        /** This node is stopping; the SDKs try again, on another connection. */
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

        /** Whether the same request may succeed after a pause, because there was too much at a time. */
        public boolean isThrottling() {
            return this == THROTTLING || this == PROVISIONED_THROUGHPUT_EXCEEDED;
        }

        /** Whether nobody knows who sends the request: all services tell that in the same form. */
        public boolean isAboutSender() {
            return switch (this) {
                case MISSING_AUTHENTICATION_TOKEN,
                        INCOMPLETE_SIGNATURE,
                        INVALID_SIGNATURE,
                        UNRECOGNIZED_CLIENT,
                        EXPIRED_TOKEN -> true;
                default -> false;
            };
        }

        /** Whether the same request might be answered if somebody else sent it. */
        public boolean isAboutAccess() {
            return this == ACCESS_DENIED || isAboutSender();
        }

        /** The member that holds the text is spelled in two ways, in the API's model and by the service's framework. */
        public String messageMember() {
            return switch (this) {
                case TRANSACTION_CANCELED, TRANSACTION_IN_PROGRESS, IDEMPOTENT_PARAMETER_MISMATCH -> "Message";
                default -> wireName.startsWith("com.amazon.coral.service#") && !isAboutSender() ? "Message" : "message";
            };
        }
    }

    private final Type type;
    private final transient Bytes item;
    private final transient List<CancellationReason> reasons;
    private final transient ThrottlingReason throttling;

    /**
     * Why an action of a transaction was not possible.
     *
     * @param code DynamoDB's; "None" when the action would have been possible
     * @param message null when there is nothing to say
     * @param item the item that did not meet the condition, in the value encoding; null when it was not asked for or is
     *     not there
     */
    public record CancellationReason(String code, String message, Bytes item) {
        /** Of an action that would have been possible. */
        public static final CancellationReason NONE = new CancellationReason("None", null, null);

        /** Of an action that is wrong in itself, or does not fit the item. */
        public static CancellationReason validation(String message) {
            return new CancellationReason("ValidationError", message, null);
        }

        /** Of an action on an item of another transaction. */
        public static CancellationReason conflict() {
            return new CancellationReason("TransactionConflict", CONFLICT, null);
        }
    }

    private static final String CONFLICT = "Transaction is ongoing for the item";

    private ApiError(Type type, String message) {
        this(type, message, null, List.of());
    }

    private ApiError(Type type, String message, Bytes item, List<CancellationReason> reasons) {
        super(message, null, false, false);
        this.type = type;
        this.item = item;
        this.reasons = reasons;
        this.throttling = null;
    }

    private ApiError(Type type, String message, ThrottlingReason throttling) {
        super(message, null, false, false);
        this.type = type;
        this.item = null;
        this.reasons = List.of();
        this.throttling = throttling;
    }

    /** An error of which the type and a text are all that there is to say. */
    public static ApiError of(Type type, String message) {
        return new ApiError(type, message);
    }

    /** The kind of error. */
    public Type type() {
        return type;
    }

    /** The item that the error is about, in the value encoding, or null: the member Item. */
    public Bytes item() {
        return item;
    }

    /** Why a transaction was cancelled, one reason for each action; otherwise empty. */
    public List<CancellationReason> reasons() {
        return reasons;
    }

    /** Which limit a throttled request has met; null when there is nothing to say about it. */
    public ThrottlingReason throttling() {
        return throttling;
    }

    /** A refused request. */
    public static ApiError validation(String message) {
        return new ApiError(Type.VALIDATION, message);
    }

    /** A refused request whose text begins as most of DynamoDB's do. */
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

    /** The target names no operation of this version. Without a text, as the service says it. */
    public static ApiError unknownOperation() {
        return new ApiError(Type.UNKNOWN_OPERATION, null);
    }

    /** An item operation on a table that is not there (or not ready). */
    public static ApiError tableNotFound() {
        return new ApiError(Type.RESOURCE_NOT_FOUND, "Requested resource not found");
    }

    /** A table operation on a table that is not there. */
    public static ApiError tableNotFound(String table) {
        return new ApiError(Type.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
    }

    /** A tagging operation on a table that does not exist. */
    public static ApiError resourceArnNotFound(String arn) {
        return resourceNotFound("Requested resource not found: ResourceArn: " + arn + " not found");
    }

    /** An operation on backups of a table that is not there. */
    public static ApiError backupTableNotFound(String table) {
        return new ApiError(Type.TABLE_NOT_FOUND, "Table not found: " + table);
    }

    /**
     * Somebody may not do what he wants.
     *
     * @param caller his ARN
     * @param action with its service, such as {@code dynamodb:GetItem}
     * @param resource an ARN, or {@code *}
     * @param why the end of the sentence, from "because" or "with" on; empty when there is no reason to tell
     */
    public static ApiError accessDenied(String caller, String action, String resource, String why) {
        return new ApiError(
                Type.ACCESS_DENIED,
                "User: " + caller + " is not authorized to perform: " + action + " on resource: " + resource
                        + (why.isEmpty() ? "" : " " + why));
    }

    /** Any other text about something that is not there. */
    public static ApiError resourceNotFound(String message) {
        return new ApiError(Type.RESOURCE_NOT_FOUND, message);
    }

    /** A write's condition did not hold for {@code item}, which is null when it was not asked for or is not there. */
    public static ApiError conditionalCheckFailed(Bytes item) {
        return new ApiError(Type.CONDITIONAL_CHECK_FAILED, "The conditional request failed", item, List.of());
    }

    /** A transaction was not possible, for those reasons: one for each action, in order. */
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

    /** The transaction with this token is under way. */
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

    /** There is an item with that key already. */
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

    /** Too much of something at a time, or altogether. */
    public static ApiError limitExceeded(String message) {
        return new ApiError(Type.LIMIT_EXCEEDED, message);
    }

    /** Records that a client wants to read are gone. */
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

    /** The capacity of a table or an index is used up; nothing was done. {@code type} is one that throttles. */
    public static ApiError throttled(Type type, String message, ThrottlingReason reason) {
        return new ApiError(type, message, reason);
    }

    /** Nobody could answer; nothing was changed. */
    public static ApiError internalServerError(String message) {
        return new ApiError(Type.INTERNAL_SERVER_ERROR, message);
    }

    /** A write may or may not have been done. */
    public static ApiError outcomeUnknown(String message) {
        return new ApiError(Type.OUTCOME_UNKNOWN, message);
    }

    /** The node is stopping; nothing was done. */
    public static ApiError serviceUnavailable() {
        return new ApiError(Type.SERVICE_UNAVAILABLE, "The service is unavailable. Please try again.");
    }
}
