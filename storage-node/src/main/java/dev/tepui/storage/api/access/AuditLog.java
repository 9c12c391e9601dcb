package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the audit log: one line of JSON per request, with the fields of AWS CloudTrail events, for operations on
 * tables and for denied requests. Item operations are logged only at level DEBUG. The log contains no secrets, and no
 * item data except keys. Thread-safe.
 */
public final class AuditLog {
    /** A dedicated logger, so that the audit log can be routed separately from the node's log. */
    private static final String LOGGER = "audit";

    private static final Logger FAILURES = LoggerFactory.getLogger(AuditLog.class);

    /** The rate limit for read-only and denied requests, which clients may retry indefinitely. */
    private static final int REPEATED_PER_SECOND_MAX = 50;

    private static final long MILLIS_PER_SECOND = 1_000;

    private static final Set<String> ITEM_OPERATIONS = Set.of(
            "BatchExecuteStatement",
            "BatchGetItem",
            "BatchWriteItem",
            "DeleteItem",
            "ExecuteStatement",
            "ExecuteTransaction",
            "GetItem",
            "GetRecords",
            "GetShardIterator",
            "PutItem",
            "Query",
            "Scan",
            "SearchVectors",
            "TransactGetItems",
            "TransactWriteItems",
            "UpdateItem");

    /** The table-level operations whose requests contain attribute values. */
    private static final Set<String> WITH_EXPRESSIONS =
            Set.of("ExportTableToPointInTime", "StartBulkPutItems", "UndoChanges");

    /**
     * A completed request.
     *
     * @param userAgent the client's User-Agent header; may be null
     * @param call null if the request was rejected before it was parsed
     * @param error null if the request succeeded
     * @param passed the error that would have denied the caller if the pool enforced access; null if the caller is
     *     allowed
     */
    record Event(
            Caller caller,
            String operation,
            String requestId,
            String userAgent,
            Call call,
            ApiError error,
            ApiError passed) {
        boolean isRejected() {
            return passed != null || error != null && error.type().isAccessError();
        }

        /**
         * Whether the whole request is known to have passed validation. A batch can succeed with invalid statements.
         */
        boolean isValidated() {
            boolean wasCompiled = error == null
                    || error.type() == ApiError.Type.CONDITIONAL_CHECK_FAILED
                    || error.type().isAccessError() && call.requiresPlanAuthorization();
            return wasCompiled && call.statements().stream().allMatch(RequestStatement::isValid);
        }

        boolean isReadOnly() {
            return operation.matches(
                    "(AnyScaleFrontendService\\.)?(BatchGet|Describe|Get|List|Query|Scan|Search|TransactGet).*");
        }
    }

    /** A completed request for credentials or for the caller's identity. */
    record Login(
            Caller caller, String action, String requestId, String userAgent, CredentialEndpoint.Response response) {}

    private final Logger log;
    private final String region;
    private final RequiredPermissions demands;
    private final LongSupplier epochMillis;
    private long second;
    private int repeated;
    private long omitted;

    /** @param region the region in the pool's ARNs */
    public AuditLog(String region, LongSupplier epochMillis) {
        this(LoggerFactory.getLogger(LOGGER), region, epochMillis);
    }

    /** Creates an audit log that writes to the given logger. */
    public AuditLog(Logger log, String region, LongSupplier epochMillis) {
        this.log = log;
        this.region = region;
        this.demands = new RequiredPermissions(region);
        this.epochMillis = epochMillis;
    }

    /** Whether requests for an operation are logged at the current log level. */
    boolean isEnabledFor(String operation, boolean rejected) {
        return rejected || !ITEM_OPERATIONS.contains(operation) ? log.isInfoEnabled() : log.isDebugEnabled();
    }

    void write(Event event) {
        long now = epochMillis.getAsLong();
        long before = 0;
        if (event.isRejected() || event.isReadOnly() && !ITEM_OPERATIONS.contains(event.operation())) {
            before = omittedBefore(now / MILLIS_PER_SECOND);
            if (before < 0) {
                return;
            }
        }
        String line;
        try {
            line = new String(json(event, now, before), StandardCharsets.UTF_8);
        } catch (RuntimeException failure) {
            // Does not rethrow, because the client still needs its response.
            FAILURES.error(
                    "cannot write an audit record operation={} requestId={}",
                    event.operation(),
                    event.requestId(),
                    failure);
            return;
        }
        if (event.isRejected() || !ITEM_OPERATIONS.contains(event.operation())) {
            log.info(line);
        } else {
            log.debug(line);
        }
    }

    void write(Login login) {
        long now = epochMillis.getAsLong();
        long before = log.isInfoEnabled() ? omittedBefore(now / MILLIS_PER_SECOND) : -1;
        if (before >= 0) {
            log.info(new String(json(login, now, before), StandardCharsets.UTF_8));
        }
    }

    /** The number of events omitted since the last logged one; -1 if this event must be omitted too. */
    private synchronized long omittedBefore(long now) {
        if (now != second) {
            second = now;
            repeated = 0;
        }
        if (repeated == REPEATED_PER_SECOND_MAX) {
            omitted++;
            return -1;
        }
        repeated++;
        long before = omitted;
        omitted = 0;
        return before;
    }

    private byte[] json(Event event, long now, long omittedBefore) {
        boolean scaling = event.operation().startsWith(ApiModel.SCALING);
        String name = event.operation().substring(event.operation().indexOf('.') + 1);
        JsonText out = begin(now, scaling ? "application-autoscaling" : "dynamodb", name)
                .member("sourceIPAddress", event.caller().address())
                .member("userAgent", event.userAgent());
        identity(out.name("userIdentity"), event.caller().principal());
        if (event.error() != null) {
            out.member("errorCode", event.error().type().shortName()).member("errorMessage", message(event));
        }
        if (event.passed() != null) {
            out.name("additionalEventData")
                    .beginObject()
                    .member("wouldBeRefusedFor", event.passed().type().shortName())
                    .endObject();
        }
        if (event.call() != null) {
            // Denied item requests are always logged, but their keys only if item requests are audited.
            boolean showsKeys = isEnabledFor(event.operation(), false) && event.isValidated();
            String parameters = AuditedParameters.of(
                    event.call().request().shape(), event.call().body(), showsKeys);
            if (parameters != null) {
                out.name("requestParameters").json(parameters);
            }
            resources(out.name("resources"), event);
        }
        out.member("readOnly", event.isReadOnly())
                .member("managementEvent", !ITEM_OPERATIONS.contains(event.operation()));
        return end(out, event.requestId(), omittedBefore);
    }

    private byte[] json(Login login, long now, long omittedBefore) {
        JsonText out = begin(now, "sts", login.action())
                .member("sourceIPAddress", login.caller().address())
                .member("userAgent", login.userAgent());
        Principal who = login.response().principal();
        identity(out.name("userIdentity"), who == null ? login.caller().principal() : who);
        out.member(
                        "errorCode",
                        login.response().isOk() ? null : login.response().result())
                .member("readOnly", true)
                .member("managementEvent", true);
        return end(out, login.requestId(), omittedBefore);
    }

    private JsonText begin(long now, String service, String name) {
        Instant time = Instant.ofEpochMilli(now).truncatedTo(ChronoUnit.SECONDS);
        return new JsonText()
                .beginObject()
                .member("eventTime", time.toString())
                .member("eventSource", service + ".amazonaws.com")
                .member("eventName", name)
                .member("awsRegion", region);
    }

    private static byte[] end(JsonText out, String requestId, long omittedBefore) {
        UUID eventId = UUID.nameUUIDFromBytes(requestId.getBytes(StandardCharsets.UTF_8));
        out.member("requestID", requestId).member("eventID", eventId.toString());
        if (omittedBefore > 0) {
            out.member("omittedEvents", omittedBefore);
        }
        return out.endObject().toBytes();
    }

    /** Authentication errors can quote a session token, and the errors of item requests can quote values. */
    private static String message(Event event) {
        ApiError.Type type = event.error().type();
        boolean canQuoteValues = ITEM_OPERATIONS.contains(event.operation())
                ? !type.isAccessError()
                : type == ApiError.Type.VALIDATION && WITH_EXPRESSIONS.contains(event.operation());
        return type.isAuthenticationError() || canQuoteValues
                ? null
                : event.error().getMessage();
    }

    private static void identity(JsonText out, Principal principal) {
        out.beginObject();
        switch (principal) {
            case Principal.Anonymous unknownPeer -> out.member("type", "Unknown");
            case Principal.Root root ->
                out.member("type", "Root")
                        .member("principalId", principal.account().id())
                        .member("arn", root.arn());
            case Principal.ServiceAccount account ->
                out.member("type", "AssumedRole")
                        .member("principalId", account.user())
                        .member("arn", account.arn());
        }
        if (principal instanceof Principal.ServiceAccount session && session.chain() != null) {
            out.name("sessionContext")
                    .beginObject()
                    .member(
                            "sourceIdentity",
                            session.chain().links().getFirst().caller().user())
                    .member("originalCaller", session.chain().originalCaller())
                    .endObject();
        }
        out.member(
                        "accountId",
                        principal instanceof Principal.Anonymous
                                ? null
                                : principal.account().id())
                .member("accessKeyId", principal.accessKeyId())
                .endObject();
    }

    private void resources(JsonText out, Event event) {
        out.beginArray();
        List<String> arns = demands.of(event.operation(), event.call()).stream()
                .map(RequiredPermission::resource)
                .filter(resource -> resource.startsWith("arn:"))
                .distinct()
                .toList();
        for (String arn : arns) {
            String type = arn.contains("/stream/") ? "AWS::DynamoDB::Stream" : "AWS::DynamoDB::Table";
            out.beginObject().member("ARN", arn).member("type", type).endObject();
        }
        out.endArray();
    }
}
