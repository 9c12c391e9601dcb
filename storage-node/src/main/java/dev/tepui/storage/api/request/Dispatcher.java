package dev.tepui.storage.api.request;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ThrottlingReason;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves a request's target to an operation, parses its body into a {@link Call}, and converts failures to error
 * responses. Thread-safe.
 */
public final class Dispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final int SHOWN_TARGET_MAX_CHARACTERS = 128;

    private final Operations operations;
    private final TableUsageObserver usage;
    private final Admission admission;

    public Dispatcher(Operations operations, TableUsageObserver usage, Admission admission) {
        this.admission = admission;
        this.usage = usage;
        this.operations = operations;
    }

    /** The operation that an X-Amz-Target names, or null. */
    public Operations.Entry find(String target) {
        return operations.find(target);
    }

    /** The operation with this name, which must exist. */
    public Operations.Entry named(String operation) {
        return operations.named(operation);
    }

    /** Parses a request. Throws if it violates its shape. */
    public Call read(Caller caller, Operations.Entry entry, byte[] body, RequestMemory memory) {
        Structure request = RequestReader.read(entry.shape(), body, body.length, memory.parsed());
        Call call = new Call(caller, request, body, memory, usage);
        call.setOperation(entry.operation());
        return call;
    }

    /** Creates the call for a request that was parsed earlier. */
    public Call repeat(Caller caller, Structure request, byte[] body, RequestMemory memory) {
        return new Call(caller, request, body, memory, usage);
    }

    /** Subjects a parsed request to admission. The caller must end the result. */
    public RequestAdmission requireAdmission(Call call, RequestOrigin origin, Timeline time) {
        return call.requireAdmission(admission, origin, time);
    }

    /**
     * The error for a request with an unknown target. As in DynamoDB, invalid JSON is reported first. Unlike
     * DynamoDB's, the error names the target, because SDKs print only "UnknownError" for an error without a message.
     */
    public static ApiError unknownOperation(String targetOrNull, byte[] body) {
        if (body.length > 0 && !RequestReader.isJson(body)) {
            return ApiError.serialization(null);
        }
        if (targetOrNull == null || targetOrNull.isEmpty()) {
            return ApiError.unknownOperation();
        }
        String shown = targetOrNull.substring(0, Math.min(targetOrNull.length(), SHOWN_TARGET_MAX_CHARACTERS));
        return ApiError.of(
                ApiError.Type.UNKNOWN_OPERATION,
                "The operation " + shown + " is not supported by this version of Tepui");
    }

    /** The error to respond with for a failure. A bug is logged and reported as an internal error. */
    public static ApiError toError(Throwable failure, String operation, String requestId) {
        return ApiErrorMapper.toApiError(failure).orElseGet(() -> {
            LOG.error(
                    "a request failed with an internal error operation={} requestId={}", operation, requestId, failure);
            return ApiError.outcomeUnknown("Internal server error");
        });
    }

    /** Writes an error's body in the format of the operation's AWS service. */
    public static void write(JsonOutput out, ApiError error, String operation) {
        if (operation.startsWith(ApiModel.SCALING)) {
            out.beginObject()
                    .member("__type", error.type().shortName())
                    .member(error.type().isAuthenticationError() ? "message" : "Message", error.getMessage())
                    .endObject();
        } else {
            write(out, error);
        }
    }

    /** Writes an error's body as DynamoDB does. */
    public static void write(JsonOutput out, ApiError error) {
        out.beginObject()
                .member("__type", error.type().wireName())
                .member(error.type().messageMember(), error.getMessage());
        if (error.item() != null) {
            out.name("Item");
            out.item(error.item());
        }
        if (error.throttling() != null) {
            write(out.name(reasonsMember(error.type())), error.throttling());
        }
        if (!error.reasons().isEmpty()) {
            out.name("CancellationReasons").beginArray();
            error.reasons().forEach(reason -> write(out, reason));
            out.endArray();
        }
        out.endObject();
    }

    /** DynamoDB spells this member in two ways, and SDKs find it only under the expected one. */
    private static String reasonsMember(ApiError.Type type) {
        return type == ApiError.Type.THROTTLING ? "throttlingReasons" : "ThrottlingReasons";
    }

    private static void write(JsonOutput out, ThrottlingReason reason) {
        out.beginArray()
                .beginObject()
                .member("reason", reason.reason())
                .member("resource", reason.resource())
                .endObject()
                .endArray();
    }

    private static void write(JsonOutput out, ApiError.CancellationReason reason) {
        out.beginObject().member("Code", reason.code()).member("Message", reason.message());
        if (reason.item() != null) {
            out.name("Item");
            out.item(reason.item());
        }
        out.endObject();
    }
}
