package dev.tepui.storage.node.admin;

import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.task.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

    /** Responds to a request without blocking. An {@link IllegalArgumentException} becomes status 400. */
    interface Handler {
        CompletionStage<AdminResponse> handle(AdminRequest request);
    }

    private record Route(Pattern pattern, Handler handler, boolean needsPool) {}

    private final List<Route> routes = new ArrayList<>();

    /** Adds a route that is served from the start, before this node belongs to a pool. */
    void addNodeRoute(String pattern, Handler handler) {
        routes.add(new Route(Pattern.compile(pattern, Pattern.DOTALL), handler, false));
    }

    /** Adds a route that responds with 503 until this node belongs to a pool. */
    void addPoolRoute(String pattern, Handler handler) {
        routes.add(new Route(Pattern.compile(pattern, Pattern.DOTALL), handler, true));
    }

    /** Responds with 405 instead of 404 to requests for these paths that match no earlier route. */
    void rejectOtherMethods(String pathPattern) {
        addPoolRoute(
                "\\S+ " + pathPattern,
                request -> CompletableFuture.completedFuture(
                        AdminResponse.error(405, "MethodNotAllowed", "this path does not support the HTTP method")));
    }

    /** Passes a request to its route. Never fails. {@code hasPool} specifies whether this node belongs to a pool. */
    public CompletionStage<AdminResponse> respond(AdminCall call, boolean hasPool) {
        for (Route route : routes) {
            Matcher matcher = route.pattern().matcher(call.method() + " " + call.path());
            if (matcher.matches()) {
                return route.needsPool() && !hasPool
                        ? CompletableFuture.completedFuture(notFormed())
                        : CompletableFuture.completedFuture(new AdminRequest(call, matcher))
                                .thenCompose(route.handler()::handle)
                                .exceptionally(failure -> failed(call.path(), failure));
            }
        }
        return CompletableFuture.completedFuture(AdminResponse.error(404, "NotFound", "no such path"));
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
