package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.RequestAdmission;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestIds;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.client.DaxAuthentication;
import dev.tepui.storage.feature.dax.client.DaxErrors;
import dev.tepui.storage.feature.dax.method.ConsumedCapacity;
import dev.tepui.storage.feature.dax.method.MetadataMethod;
import dev.tepui.storage.feature.dax.method.Method;
import dev.tepui.storage.feature.dax.method.Methods;
import dev.tepui.storage.feature.dax.method.NameResolver;
import dev.tepui.storage.feature.dax.method.NamedTable;
import dev.tepui.storage.feature.dax.method.ResponseTree;
import dev.tepui.storage.feature.dax.server.DaxRequestDecoder.Message;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.PendingAttributeLists;
import dev.tepui.storage.feature.dax.value.UnknownListException;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import io.vertx.core.Context;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Processes one DAX request: translates it to a request of the API operation, runs it, and encodes the response. A
 * request that is found in the cache is not even decoded. Completes synchronously if nothing has to be awaited. Not
 * thread-safe: asynchronous results return to the event loop.
 */
final class DaxExchange {
    /** The method with which clients authenticate. It has no response. */
    static final long AUTHORISE = 1489122155L;

    private static final int AUTHORISE_ARGUMENTS = 5;

    /** The method with which clients discover all nodes. */
    private static final long ENDPOINTS = 455855874L;

    private static final String ENDPOINTS_NAME = "Endpoints";

    /** The operation name in metrics for an unidentified request. */
    static final String UNKNOWN = "Unknown";

    /** The request's own bytes are not signed. */
    private static final byte[] NOTHING = {};

    /** The arguments are preceded by a 1 and the method number. */
    private static final int HEAD_VALUES = 2;

    /** Binary values are longer in JSON, and single bytes much longer. */
    private static final int JSON_MAX_BYTES = 2 * ApiServerConfig.REQUEST_MAX_BYTES;

    /** Operations that change items. */
    private static final Set<String> WRITES =
            Set.of("PutItem", "DeleteItem", "UpdateItem", "BatchWriteItem", "TransactWriteItems");

    /** A request translated to JSON, and the encoder of its response. */
    private record Translation(byte[] json, Method.Result result) {}

    private final DaxServer.Parts parts;
    private final DaxEventLoop loop;
    private final SocketAddress reached;
    private final Message message;
    private final Method method;
    private final String operation;
    private final AccessGate.AccessCheck visit;
    private final String requestId = RequestIds.next();
    private final Timeline timeline = new Timeline(System::nanoTime);

    private final PendingAttributeLists lists;
    private final NameResolver names;

    /** The table whose key schema was looked up last. */
    private String table;

    /** The bytes reserved for the header before the response. */
    private int free;

    /** The memory used to translate the request to JSON. */
    private int jsonBytes;

    /** The tables of a transaction's actions. */
    private List<NamedTable> tables = List.of();

    /** Null until the request is parsed, and for requests that are not operations. */
    private Call call;

    /** Null until the caller is authenticated. Key schemas and attribute lists are always those of this account. */
    private Account account;

    /** Identifies the request in the cache; null if its response cannot be cached. */
    private Bytes cacheKey;

    private RequestOrigin origin;
    private RequestAdmission admission;

    /** Whether items have been changed. A later failure must not suggest that the request had no effect. */
    private boolean changed;

    /** @param reached the address at which the client connected to this member */
    DaxExchange(
            DaxServer.Parts parts,
            DaxEventLoop loop,
            DaxAuthentication authorisation,
            SocketAddress reached,
            Message message) {
        this.parts = parts;
        this.loop = loop;
        this.reached = reached;
        this.message = message;
        this.method = Methods.operation(message.method());
        this.operation = method != null
                ? method.operation()
                : message.method() == ENDPOINTS
                        ? ENDPOINTS_NAME
                        : Methods.lookup(message.method()).name();
        this.visit = authorisation.beginAccessCheck(operation);
        this.lists = new PendingAttributeLists(
                new AccountAttributeLists(parts.names().lists(), () -> account));
        this.names = new NameResolver(this::keys, lists, message.memory().parsed());
    }

    private KeySchema keys(String name) {
        table = name;
        return parts.names().keys().apply(account.qualify(name));
    }

    /** The number of arguments of a method. Throws {@code CborException} for an unknown method number. */
    static int arguments(long number) {
        if (number == AUTHORISE || number == ENDPOINTS) {
            return number == AUTHORISE ? AUTHORISE_ARGUMENTS : 0;
        }
        Method method = Methods.operation(number);
        MetadataMethod lookup = method == null ? Methods.lookup(number) : null;
        if (method == null && lookup == null) {
            throw new CborException("unknown method " + number);
        }
        return method == null ? lookup.arguments() : method.arguments();
    }

    /** The arguments among a request's values. */
    static List<Object> arguments(long number, List<Object> values) {
        if (values.size() != HEAD_VALUES + arguments(number)) {
            throw new CborException("a value is truncated");
        }
        return values.subList(HEAD_VALUES, values.size());
    }

    /** The response to a protocol violation, preceded by {@code free} reserved bytes. */
    static byte[] rejection(DaxServer.Parts parts, CborException why, int free) {
        ApiError error = protocolError(why);
        parts.observer().responded(UNKNOWN, null, error.type().shortName(), 0);
        CborWriter out = new CborWriter();
        DaxErrors.write(error, RequestIds.next(), List.of(), out);
        return out.toBytes(free);
    }

    private static ApiError protocolError(CborException why) {
        return ApiError.validation("The request violates the DAX protocol: " + why.getMessage());
    }

    /** Produces the response or the error response, preceded by {@code freeBytes} reserved bytes. Call once. */
    CompletableFuture<byte[]> respond(RequestOrigin connection, int freeBytes) {
        origin = connection;
        free = freeBytes;
        CompletableFuture<byte[]> response;
        try {
            response = begin();
        } catch (RuntimeException failure) {
            response = CompletableFuture.failedFuture(failure);
        }
        return response.handle(this::finish).thenCompose(Function.identity());
    }

    private CompletableFuture<byte[]> begin() {
        if (message.method() == ENDPOINTS) {
            return written(out -> parts.nodes().write(address(), out));
        }
        if (loop.inFlight() > parts.config().inFlightMax()) {
            throw ApiError.throttling("Too many concurrent requests");
        }
        Caller caller = visit.authenticate(NOTHING);
        account = caller.principal().account();
        if (message.rejection() != null) {
            throw message.rejection();
        }
        if (parts.cache() != null && parts.cache().caches(operation)) {
            // Framed and unframed responses differ.
            cacheKey = new Bytes(Arrays.copyOf(message.bytes(), message.bytes().length + 1));
            cacheKey.array()[message.bytes().length] = (byte) free;
            ResponseCache.Hit hit = parts.cache().find(account, operation, cacheKey);
            if (hit != null) {
                return serve(caller, hit);
            }
        }
        List<Object> arguments = read(() -> arguments(
                message.method(),
                CborReader.readAll(message.bytes(), message.memory().parsed())));
        if (method != null) {
            return operate(caller, arguments);
        }
        MetadataMethod lookup = Methods.lookup(message.method());
        return onEventLoop(visit.permit(lookup.use(), read(() -> lookup.table(arguments))))
                .thenCompose(permitted -> written(out -> lookup.respond(arguments, names, out)));
    }

    private InetSocketAddress address() {
        try {
            return new InetSocketAddress(InetAddress.getByName(reached.hostAddress()), reached.port());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("cannot parse the local IP address", e);
        }
    }

    private CompletableFuture<byte[]> serve(Caller caller, ResponseCache.Hit hit) {
        message.memory().takeForResponse(hit.response().encoded().length);
        call = parts.dispatcher()
                .repeat(caller, hit.response().request(), hit.response().body(), message.memory());
        return onEventLoop(permit().thenCompose(permitted -> parts.cache().serve(call, hit)));
    }

    private CompletionStage<Void> permit() {
        admission = parts.dispatcher().requireAdmission(call, origin, timeline);
        return visit.permit(call, parts.dispatcher().named(operation));
    }

    private CompletableFuture<byte[]> operate(Caller caller, List<Object> arguments) {
        Operations.Entry entry = parts.dispatcher().named(operation);
        CompletableFuture<Translation> translation =
                whenListsAreKnown(() -> translate(arguments)).exceptionallyCompose(this::rejectUnauthenticated);
        return translation.thenCompose(request -> {
            tables = request.result().tables();
            Supplier<CompletionStage<ResponseCache.Encoded>> execution = () ->
                    onEventLoop(entry.operation().handle(call)).thenCompose(done -> encode(done, request.result()));
            return onEventLoop(loop.largeRequests().start(request.json().length, () -> {
                call = parts.dispatcher().read(caller, entry, request.json(), message.memory());
                return permit().thenCompose(permitted -> parts.cache() == null
                        ? execution.get().thenApply(ResponseCache.Encoded::first)
                        : parts.cache().execute(call, operation, cacheKey, loop.thread(), execution));
            }));
        });
    }

    private CompletableFuture<ResponseCache.Encoded> encode(Operation.ResponseBody response, Method.Result result) {
        timeline.enter(Phase.RESPONSE);
        changed = WRITES.contains(operation);
        ResponseTree tree = new ResponseTree();
        response.write(tree);
        message.memory().takeForResponse(tree.itemBytes());
        Map<String, Object> repeated = cacheKey == null ? tree.root() : ConsumedCapacity.withoutUnits(tree.root());
        long parsedBytes = message.memory().parsed().usedBytes();
        return encode(tree.root(), tree.itemBytes(), result)
                .thenCompose(first -> (repeated == tree.root()
                                ? CompletableFuture.completedFuture(first)
                                : encode(repeated, tree.itemBytes(), result))
                        .thenApply(again -> new ResponseCache.Encoded(first, again, parsedBytes)));
    }

    private CompletableFuture<byte[]> encode(Map<String, Object> response, long itemBytes, Method.Result result) {
        return onEventLoop(loop.largeRequests().start(itemBytes, () -> written(out -> result.write(response, out))));
    }

    /**
     * A caller without access to a table must not learn that it is missing: the API denies access before the lookup.
     */
    private <T> CompletableFuture<T> rejectUnauthenticated(Throwable failure) {
        boolean isMissing = ApiErrorMapper.toApiError(failure)
                .filter(error -> error.type() == ApiError.Type.RESOURCE_NOT_FOUND)
                .isPresent();
        return isMissing
                ? onEventLoop(visit.permit(ItemAccessKind.ANY, table))
                        .thenCompose(permitted -> CompletableFuture.failedFuture(failure))
                : CompletableFuture.failedFuture(failure);
    }

    private Translation translate(List<Object> arguments) {
        JsonText json = new JsonText(this::makeRoom);
        Method.Result result = method.request(arguments, names, json);
        return new Translation(json.toBytes(), result);
    }

    private void makeRoom(int bytes) {
        if (bytes > JSON_MAX_BYTES) {
            throw ApiError.validation(DaxRequestDecoder.TOO_LARGE);
        }
        if (bytes > jsonBytes) {
            message.memory().take(bytes - jsonBytes);
            jsonBytes = bytes;
        }
    }

    /** Writes a success response: an empty list of error codes, followed by the result. */
    private CompletableFuture<byte[]> written(Consumer<CborWriter> result) {
        return bytes(out -> result.accept(out.beginArray(0).endArray()));
    }

    private CompletableFuture<byte[]> bytes(Consumer<CborWriter> content) {
        return whenListsAreKnown(() -> {
            CborWriter out = new CborWriter();
            lists.collect(() -> content.accept(out));
            return out.toBytes(free);
        });
    }

    /** Retries a repeatable step until all attribute lists that it needs are known. */
    private <T> CompletableFuture<T> whenListsAreKnown(Supplier<T> step) {
        try {
            return CompletableFuture.completedFuture(read(step));
        } catch (UnknownListException unknown) {
            return onEventLoop(unknown.known()).thenCompose(known -> whenListsAreKnown(step));
        }
    }

    private static <T> T read(Supplier<T> step) {
        try {
            return step.get();
        } catch (CborException wrong) {
            throw protocolError(wrong);
        }
    }

    /** Returns an equivalent future whose dependent stages run on the event loop. */
    private <T> CompletableFuture<T> onEventLoop(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        return future.isDone() && Context.isOnEventLoopThread()
                ? future
                : future.whenCompleteAsync((result, failure) -> {}, loop.thread());
    }

    private CompletableFuture<byte[]> finish(byte[] response, Throwable failure) {
        if (admission != null) {
            admission.end(failure == null, loop.releases());
        }
        ApiError error = failure == null ? null : toError(failure);
        String result = error == null ? RequestObserver.OK : error.type().shortName();
        // Clients request metadata and endpoints every few seconds, so only their denials are audited.
        if (method != null || error != null && error.type().isAccessError()) {
            visit.audit(call, requestId, error);
        }
        parts.observer().responded(operation, call == null ? null : call.table(), result, timeline.end());
        if (call != null) {
            parts.observer()
                    .completed(CompletedRequest.Received.of(operation, requestId, call, header -> null)
                            .complete(call.table(), result, error == null ? response.length : 0));
        }
        return error == null
                ? CompletableFuture.completedFuture(response)
                : reported(error)
                        .exceptionallyCompose(other -> reported(Dispatcher.toError(other, operation, requestId)));
    }

    private ApiError toError(Throwable failure) {
        ApiError error = Dispatcher.toError(failure, operation, requestId);
        return changed
                ? ApiError.outcomeUnknown(
                        "The request was processed, but its response cannot be sent: " + error.getMessage())
                : error;
    }

    /** An error may contain an item whose attribute list is not known yet. */
    private CompletableFuture<byte[]> reported(ApiError error) {
        return bytes(out -> DaxErrors.write(error, requestId, tables, out));
    }
}
