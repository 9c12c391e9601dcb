package dev.tepui.operator.nodeclient;

import static dev.tepui.admin.AdminCodec.readResponse;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.Bodies;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.PoolMembers;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.RecoveryPlan;
import dev.tepui.admin.RecoveryState;
import dev.tepui.admin.SweepSettings;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TenantEntry;
import dev.tepui.operator.failure.FailureText;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Implements {@link NodeClient} over HTTP. A call about a table is sent to the members in turn until one responds; any
 * member forwards it to the catalogue's leader. All calls are idempotent, so an unknown outcome at one member does not
 * prevent trying the next. After a call to a member times out, other calls skip that member until it responds again.
 *
 * <p>A paused member may execute a call long after another member has. Every change therefore carries a fencing token
 * from the pool: it is applied once, and never after a later change of the same subject.
 */
public final class HttpNodeClient implements NodeClient {
    private static final Logger LOG = Logger.getLogger(HttpNodeClient.class);
    private static final String RESTORES = "/v1/restores/";
    private static final String BACKUPS = "/v1/backups";
    private static final String ACCOUNTS = "/v1/accounts";
    private static final String KEPT = "/v1/kept";
    private static final String KEPT_OF_ALL = ACCOUNTS + "/kept";
    private static final String TENANTS = "/v1/tenants/";
    private static final String FENCES = "/v1/fences";
    private static final String TAKEOVER = "/v1/takeover";
    private static final String PLACEHOLDERS = "/v1/placeholders/";
    private static final Function<byte[], TableState> TABLE = body -> readResponse(body, TableState.class);
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final HttpClients connections;
    private final UnreachableHosts unreachableHosts = new UnreachableHosts();
    private final Duration connectTimeout;
    private final Duration timeout;
    private final CallObserver observer;

    /**
     * @param connectTimeout the connect timeout per member; short, because the next member may respond. A call about a
     *     table that takes longer is also sent to the next member
     * @param timeout the timeout for one call to one member
     * @param observer notified of every call to a member
     */
    public HttpNodeClient(Duration connectTimeout, Duration timeout, CallObserver observer) {
        this.connections = new HttpClients(connectTimeout);
        this.connectTimeout = connectTimeout;
        this.timeout = timeout;
        this.observer = observer;
    }

    @Override
    public Map<String, NodeResponse<NodeStatus>> statuses(PoolAccess pool) {
        Map<String, CompletableFuture<NodeResponse<NodeStatus>>> calls = new LinkedHashMap<>();
        for (String host : pool.hosts()) {
            HttpRequest request =
                    requestToMember(pool, host, "/v1/status").GET().build();
            calls.put(host, send(pool, request, host, body -> readResponse(body, NodeStatus.class)));
        }
        Map<String, NodeResponse<NodeStatus>> responses = new LinkedHashMap<>();
        calls.forEach((host, call) -> responses.put(host, call.join()));
        return responses;
    }

    @Override
    public NodeResponse<Void> bootstrap(PoolAccess pool, String host, String poolId) {
        return post(pool, host, requestToMember(pool, host, "/v1/form"), new Bodies.Bootstrap(poolId));
    }

    @Override
    public NodeResponse<Void> recover(PoolAccess pool, String host, RecoveryPlan plan) {
        return post(pool, host, requestToMember(pool, host, "/v1/recovery"), plan);
    }

    @Override
    public NodeResponse<Void> rejectEntry(PoolAccess pool, String host, String token) {
        return post(pool, host, request(pool, host, "/v1/poison-entries/reject"), new Bodies.EntryRejection(token));
    }

    @Override
    public NodeResponse<Void> verify(PoolAccess pool, String host, Instant since) {
        return post(pool, host, request(pool, host, "/v1/verify"), new Bodies.Verification(since.toEpochMilli()));
    }

    @Override
    public NodeResponse<TableState> table(PoolAccess pool, String name) {
        return get(pool, tablePath(name), TABLE);
    }

    @Override
    public NodeResponse<TableState> checkFence(PoolAccess pool, String tableName, Optional<String> fence) {
        Bodies.FenceCheck body = new Bodies.FenceCheck(tableName, fence.orElse(null));
        return firstResponse(
                pool,
                host -> request(pool, host, FENCES + "/check").POST(json(body)).build(),
                TABLE);
    }

    @Override
    public NodeResponse<List<TableState>> tables(PoolAccess pool) {
        return get(
                pool,
                "/v1/tables",
                body -> readResponse(body, Bodies.TableList.class).tables());
    }

    @Override
    public NodeResponse<TableState> putTable(PoolAccess pool, TableDeclaration table) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("resource", table.owner().resource());
        table.owner().takes().ifPresent(id -> body.put("takes", id));
        body.set("definition", table.definition());
        table.streamSinks().ifPresent(sinks -> body.set("streamSinks", sinks));
        table.autoscaling().ifPresent(bounds -> body.putPOJO("autoscaling", bounds));
        table.restoreFrom().ifPresent(source -> body.set("restoreFrom", source));
        table.migration().ifPresent(migration -> body.set("migration", migration));
        return put(pool, tablePath(table.name()), body, TABLE);
    }

    @Override
    public NodeResponse<TableState> restoreInPlace(
            PoolAccess pool, String tableName, String tableId, ObjectNode source) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("tableId", tableId);
        body.set("restoreFrom", source);
        return put(pool, RESTORES + encode(tableName), body, TABLE);
    }

    @Override
    public NodeResponse<TableState> cancelRestoreInPlace(PoolAccess pool, String tableName) {
        return delete(pool, RESTORES + encode(tableName), TABLE);
    }

    @Override
    public NodeResponse<List<BackupState>> backups(PoolAccess pool) {
        return get(
                pool,
                BACKUPS,
                body -> readResponse(body, Bodies.BackupList.class).backups());
    }

    @Override
    public NodeResponse<BackupState> createBackup(PoolAccess pool, String tableName, String name, String resource) {
        Bodies.BackupRequest body = new Bodies.BackupRequest(tableName, name, resource);
        return change(
                pool,
                host -> request(pool, host, BACKUPS).POST(json(body)),
                response -> readResponse(response, BackupState.class));
    }

    @Override
    public NodeResponse<Bodies.CloneGrant> grantClone(PoolAccess pool, Bodies.CloneRequest clone) {
        return firstResponse(
                pool,
                host -> request(pool, host, "/v1/clones").POST(json(clone)).build(),
                body -> readResponse(body, Bodies.CloneGrant.class));
    }

    @Override
    public NodeResponse<Void> deleteBackup(PoolAccess pool, String id) {
        String path = BACKUPS + "/" + encode(id);
        return firstResponse(pool, host -> request(pool, host, path).DELETE().build(), HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<TableState> deleteTable(PoolAccess pool, String name, String resource, boolean discardsWrites) {
        String path = tablePath(name) + "?resource=" + encode(resource)
                + (discardsWrites ? "&discardUnreplicatedWrites=true" : "");
        return delete(pool, path, TABLE);
    }

    @Override
    public NodeResponse<Void> keep(PoolAccess pool, KeptState.Request request) {
        return change(pool, host -> request(pool, host, KEPT).POST(json(request)), HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<List<KeptState>> kept(PoolAccess pool) {
        return kept(pool, KEPT);
    }

    @Override
    public NodeResponse<List<KeptState>> keptOfAllAccounts(PoolAccess pool) {
        return kept(pool, KEPT_OF_ALL);
    }

    private NodeResponse<List<KeptState>> kept(PoolAccess pool, String path) {
        NodeResponse<List<KeptState>> response = get(
                pool, path, body -> readResponse(body, KeptState.Listing.class).kept());
        return response instanceof NodeResponse.NotFound ? new NodeResponse.Ok<>(List.of()) : response;
    }

    @Override
    public NodeResponse<Void> undo(PoolAccess pool, String id, String resource) {
        return put(pool, KEPT + "/" + encode(id), new KeptState.Undo(resource), HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<Void> purge(PoolAccess pool, String id) {
        String path = (pool.tenant() == null ? KEPT_OF_ALL : KEPT) + "/" + encode(id);
        return delete(pool, path, HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<RecoveryState> recovery(PoolAccess pool, Optional<String> table) {
        String path = TAKEOVER + table.map(name -> "?table=" + encode(name)).orElse("");
        return get(pool, path, body -> readResponse(body, RecoveryState.class));
    }

    @Override
    public NodeResponse<RecoveryState> putRecovery(PoolAccess pool, List<String> lostPools, List<String> skip) {
        Bodies.RecoveryDecision body = new Bodies.RecoveryDecision(lostPools, skip);
        return put(pool, TAKEOVER, body, response -> readResponse(response, RecoveryState.class));
    }

    @Override
    public NodeResponse<Void> removePlaceholder(PoolAccess pool, String tableName) {
        return delete(pool, PLACEHOLDERS + encode(tableName), HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<Void> reopenPlaceholder(PoolAccess pool, String tableName) {
        return put(pool, PLACEHOLDERS + encode(tableName), Map.of(), HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<SweepSettings> putSweepSettings(PoolAccess pool, SweepSettings settings) {
        return put(pool, "/v1/time-to-live", settings, response -> readResponse(response, SweepSettings.class));
    }

    @Override
    public NodeResponse<Quotas> putQuotas(PoolAccess pool, Quotas quotas) {
        return put(pool, "/v1/quotas", quotas, response -> readResponse(response, Quotas.class));
    }

    @Override
    public NodeResponse<Void> putMembers(PoolAccess pool, PoolMembers members) {
        return put(pool, "/v1/members", members, HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<List<TenantEntry.Holding>> accounts(PoolAccess pool) {
        return get(
                pool,
                ACCOUNTS,
                body -> readResponse(body, TenantEntry.Registry.class).accounts());
    }

    @Override
    public NodeResponse<Void> putAccount(PoolAccess pool, TenantEntry tenant) {
        return put(pool, ACCOUNTS, tenant, HttpNodeClient::ignoreBody);
    }

    @Override
    public NodeResponse<Void> deleteAccount(PoolAccess pool, String account) {
        return delete(pool, ACCOUNTS + "/" + account, HttpNodeClient::ignoreBody);
    }

    private <T> NodeResponse<T> get(PoolAccess pool, String path, Function<byte[], T> parse) {
        return firstResponse(pool, host -> request(pool, host, path).GET().build(), parse);
    }

    private <T> NodeResponse<T> delete(PoolAccess pool, String path, Function<byte[], T> parse) {
        return change(pool, host -> request(pool, host, path).DELETE(), parse);
    }

    /** Calls one particular member. */
    private NodeResponse<Void> post(PoolAccess pool, String host, HttpRequest.Builder request, Object body) {
        return send(pool, request.POST(json(body)).build(), host, HttpNodeClient::ignoreBody)
                .join();
    }

    private <T> NodeResponse<T> put(PoolAccess pool, String path, Object body, Function<byte[], T> parse) {
        return change(pool, host -> request(pool, host, path).PUT(json(body)), parse);
    }

    /** Sends a change with a new fencing token. */
    private <T> NodeResponse<T> change(
            PoolAccess pool, Function<String, HttpRequest.Builder> request, Function<byte[], T> parse) {
        NodeResponse<String> issued = firstResponse(
                pool,
                host -> request(pool, host, FENCES)
                        .POST(BodyPublishers.noBody())
                        .build(),
                body -> Long.toString(
                        readResponse(body, Bodies.FencingToken.class).token()));
        return issued.result()
                .map(token -> firstResponse(
                        pool,
                        host -> request.apply(host)
                                .header("Tepui-Fencing-Token", token)
                                .build(),
                        parse))
                .orElseGet(() -> new NodeResponse.Unreachable<>(issued.describe()));
    }

    /** Hedges the call: a slow member's response is still accepted while the next member is tried. */
    private <T> NodeResponse<T> firstResponse(
            PoolAccess pool, Function<String, HttpRequest> request, Function<byte[], T> parse) {
        CompletableFuture<NodeResponse<T>> first = new CompletableFuture<>();
        List<CompletableFuture<NodeResponse<T>>> calls = new ArrayList<>();
        for (String host : pool.hosts()) {
            CompletableFuture<NodeResponse<T>> call = callUnlessUnreachable(
                            host, () -> send(pool, request.apply(host), host, parse))
                    .thenApply(response -> {
                        if (!(response instanceof NodeResponse.Unreachable<T>)) {
                            first.complete(response);
                        }
                        return response;
                    });
            calls.add(call);
            CompletableFuture.anyOf(first, call)
                    .completeOnTimeout(null, connectTimeout.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            if (first.isDone()) {
                return first.join();
            }
        }
        CompletableFuture.anyOf(first, CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)))
                .join();
        return first.isDone() ? first.join() : new NodeResponse.Unreachable<>(failures(calls));
    }

    /** If all members fail for the same reason, reports it once, without their names. */
    private static <T> String failures(List<CompletableFuture<NodeResponse<T>>> calls) {
        List<String> messages = calls.stream()
                .map(call -> ((NodeResponse.Unreachable<T>) call.join()).message())
                .toList();
        List<String> reasons = messages.stream()
                .map(message -> message.replaceFirst("^\\S+: HTTP 503: (?=.)", ""))
                .distinct()
                .toList();
        return reasons.size() == 1 ? reasons.getFirst() : String.join("; ", messages);
    }

    private <T> CompletableFuture<NodeResponse<T>> callUnlessUnreachable(
            String host, Supplier<CompletableFuture<NodeResponse<T>>> call) {
        Optional<String> rejection = unreachableHosts.rejection(host);
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(new NodeResponse.Unreachable<>(rejection.get()));
        }
        long begin = System.nanoTime();
        return call.get().thenApply(response -> {
            if (response instanceof NodeResponse.Unreachable<T> unreachable && isLong(System.nanoTime() - begin)) {
                unreachableHosts.recordTimeout(host, unreachable.message(), begin);
            } else {
                unreachableHosts.recordResponse(host);
            }
            return response;
        });
    }

    /** Half of the shortest timeout, because timers are inexact. A "connection refused" error is much faster. */
    private boolean isLong(long nanos) {
        return nanos >= connectTimeout.toNanos() / 2;
    }

    private static <T> NodeResponse<T> unreachable(String host, Throwable failure) {
        Logger.Level level = FailureText.unexplained(failure) == null ? Logger.Level.DEBUG : Logger.Level.WARN;
        LOG.logf(level, failure, "a call to a member failed member=%s", host);
        return new NodeResponse.Unreachable<>(host + ": " + FailureText.of(failure));
    }

    private <T> CompletableFuture<NodeResponse<T>> send(
            PoolAccess pool, HttpRequest request, String host, Function<byte[], T> parse) {
        long begin = System.nanoTime();
        return connections
                .to(pool)
                .sendAsync(request, BodyHandlers.ofByteArray())
                .thenApply(response -> respond(response, host, parse))
                .exceptionally(failure -> unreachable(host, failure))
                .thenApply(answer -> {
                    Duration duration = Duration.ofNanos(System.nanoTime() - begin);
                    observer.called(request.method(), resource(request.uri()), answer, duration);
                    return answer;
                });
    }

    /** The path segment after the API version, without object names. */
    private static String resource(URI uri) {
        return uri.getPath().split("/")[uri.getPath().startsWith(TENANTS) ? 4 : 2];
    }

    private static <T> NodeResponse<T> respond(HttpResponse<byte[]> response, String host, Function<byte[], T> parse) {
        int code = response.statusCode();
        try {
            return switch (code) {
                case OK -> new NodeResponse.Ok<>(parse.apply(response.body()));
                case NOT_FOUND -> new NodeResponse.NotFound<>();
                case CONFLICT -> new NodeResponse.Conflict<>(message(response));
                case BAD_REQUEST -> new NodeResponse.Invalid<>(message(response));
                default -> new NodeResponse.Unreachable<>(host + ": " + FailureText.ofStatus(code, message(response)));
            };
        } catch (IllegalArgumentException e) {
            return new NodeResponse.Unreachable<>(
                    host + ": " + FailureText.ofStatus(code, "the response body cannot be parsed"));
        }
    }

    private static String message(HttpResponse<byte[]> response) {
        try {
            return Objects.requireNonNullElse(
                    readResponse(response.body(), Bodies.Failure.class).message(), "");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** The parser for calls whose result is only a status code. */
    private static Void ignoreBody(byte[] body) {
        return null;
    }

    /**
     * A request about the pool's data. It includes the pool ID, so that another pool's data is never mistaken for this
     * one's.
     */
    private HttpRequest.Builder request(PoolAccess pool, String host, String path) {
        HttpRequest.Builder request = requestToMember(
                pool, host, pool.tenant() == null ? path : TENANTS + pool.tenant() + path.substring("/v1".length()));
        return pool.poolId() == null ? request : request.header("Tepui-Pool-Id", pool.poolId());
    }

    /** A request that names its intended recipient, because the address may now belong to another pod. */
    private HttpRequest.Builder requestToMember(PoolAccess pool, String host, String path) {

        return HttpRequest.newBuilder(URI.create(pool.endpoint(host) + path))
                .timeout(timeout)
                .header("Authorization", "Bearer " + pool.token())
                .header("Tepui-Pool", pool.pool())
                .header("Tepui-Member", host)
                .header("Content-Type", "application/json");
    }

    private static String tablePath(String name) {
        return "/v1/tables/" + encode(name);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static HttpRequest.BodyPublisher json(Object body) {
        return BodyPublishers.ofByteArray(AdminCodec.write(body));
    }
}
