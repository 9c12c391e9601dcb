package dev.tepui.storage.admin;

import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.Stages;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routes of the admin port. Each subsystem registers its own before {@link AdminServer} starts. A pattern is a
 * regular expression for the method and the path, such as {@code GET /v1/tables/(.*)}; the first match wins.
 */
public final class AdminRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(AdminRoutes.class);

    private static final Pattern OF_TENANT = Pattern.compile("/v1/tenants/([^/]+)(/.*)", Pattern.DOTALL);

    /** Responds to a request without blocking. An {@link IllegalArgumentException} becomes status 400. */
    public interface Handler {
        CompletionStage<AdminResponse> handle(AdminRequest request);
    }

    /** What this node needs before it serves a route. */
    private enum Need {
        NOTHING,
        POOL,
        SUPPORTED_VERSION
    }

    private record Route(Pattern pattern, Handler handler, Need need) {}

    private final List<Route> routes = new ArrayList<>();
    private final List<Route> accountRoutes = new ArrayList<>();
    private Supplier<CompletionStage<Tenants>> tenants = () -> CompletableFuture.completedFuture(Tenants.NONE);
    private BooleanSupplier hasSupportedVersion = () -> true;

    /** Adds a route that is served from the start, before this node belongs to a pool. */
    void addNodeRoute(String pattern, Handler handler) {
        routes.add(new Route(Pattern.compile(pattern, Pattern.DOTALL), handler, Need.NOTHING));
    }

    /** Adds a route for this member's replicas. It responds with 503 until this node belongs to a pool. */
    void addMemberRoute(String pattern, Handler handler) {
        routes.add(new Route(Pattern.compile(pattern, Pattern.DOTALL), handler, Need.POOL));
    }

    /** Adds a route that also responds with 503 until the pool has a supported version. */
    public void addPoolRoute(String pattern, Handler handler) {
        routes.add(new Route(Pattern.compile(pattern, Pattern.DOTALL), handler, Need.SUPPORTED_VERSION));
    }

    void awaitVersion(BooleanSupplier isSupported) {
        hasSupportedVersion = isSupported;
    }

    /**
     * Adds a pool route that also exists under {@code /v1/tenants/NAMESPACE_UID}. Its handler must stay within the
     * request's account.
     */
    public void addAccountRoute(String pattern, Handler handler) {
        addPoolRoute(pattern, handler);
        accountRoutes.add(routes.getLast());
    }

    /** The patterns of the routes that exist for tenants. */
    public List<String> accountPatterns() {
        return accountRoutes.stream().map(route -> route.pattern().pattern()).toList();
    }

    void findTenantsIn(Supplier<CompletionStage<Tenants>> latest) {
        tenants = latest;
    }

    /** Responds with 405 instead of 404 to requests for these paths that match no earlier route. */
    public void rejectOtherMethods(String pathPattern) {
        addPoolRoute(
                "\\S+ " + pathPattern,
                request -> CompletableFuture.completedFuture(
                        AdminResponse.error(405, "MethodNotAllowed", "this path does not support the HTTP method")));
    }

    /** Passes a request to its route. Never fails. {@code hasPool} specifies whether this node belongs to a pool. */
    public CompletionStage<AdminResponse> respond(AdminCall call, boolean hasPool) {
        Matcher tenant = OF_TENANT.matcher(call.path());
        boolean isOfTenant = tenant.matches();
        String path = isOfTenant ? "/v1" + tenant.group(2) : call.path();
        for (Route route : isOfTenant ? accountRoutes : routes) {
            Matcher matcher = route.pattern().matcher(call.method() + " " + path);
            if (matcher.matches()) {
                if (route.need() != Need.NOTHING && !hasPool) {
                    return CompletableFuture.completedFuture(notFormed());
                }
                if (route.need() == Need.SUPPORTED_VERSION && !hasSupportedVersion.getAsBoolean()) {
                    return CompletableFuture.completedFuture(
                            AdminResponse.error(503, "Unavailable", Placements.UNSUPPORTED_VERSION));
                }
                return isOfTenant
                        ? runForTenant(tenant.group(1), route, call, matcher)
                        : run(route, new AdminRequest(call, matcher, Account.OWNER));
            }
        }
        return CompletableFuture.completedFuture(AdminResponse.error(404, "NotFound", "no such path"));
    }

    private static CompletionStage<AdminResponse> run(Route route, AdminRequest request) {
        return CompletableFuture.completedFuture(request)
                .thenCompose(route.handler()::handle)
                .exceptionally(failure -> failed(request.path(), failure));
    }

    private CompletionStage<AdminResponse> runForTenant(String uid, Route route, AdminCall call, MatchResult match) {
        // The body would be lost while the tenant is looked up.
        CompletionStage<Buffer> body = call.body().get();
        AdminCall buffered = new AdminCall(call.method(), call.path(), call.headers(), call.parameters(), () -> body);
        return tenants.get()
                .thenCompose(known -> {
                    Account account = known.all().stream()
                            .filter(tenant -> tenant.isActive() && tenant.uid().equals(uid))
                            .findFirst()
                            .orElseThrow(
                                    () -> new Groups.UnavailableException("The pool has not admitted this namespace"))
                            .account();
                    return run(route, new AdminRequest(buffered, match, account))
                            .thenApply(response -> response.withLocalNames(account));
                })
                .exceptionally(failure -> failed(call.path(), failure));
    }

    /**
     * A node outside a pool cannot know which tables exist, so it must report neither "no tables" nor "no such table".
     */
    private static AdminResponse notFormed() {
        return AdminResponse.error(503, "Unavailable", "this member has not bootstrapped or joined a pool yet");
    }

    static AdminResponse failed(String path, Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        if (cause instanceof IllegalArgumentException wrong) {
            return AdminResponse.error(400, "Validation", wrong.getMessage());
        }
        if (cause instanceof Groups.UnavailableException || cause instanceof Groups.OutcomeUnknownException) {
            return AdminResponse.error(503, "Unavailable", cause.getMessage());
        }
        LOG.error("admin request failed path={}", path, cause);
        return AdminResponse.error(500, "InternalError", "an internal error occurred; see the member's log");
    }
}
