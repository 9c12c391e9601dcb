package dev.tepui.storage.api.access;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and authorizes every API request before it is dispatched. Delegates to {@link Authentication} and
 * {@link Authorization}, and enforces their results according to the pool's mode. Thread-safe.
 */
public final class AccessGate {
    private static final Logger LOG = LoggerFactory.getLogger(AccessGate.class);
    private static final CompletionStage<Void> PERMITTED = CompletableFuture.completedFuture(null);

    /** The limiter key for failed logins, which are counted separately because the client has no access key yet. */
    private static final String LOGIN = "login";

    private static final ApiError LOGIN_FAILED = ApiError.of(ApiError.Type.UNRECOGNIZED_CLIENT, null);

    /**
     * The dependencies of the gate.
     *
     * @param settings may change at any time
     * @param logins null if this server issues no credentials
     * @param epochMillis the clock that signatures are checked against; every response reports it, so that clients can
     *     correct their clock skew
     */
    public record Parts(
            Supplier<AccessSettings> settings,
            Authentication authentication,
            Authorization authorization,
            CredentialEndpoint logins,
            LongSupplier epochMillis) {
        /** The parts of a server that allows every request. */
        public static Parts open() {
            return new Parts(
                    () -> AccessSettings.OPEN,
                    (head, service) -> received -> Principal.Anonymous.INSTANCE,
                    Authorization.OPEN,
                    null,
                    System::currentTimeMillis);
        }
    }

    private final Parts parts;
    private final DenialObserver rejections;
    private final AuditLog audit;
    private final AuthenticationFailureLimiter limit;

    /**
     * @param rejections is notified of requests that are denied, or would be
     * @param audit records the outcome of requests
     */
    public AccessGate(Parts parts, DenialObserver rejections, AuditLog audit) {
        this.parts = parts;
        this.rejections = rejections;
        this.audit = audit;
        this.limit = new AuthenticationFailureLimiter(parts.epochMillis());
    }

    /** The endpoint that issues credentials; null if there is none. */
    public CredentialEndpoint logins() {
        return parts.logins();
    }

    /** Whether unauthenticated requests are currently denied. */
    public boolean requiresAuthentication() {
        return parts.settings().get().mode() == Mode.REQUIRED;
    }

    /** See {@link Parts}. */
    public long epochMillis() {
        return parts.epochMillis().getAsLong();
    }

    /**
     * Called when a request's headers have arrived. Does not throw: the result reports a rejection.
     *
     * @param head evaluated only if needed
     * @param unknownPeer the caller, as far as the connection identifies it
     * @param service the service that the request must be signed for
     * @param operation the operation name, for reports of denied requests
     */
    public AccessCheck begin(Supplier<RequestHead> head, Caller unknownPeer, String service, String operation) {
        return begin(parts.authentication(), head, unknownPeer, service, operation);
    }

    /**
     * Begins a request on a connection that is signed once for many requests.
     *
     * @param connection the result of {@link #connection}, which must have seen no other head than this one
     */
    public AccessCheck begin(
            Authentication connection,
            Supplier<RequestHead> head,
            Caller unknownPeer,
            String service,
            String operation) {
        return new AccessCheck(parts.settings().get().mode(), connection, head, unknownPeer, service, operation);
    }

    /** Begins a request that must be authenticated and authorized whatever the pool's mode is. */
    public AccessCheck beginEnforced(Supplier<RequestHead> head, Caller unknownPeer, String service, String operation) {
        return new AccessCheck(Mode.REQUIRED, parts.authentication(), head, unknownPeer, service, operation);
    }

    /**
     * Authorizes the stored request of a running job again, as {@link Authorization#permit} does, if that is enforced.
     */
    public CompletionStage<PlanAuthorizer> reauthorize(Call call, Operations.Entry entry) {
        Mode mode = parts.settings().get().mode();
        ApiError denial = denialOfAccount(call.caller(), mode);
        if (denial != null) {
            return CompletableFuture.failedFuture(denial);
        }
        if (mode != Mode.REQUIRED) {
            return CompletableFuture.completedFuture(null);
        }
        return call.caller().principal() instanceof Principal.Anonymous
                ? CompletableFuture.failedFuture(ApiError.of(
                        ApiError.Type.ACCESS_DENIED,
                        "An unauthenticated client started the job, and the pool now requires authentication"))
                : ifActive(call.caller(), tenants -> parts.authorization().permit(call, entry));
    }

    /**
     * Creates the authentication for a connection whose client signs once for many requests. Call it for each new
     * signature.
     */
    public Authentication connection() {
        return new ConnectionAuthentication(parts);
    }

    /**
     * Handles a request for credentials or for the caller's identity.
     *
     * @param action the requested action, for the audit log
     * @param asked produces the response
     * @throws ApiError a throttling error if the client has failed too often
     */
    public CompletionStage<CredentialEndpoint.Response> logIn(
            Supplier<RequestHead> head,
            Caller unknownPeer,
            String action,
            String requestId,
            Supplier<CompletionStage<CredentialEndpoint.Response>> asked) {
        limit.check(unknownPeer.address(), () -> LOGIN);
        String userAgent = head.get().header("user-agent");
        return awaitTenantsOfKeys().thenCompose(known -> asked.get()).thenApply(response -> {
            if (response.principal() == null) {
                limit.recordFailure(unknownPeer.address(), LOGIN, LOGIN_FAILED);
            }
            audit.write(new AuditLog.Login(unknownPeer, action, requestId, userAgent, response));
            return response;
        });
    }

    /** A tenant must never be served without authorization. Null if the caller may be served. */
    private static ApiError denialOfAccount(Caller caller, Mode mode) {
        Account account = caller.principal().account();
        return account.isTenant() && mode != Mode.REQUIRED ? notShared(account) : null;
    }

    private static ApiError notShared(Account account) {
        return ApiError.of(ApiError.Type.ACCESS_DENIED, Tenants.notShared(account));
    }

    private <T> CompletionStage<T> ifActive(Caller caller, Function<Tenants, CompletionStage<T>> decision) {
        return caller.principal() instanceof Principal.ServiceAccount session && session.chain() != null
                ? parts.authorization()
                        .verifySession(session)
                        .thenCompose(verified -> ifAccountIsActive(caller, decision))
                : ifAccountIsActive(caller, decision);
    }

    /** Only the latest registry can deny an account, because a restarted member may not know it yet. */
    private <T> CompletionStage<T> ifAccountIsActive(Caller caller, Function<Tenants, CompletionStage<T>> decision) {
        Account account = caller.principal().account();
        Tenants known = parts.authorization().tenants();
        return known.isActive(account)
                ? decision.apply(known)
                : parts.authorization()
                        .latestTenants()
                        .thenCompose(latest -> latest.isActive(account)
                                ? decision.apply(latest)
                                : CompletableFuture.failedFuture(notShared(account)));
    }

    /** A login on a member that does not know a tenant yet would start a session in the owner's account. */
    private CompletionStage<?> awaitTenantsOfKeys() {
        Tenants known = parts.authorization().tenants();
        return parts.settings().get().keys().stream().allMatch(key -> known.isActive(key.account()))
                ? PERMITTED
                : parts.authorization().latestTenants();
    }

    /** The access check of one request. Not thread-safe: use it from one thread at a time. */
    public final class AccessCheck {
        private final Mode mode;
        private final Supplier<RequestHead> arrived;
        private final Caller unknownPeer;
        private final String operation;
        private final RequestHead head;
        private Authentication.Claim claim;
        private ApiError rejection;
        private Caller caller;
        /** The error that would deny the request if the pool enforced access. */
        private volatile ApiError observedDenial;

        AccessCheck(
                Mode ofPool,
                Authentication authentication,
                Supplier<RequestHead> arrived,
                Caller unknownPeer,
                String service,
                String operation) {
            this.head = ofPool == Mode.NONE ? null : arrived.get();
            // Decided before the signature is checked, so that an expired read-only session cannot write either.
            this.mode =
                    ofPool == Mode.OBSERVE && AuthorizationHeader.isOfReadOnlySession(head) ? Mode.REQUIRED : ofPool;
            this.arrived = arrived;
            this.unknownPeer = unknownPeer;
            this.caller = unknownPeer;
            this.operation = operation;
            if (mode == Mode.NONE) {
                return;
            }
            try {
                claim = authentication.begin(head, service);
                if (mode == Mode.REQUIRED) {
                    limit.check(unknownPeer.address(), () -> AuthorizationHeader.accessKeyId(head));
                }
            } catch (ApiError rejected) {
                rejection = rejected;
            }
        }

        /** Whether the request is denied regardless of its body, which then need not be buffered. */
        public boolean isRejected() {
            return rejection != null && mode == Mode.REQUIRED;
        }

        /**
         * Authenticates the request and returns its caller. Call once.
         *
         * @param received the body exactly as it was received
         * @throws ApiError if the caller is denied
         */
        public Caller authenticate(byte[] received) {
            if (mode == Mode.NONE) {
                return unknownPeer;
            }
            try {
                if (rejection != null) {
                    throw rejection;
                }
                caller = as(claim.verify(received));
            } catch (ApiError rejected) {
                String named = AuthorizationHeader.accessKeyId(head);
                caller = as(new Principal.Anonymous(named));
                reject(caller, limited(rejected, named));
                return unknownPeer;
            }
            ApiError denial = denialOfAccount(caller, mode);
            if (denial != null) {
                rejections.rejected(caller, operation, denial, false);
                throw denial;
            }
            return caller;
        }

        private Caller as(Principal principal) {
            return new Caller(principal, unknownPeer.host(), unknownPeer.address(), unknownPeer.secure());
        }

        /** Counts by access key only if the key exists, because a client can invent any number of key IDs. */
        private ApiError limited(ApiError rejected, String accessKeyId) {
            return mode == Mode.REQUIRED
                    ? limit.recordFailure(unknownPeer.address(), claim == null ? null : accessKeyId, rejected)
                    : rejected;
        }

        /**
         * Completes when the call may proceed, or fails with the {@code ApiError} that denies it. In Observe mode, the
         * call never waits for the decision.
         */
        public CompletionStage<Void> permit(Call call, Operations.Entry entry) {
            ApiError foreign = mode == Mode.REQUIRED ? null : foreignArn(call, entry);
            if (foreign != null) {
                return CompletableFuture.failedFuture(foreign);
            }
            if (mode == Mode.NONE) {
                return PERMITTED;
            }
            CompletableFuture<PlanAuthorizer> decided = ifActive(call.caller(), tenants -> {
                        if (mode == Mode.REQUIRED) {
                            call.widenScope(tenants);
                            ApiError unreachable = foreignArn(call, entry);
                            if (unreachable != null) {
                                return CompletableFuture.<PlanAuthorizer>failedFuture(unreachable);
                            }
                        }
                        return parts.authorization().permit(call, entry);
                    })
                    .toCompletableFuture();
            boolean startsAfterwards = mode == Mode.REQUIRED || decided.isDone();
            return enforce(call.caller(), decided.thenAccept(authorizer -> {
                if (authorizer != null && startsAfterwards) {
                    // An operation can submit a plan twice, but one request counts as one denial.
                    call.requirePlanAuthorization(plans ->
                            observedDenial != null ? PERMITTED : enforce(call.caller(), authorizer.authorize(plans)));
                }
            }));
        }

        private ApiError foreignArn(Call call, Operations.Entry entry) {
            return ForeignArns.rejection(
                    call, entry, () -> AuthorizationHeader.region(head == null ? arrived.get() : head));
        }

        /**
         * Authorizes an authenticated caller to look up the key and attribute names of items; see
         * {@link Authorization}.
         */
        public CompletionStage<Void> permit(ItemAccessKind use, String tableOrNull) {
            return mode == Mode.NONE
                    ? PERMITTED
                    : enforce(
                            caller,
                            ifActive(caller, tenants -> parts.authorization().permit(caller, use, tableOrNull)));
        }

        private CompletionStage<Void> enforce(Caller asking, CompletionStage<Void> decided) {
            CompletionStage<Void> decision = decided.exceptionally(failure -> {
                Throwable cause = Stages.unwrap(failure);
                if (cause instanceof ApiError rejected && rejected.type().isAccessError()) {
                    reject(asking, rejected);
                } else if (mode == Mode.REQUIRED) {
                    throw new CompletionException(cause);
                } else if (!(cause instanceof ApiError)) {
                    LOG.error(
                            "cannot authorize a request, which is allowed because"
                                    + " authentication is not required operation={}",
                            operation,
                            cause);
                }
                // The operation reports any other error. A decision that is currently unavailable is not a denial.
                return null;
            });
            boolean waits =
                    mode == Mode.REQUIRED || decision.toCompletableFuture().isDone();
            return waits ? decision : PERMITTED;
        }

        /** Reports the denial and throws, unless the pool only observes. */
        private void reject(Caller caller, ApiError why) {
            rejections.rejected(caller, operation, why, mode == Mode.OBSERVE);
            if (mode == Mode.REQUIRED) {
                throw why;
            }
            observedDenial = why;
        }

        /**
         * Writes the audit record just before the response is sent.
         *
         * @param callOrNull null if the request was not parsed
         * @param errorOrNull null if the request succeeded
         */
        public void audit(Call callOrNull, String requestId, ApiError errorOrNull) {
            // Requests that Observe mode allows are only counted, because they may be all requests of all clients.
            boolean rejected = errorOrNull != null && errorOrNull.type().isAccessError();
            // A client that is throttled for repeated failures is not logged every time.
            boolean slowedDown = callOrNull == null
                    && errorOrNull != null
                    && errorOrNull.type().isThrottling();
            if (!slowedDown && audit.isEnabledFor(operation, rejected)) {
                String userAgent = arrived.get().header("user-agent");
                audit.write(new AuditLog.Event(
                        caller, operation, requestId, userAgent, callOrNull, errorOrNull, observedDenial));
            }
        }
    }
}
