package dev.tepui.storage.feature.dax.client;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.NamedTable;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import java.util.List;

/**
 * Encodes errors as DAX does: as a sequence of codes, from general to specific. Clients use the codes to choose the
 * exception and to decide whether to retry.
 */
public final class DaxErrors {
    /** The first code of errors that the client may retry because the request had no effect. */
    private static final int RETRYABLE = 1;

    /** The first code of all other errors. The last code identifies those that are retryable anyway. */
    private static final int NOT_RETRYABLE = 4;

    /** The client signs again before its next request. */
    private static final int NOT_RECOGNISED = 32;

    /** The client signs again, and retries this request automatically. */
    private static final int SIGN_AGAIN = 33;

    /** Makes all clients retry reads and writes. */
    private static final int REPEATED_STATUS = 503;

    /** Makes no client retry, whereas 500 would. */
    private static final int UNKNOWN_STATUS = 504;

    private DaxErrors() {}

    /**
     * Writes an error response.
     *
     * @param tables the table of each action of a transaction; empty for other requests
     * @throws dev.tepui.storage.feature.dax.value.UnknownListException if an item's attribute list is not known yet
     */
    public static void write(ApiError error, String requestId, List<NamedTable> tables, CborWriter out) {
        List<Integer> codes = codes(error.type());
        out.beginArray(codes.size());
        codes.forEach(out::number);
        out.endArray();
        out.text(error.getMessage() == null ? "" : error.getMessage());
        List<CancellationReason> reasons = error.reasons();
        out.beginArray(reasons.isEmpty() ? 3 : 4)
                .text(requestId)
                .text(error.type().shortName())
                .number(status(error.type()));
        if (!reasons.isEmpty()) {
            out.beginArray(3 * reasons.size());
            for (int i = 0; i < reasons.size(); i++) {
                write(reasons.get(i), out);
                if (reasons.get(i).item() == null) {
                    out.nil();
                } else {
                    Bytes item = reasons.get(i).item();
                    tables.get(i).writeAttributes(ItemCodec.decode(item.array()).attributes(), out);
                }
            }
            out.endArray();
        }
        out.endArray();
    }

    private static void write(CancellationReason reason, CborWriter out) {
        out.text(reason.code());
        if (reason.message() == null) {
            out.nil();
        } else {
            out.text(reason.message());
        }
    }

    /** 37, 38 and 39 denote DynamoDB errors. An error without its own code is identified by its name. */
    static List<Integer> codes(ApiError.Type type) {
        return switch (type) {
            case MISSING_AUTHENTICATION_TOKEN, EXPIRED_TOKEN -> ofSender(SIGN_AGAIN);
            case INCOMPLETE_SIGNATURE, INVALID_SIGNATURE, UNRECOGNIZED_CLIENT -> ofSender(NOT_RECOGNISED);
            case INTERNAL_SERVER_ERROR, SERVICE_UNAVAILABLE -> List.of(RETRYABLE, 37, 38, 39);
            case PROVISIONED_THROUGHPUT_EXCEEDED -> ofOperation(40);
            case RESOURCE_NOT_FOUND -> ofOperation(41);
            case CONDITIONAL_CHECK_FAILED -> ofOperation(43);
            case RESOURCE_IN_USE -> ofOperation(45);
            case VALIDATION -> ofOperation(46);
            case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> ofOperation(48);
            case LIMIT_EXCEEDED -> ofOperation(49);
            case THROTTLING -> ofOperation(50);
            case TRANSACTION_CONFLICT -> ofOperation(57);
            case TRANSACTION_CANCELED -> ofOperation(58);
            case TRANSACTION_IN_PROGRESS -> ofOperation(59);
            case IDEMPOTENT_PARAMETER_MISMATCH -> ofOperation(60);
            default -> List.of(NOT_RETRYABLE, 37, 38, 39);
        };
    }

    /**
     * The status decides for errors without their own code. DAX has a code for internal errors, but with it the Java
     * client retries every write, even one that may have been applied.
     */
    static int status(ApiError.Type type) {
        return switch (type) {
            case INTERNAL_SERVER_ERROR, SERVICE_UNAVAILABLE -> REPEATED_STATUS;
            case OUTCOME_UNKNOWN -> UNKNOWN_STATUS;
            default -> type.status();
        };
    }

    private static List<Integer> ofSender(int code) {
        return List.of(NOT_RETRYABLE, 23, 31, code);
    }

    private static List<Integer> ofOperation(int code) {
        return List.of(NOT_RETRYABLE, 37, 38, 39, code);
    }
}
