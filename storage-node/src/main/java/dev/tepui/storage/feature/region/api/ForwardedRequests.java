package dev.tepui.storage.feature.region.api;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.Authentication;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.api.http.MultiRegionEndpoint;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Invocation;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.pool.control.region.ForwardedRequest;
import dev.tepui.storage.pool.control.region.ForwardedRequest.Response;
import dev.tepui.storage.pool.request.admission.Ticket;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Executes the requests that the {@link MultiRegionEndpoint} of another region forwards. The client must be
 * authenticated and authorized in this pool whatever its authentication mode is, because a pool that relies on network
 * isolation has not agreed to serve the clients of its peers. Thread-safe.
 */
public final class ForwardedRequests {
    private final ApiServer.Parts parts;

    /** Uses the operations, access control and metrics of an API server. */
    public ForwardedRequests(ApiServer.Parts parts) {
        this.parts = parts;
    }

    /** Completes with the response or the API error. */
    public CompletionStage<Response> execute(ForwardedRequest request) {
        RequestHead head = new RequestHead("POST", request.target());
        request.headers().forEach(head::add);
        Operations.Entry entry = parts.dispatcher().find(head.header("x-amz-target"));
        if (entry == null || !MultiRegionEndpoint.OPERATIONS.contains(entry.name())) {
            throw new IllegalArgumentException("this release does not accept that operation from another region");
        }
        return new Execution(request, head, entry).run();
    }

    private final class Execution {
        private final ForwardedRequest request;
        private final RequestHead head;
        private final Operations.Entry entry;
        private final AccessGate.AccessCheck visit;
        private final RequestMemory memory = new RequestMemory(parts.budget());
        private final String requestId = RequestIds.next();
        private final Timeline timeline = new Timeline(System::nanoTime);

        /** Null until the request has been parsed. */
        private Call call;

        private RequestAdmission admission;

        Execution(ForwardedRequest request, RequestHead head, Operations.Entry entry) {
            this.request = request;
            this.head = head;
            this.entry = entry;
            // The client's address belongs to another network, so no policy condition may match it.
            Caller unknown = new Caller(Principal.Anonymous.INSTANCE, head.header("host"), null, request.secure());
            visit = parts.access().beginEnforced(() -> head, unknown, Authentication.DYNAMODB, entry.name());
        }

        CompletionStage<Response> run() {
            return CompletableFuture.completedFuture(request.body())
                    .thenCompose(this::start)
                    .thenApply(response -> {
                        JsonText out = new JsonText();
                        response.write(out);
                        return new String(out.toBytes(), StandardCharsets.UTF_8);
                    })
                    .handle(this::finish);
        }

        private CompletionStage<Operation.ResponseBody> start(byte[] body) {
            call = parts.dispatcher().read(visit.authenticate(body), entry, body, memory);
            admission = parts.dispatcher().requireAdmission(call, RequestOrigin.REMOTE, timeline);
            call.setInvocation(Invocation.of(head::header));
            return visit.permit(call, entry)
                    .thenCompose(permitted -> entry.operation().handle(call));
        }

        private Response finish(String json, Throwable failure) {
            memory.release();
            if (admission != null) {
                admission.end(failure == null, Ticket::release);
            }
            ApiError error = failure == null ? null : Dispatcher.toError(failure, entry.name(), requestId);
            visit.audit(call, requestId, error);
            String result = error == null ? RequestObserver.OK : error.type().shortName();
            parts.observer().responded(entry.name(), call == null ? null : call.table(), result, timeline.end());
            if (call != null) {
                parts.observer()
                        .completed(CompletedRequest.Received.of(entry.name(), requestId, call, head::header)
                                .complete(call.table(), result, error == null ? json.length() : 0));
            }
            return error == null ? new Response(null, json) : new Response(result, error.getMessage());
        }
    }
}
