package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.api.operation.Invocation;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import dev.tepui.storage.simulation.kernel.Trace;
import dev.tepui.storage.task.OperationalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Calls the public API of random members, as an SDK does behind a Service. Requests are JSON with single quotes and
 * format specifiers. All methods block.
 */
public final class Client {
    static final long TIMEOUT_MILLIS = 15_000;

    private static final int ATTEMPTS_MAX = 3;

    private final World world;
    private final SimulatedPool pool;
    private final EventLoop loop;
    private final SimulatedAccount account;

    private final boolean usesCache;

    /** Null if each request goes to a random member. */
    private final SimulatedMember connected;

    Client(World world, SimulatedPool pool, SimulatedAccount account) {
        this(world, pool, account, false, null);
    }

    private Client(
            World world, SimulatedPool pool, SimulatedAccount account, boolean usesCache, SimulatedMember connected) {
        this.usesCache = usesCache;
        this.connected = connected;
        this.account = account;
        this.world = world;
        this.pool = pool;
        loop = world.loop;
    }

    /** Returns a client whose requests pass through the cache, as those of DAX clients do. */
    public Client throughCache() {
        return new Client(world, pool, account, true, connected);
    }

    /** Returns a client that sends all requests to the same member. */
    public Client onOneMember() {
        Optional<SimulatedMember> member =
                world.await("a member that listens", pool::anyListening, Optional::isPresent);
        return new Client(world, pool, account, usesCache, member.orElseThrow());
    }

    public SimulatedAccount account() {
        return account;
    }

    /** Like {@link SimulatedPool#read}, for this client's account. */
    public Response read(String path) {
        return pool.read(account.adminPath(path));
    }

    /** Like {@link SimulatedPool#change}, for this client's account. */
    public Response change(String method, String path, String request) {
        return pool.change(method, account.adminPath(path), json(request));
    }

    /** Sends a request without retries. */
    public Response once(String operation, String request, Object... arguments) {
        return attempt(operation, json(request, arguments), null);
    }

    /** Sends one attempt of a request. All attempts of the same request have the same invocation ID. */
    public Response attempt(int number, String operation, String request) {
        return attempt(operation, json(request), Invocation.of(operation, "attempt=" + number, null));
    }

    /** Sends a request with the retries and the headers of an SDK. */
    public Response call(String operation, String request, Object... arguments) {
        String json = json(request, arguments);
        String id = loop.main().uuid().toString();
        boolean mayBeApplied = false;
        for (int attempt = 1; ; attempt++) {
            Response response =
                    attempt(operation, json, Invocation.of(id, "attempt=" + attempt + "; max=" + ATTEMPTS_MAX, null));
            if (!response.isTransient() || attempt == ATTEMPTS_MAX) {
                if (mayBeApplied && response.isSuccess()) {
                    loop.reach(Situation.RETRY_AFTER_UNKNOWN_OUTCOME);
                }
                return new Response(response.status(), response.body(), mayBeApplied);
            }
            mayBeApplied |= response.isUnknown();
            loop.pause(loop.random().nextInt(100 << attempt));
        }
    }

    /** Repeats a request as new calls until it succeeds or fails for good. */
    public Response persistently(String operation, String request, Object... arguments) {
        List<Response> responses = new ArrayList<>();
        world.await("a response to " + operation, () -> {
            responses.add(once(operation, request, arguments));
            return !responses.getLast().isTransient();
        });
        return new Response(
                responses.getLast().status(),
                responses.getLast().body(),
                responses.stream().anyMatch(Response::isUnknown));
    }

    private static String json(String request, Object... arguments) {
        return (arguments.length == 0 ? request : request.formatted(arguments)).replace('\'', '"');
    }

    private Response attempt(String operation, String json, Invocation invocationOrNull) {
        SimulatedMember member = connected == null ? pool.anyListening().orElse(null) : connected;
        SimulatedListeners ports = member == null ? null : member.ports();
        long sentMicros = loop.nowMicros();
        Response response = world.links
                .call(
                        loop.main(),
                        member == null ? null : member.process(),
                        TIMEOUT_MILLIS,
                        () -> ports != null && ports.isListening()
                                ? ports.call(
                                        operation,
                                        json,
                                        invocationOrNull,
                                        world.setup.isShared() ? account.signer() : null,
                                        usesCache ? () -> loop.reach(Situation.CACHE_HIT) : null)
                                : CompletableFuture.failedFuture(new OperationalException("the port is closed")))
                .exceptionally(Response::of)
                .join();
        loop.note(() -> operation + " to " + (member == null ? "no member" : member.host()) + " at "
                + Trace.time(sentMicros).strip() + " " + json + " -> " + response);
        if (response.isUnknown()) {
            loop.reach(Situation.OUTCOME_UNKNOWN);
        } else if (response.error().startsWith("Throttling")) {
            boolean isShed = response.body().toString().contains("exceeds the current capacity");
            loop.reach(isShed ? Situation.REQUEST_SHED : Situation.REQUEST_THROTTLED);
        }
        return response;
    }
}
