package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.admin.AdminCall;
import dev.tepui.storage.admin.AdminResponse;
import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.Authentication;
import dev.tepui.storage.api.access.TestSigner;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Invocation;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.node.Endpoints;
import dev.tepui.storage.node.Listeners;
import dev.tepui.storage.pool.request.admission.Ticket;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes requests to a node's endpoints, as its HTTP servers do. */
final class SimulatedListeners implements Listeners {
    private final Endpoints endpoints;
    private boolean isListening;

    SimulatedListeners(Endpoints endpoints) {
        this.endpoints = endpoints;
    }

    /** {@code onHit} is null for a request that bypasses the cache. */
    CompletionStage<Response> call(
            String operation, String json, Invocation invocation, TestSigner signerOrNull, Runnable onHit) {
        ApiServer.Parts api = endpoints.api();
        Operations.Entry entry = api.dispatcher().named(operation);
        Caller peer = new Caller(Principal.Anonymous.INSTANCE, "pool", null, false);
        RequestHead head = new RequestHead("POST", "/").add("host", "pool");
        if (signerOrNull != null) {
            // An SDK corrects its clock with that of the server.
            Instant now = Instant.ofEpochMilli(api.access().epochMillis());
            signerOrNull
                    .headers(now, "pool", Authentication.DYNAMODB, operation, json)
                    .forEach(head::add);
        }
        AccessGate.AccessCheck check = api.access().begin(() -> head, peer, Authentication.DYNAMODB, operation);
        RequestMemory memory = new RequestMemory(api.budget());
        return CompletableFuture.completedFuture(json.getBytes(StandardCharsets.UTF_8))
                .thenCompose(body -> {
                    Call call = api.dispatcher().read(check.authenticate(body), entry, body, memory);
                    RequestAdmission admission = api.dispatcher()
                            .requireAdmission(
                                    call, RequestOrigin.REMOTE, new Timeline(endpoints.scheduler()::nowNanos));
                    call.setInvocation(invocation);
                    return check.permit(call, entry)
                            .thenCompose(permitted ->
                                    onHit == null ? execute(entry, call) : executeWithCache(entry, call, onHit))
                            .whenComplete((response, failure) -> admission.end(failure == null, Ticket::release));
                })
                .thenApply(response -> Response.of(200, response))
                .exceptionally(failure -> {
                    ApiError error = Dispatcher.toError(failure, operation, "simulated");
                    return Response.of(error.type().status(), encode(out -> Dispatcher.write(out, error, operation)));
                })
                .whenComplete((response, failure) -> memory.release());
    }

    private static CompletionStage<byte[]> execute(Operations.Entry entry, Call call) {
        return entry.operation().handle(call).thenApply(SimulatedListeners::encode);
    }

    /** Takes the steps of the DAX server, with JSON as the protocol. */
    private CompletionStage<byte[]> executeWithCache(Operations.Entry entry, Call call, Runnable onHit) {
        ResponseCache cache = endpoints.features().dax().cache();
        Bytes request = cache.caches(entry.name()) ? new Bytes(call.body()) : null;
        ResponseCache.Hit hit = request == null ? null : cache.find(call.account(), entry.name(), request);
        if (hit != null) {
            onHit.run();
            return cache.serve(call, hit);
        }
        Supplier<CompletionStage<ResponseCache.Encoded>> execution =
                () -> execute(entry, call).thenApply(response -> new ResponseCache.Encoded(response, response, 0));
        return cache.execute(call, entry.name(), request, Runnable::run, execution);
    }

    private static byte[] encode(Operation.ResponseBody body) {
        JsonText out = new JsonText();
        body.write(out);
        return out.toBytes();
    }

    CompletionStage<AdminResponse> admin(String method, String path, String json, String fenceOrNull) {
        Endpoints.Admin admin = endpoints.admin();
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        if (fenceOrNull != null) {
            headers.add("Tepui-Fencing-Token", fenceOrNull);
        }
        String[] parts = path.split("[?&]");
        Map<String, String> query = Stream.of(parts)
                .skip(1)
                .map(parameter -> parameter.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        AdminCall call = new AdminCall(
                method, parts[0], headers, query::get, () -> CompletableFuture.completedFuture(Buffer.buffer(json)));
        return admin.routes().respond(call, admin.guard().poolId().get().isPresent());
    }

    Endpoints endpoints() {
        return endpoints;
    }

    @Override
    public CompletionStage<Void> openToRegions() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> openToClients() {
        isListening = true;
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean isListening() {
        return isListening;
    }

    @Override
    public long rejected() {
        return 0;
    }

    @Override
    public CompletionStage<String> restartRequired() {
        return new CompletableFuture<>();
    }

    @Override
    public void windDown() {
        // Simulated clients keep no connections.
    }

    @Override
    public CompletionStage<Void> drain() {
        isListening = false;
        return endpoints.scheduler().after(100);
    }

    @Override
    public void closeToRegions() {
        // Other regions use the port of the clients.
    }

    @Override
    public void close() {
        isListening = false;
    }
}
