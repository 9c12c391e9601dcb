package dev.tepui.storage.node.admin;

import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.archive.objectstore.StoreCheck;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.pool.VersionState;
import dev.tepui.storage.node.tls.TlsState;
import dev.tepui.storage.pool.catalogue.Backups;
import dev.tepui.storage.pool.catalogue.FencingTokens;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.load.MemberLoad;
import dev.tepui.storage.pool.membership.Leadership;
import dev.tepui.storage.pool.membership.Membership;
import dev.tepui.storage.pool.membership.Readiness;
import dev.tepui.storage.pool.membership.ServiceReadiness;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.protection.Disk;
import dev.tepui.storage.pool.region.RegionContact;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin port.
 *
 * <pre>
 * GET  /live /ready /metrics          for kubelet and Prometheus, without a token
 * GET  /v1/status                     the node and its replicas
 * POST /v1/form                       makes this node a founding member
 * GET  /v1/tables, /v1/tables/{name}
 * PUT  /v1/tables/{name}              declares a table
 * DEL  /v1/tables/{name}?resource=…   begins to delete one
 * GET  /v1/backups
 * POST /v1/backups                    begins one
 * DEL  /v1/backups/{id}
 * POST /v1/groups/{group}/split       has a group divided
 * PUT  /v1/time-to-live              says how expired items are deleted
 * PUT  /v1/quotas                     says how much may be taken of the pool
 * POST /v1/fences                     issues the fencing token for a change
 * POST /v1/fences/check               checks that an attempt of a client has not been superseded
 * POST /v1/drain                      hands leaderships over
 * </pre>
 *
 * <p>It listens before the node is formed; what is about tables is answered with 503 until then. Nothing here blocks an
 * event loop: metrics are gathered on a worker.
 */
public final class AdminServer {
    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);

    /** A CreateTable request with 50 long tags has 20 KB. */
    static final int BODY_MAX_BYTES = 256 * 1024;

    private static final int IDLE_SECONDS = 60;
    private static final long BODY_WITHIN_SECONDS = 10;
    private static final long DRAIN_MILLIS = 10_000;
    private static final String TABLES = "/v1/tables/";
    private static final String BACKUPS = "/v1/backups/";
    private static final Pattern SPLIT = Pattern.compile("POST /v1/groups/([0-9]{1,9})/split");

    /**
     * Who the node is.
     *
     * @param host under which others reach it
     */
    public record Identity(String node, String host, String zone, String pool, String version) {}

    /**
     * What the port shows and changes.
     *
     * @param readiness whether the node is ready in every respect
     * @param service whether clients are to be sent here
     * @param failures why only a restart can help; empty when all is well
     * @param placement which members hold which groups, as far as the node knows
     * @param groupsLeft how many groups of a placement have to move, or are on their way
     * @param disk the data volume, looked at a moment ago
     * @param isVectorMemoryLow whether some member of the pool has hardly any memory left for vectors
     * @param load what the node had to do in the last minute; empty while it is not known
     * @param objectStore whether backups can be written
     * @param poolMillis the time, epoch milliseconds; empty while it is not known
     * @param tls which certificates the node uses
     * @param access whom the node lets in
     * @param encryption how the node encrypts its files; gives null when it does not
     * @param regions what the node knows of other regions
     */
    public record Parts(
            Identity identity,
            String region,
            AdminToken token,
            Membership membership,
            Leadership leadership,
            Tables tables,
            Backups backups,
            Groups groups,
            Supplier<Placement> placement,
            ToIntFunction<Placement> groupsLeft,
            Supplier<VersionState> version,
            Supplier<Disk> disk,
            BooleanSupplier isVectorMemoryLow,
            Supplier<Optional<MemberLoad>> load,
            Supplier<StoreCheck.State> objectStore,
            Supplier<OptionalLong> poolMillis,
            Supplier<TlsState> tls,
            Supplier<AccessState> access,
            Supplier<EncryptionJson.State> encryption,
            Supplier<List<RegionContact>> regions,
            TableDefinitionJson definitions,
            Supplier<List<Replica.Status>> replicas,
            Supplier<Readiness> readiness,
            ServiceReadiness service,
            Supplier<List<String>> failures,
            CollectorRegistry metrics) {}

    private final Vertx vertx;
    private final Parts parts;
    private final TableAdmin tableAdmin;
    private final BackupAdmin backupAdmin;
    private final FenceAdmin fences;
    private final List<HttpServer> servers = new ArrayList<>();
    private boolean alone;

    /** Creates the server; {@link #start} listens. */
    public AdminServer(Vertx vertx, Parts parts) {
        this.vertx = vertx;
        this.parts = parts;
        this.tableAdmin = new TableAdmin(
                parts.tables(),
                parts.backups(),
                new TableStates(new TableStates.Parts(
                        parts.groups(),
                        parts.region(),
                        parts.poolMillis(),
                        parts.tables()::current,
                        parts.backups()::obstacle,
                        parts.isVectorMemoryLow())),
                parts.definitions());
        this.backupAdmin = new BackupAdmin(parts.tables(), parts.groups(), parts.backups(), parts.region());
        this.fences = new FenceAdmin(parts.tables(), new FencingTokens(parts.tables(), parts.groups()));
    }

    /**
     * Listens; completes with the ports. At the plain one are probes and metrics in any case, and the rest unless that
     * over TLS is alone and all members have it.
     *
     * @param tls null for none
     */
    public CompletionStage<List<Integer>> start(String host, int port, TlsPort tls) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost(host)
                .setPort(port)
                .setIdleTimeout(IDLE_SECONDS)
                .setHttp2ClearTextEnabled(false)
                .setMaxHeaderSize(16 * 1024)
                .setMaxInitialLineLength(8 * 1024);
        servers.add(vertx.createHttpServer(options).requestHandler(this::handle));
        if (tls != null) {
            alone = tls.alone();
            servers.add(vertx.createHttpServer(tls.secure(options)).requestHandler(this::handle));
        }
        return Future.all(servers.stream().map(HttpServer::listen).toList())
                .map(all -> servers.stream().map(HttpServer::actualPort).toList())
                .toCompletionStage();
    }

    /** Stops listening, answering what is being worked on for a moment longer. */
    public CompletionStage<Void> stop() {
        return Future.join(servers.stream()
                        .map(server -> server.shutdown(1, TimeUnit.SECONDS))
                        .toList())
                .<Void>mapEmpty()
                .toCompletionStage();
    }

    private void handle(HttpServerRequest request) {
        request.exceptionHandler(broken -> LOG.debug("connection broke: {}", broken.toString()));
        CompletionStage<HttpAnswer> answer;
        try {
            answer = dispatch(request);
        } catch (RuntimeException failure) {
            answer = CompletableFuture.completedFuture(failed(request.path(), failure));
        }
        answer.whenComplete(
                (value, failure) -> send(request, failure == null ? value : failed(request.path(), failure)));
    }

    private static void send(HttpServerRequest request, HttpAnswer answer) {
        if (request.response().ended() || request.response().closed()) {
            return;
        }
        boolean hasBody = request.getHeader("Content-Length") != null || request.getHeader("Transfer-Encoding") != null;
        if (hasBody && !request.isEnded()) {
            // What is left of a refused body will not be read.
            request.response().putHeader("Connection", "close");
        }
        request.response()
                .setStatusCode(answer.status())
                .putHeader("Content-Type", answer.contentType())
                .end(Buffer.buffer(answer.body()));
    }

    private CompletionStage<HttpAnswer> dispatch(HttpServerRequest request) {
        String path = request.path() == null ? "" : request.path();
        String call = request.method().name() + " " + path;
        switch (call) {
            case "GET /live":
                List<String> failures = parts.failures().get();
                return done(HttpAnswer.text(
                        failures.isEmpty() ? 200 : 503,
                        "text/plain",
                        failures.isEmpty() ? "live\n" : String.join("\n", failures) + "\n"));
            case "GET /ready":
                Readiness readiness = parts.service().of(parts.readiness().get());
                return done(HttpAnswer.text(
                        readiness.ready() ? 200 : 503,
                        "text/plain",
                        readiness.ready() ? "ready\n" : String.join("\n", readiness.reasons()) + "\n"));
            case "GET /metrics":
                parts.service().asked(0);
                return vertx.executeBlocking(this::metrics, false).toCompletionStage();
            default:
                return path.startsWith("/v1/")
                        ? v1(request, call, path)
                        : done(HttpAnswer.error(404, "NotFound", "no such path"));
        }
    }

    /** While some members have no certificate, the operator calls all of them without TLS. */
    private boolean isBroughtToTls() {
        TlsState.Use members = parts.tls().get().members();
        return members != null && Boolean.TRUE.equals(members.plain());
    }

    private CompletionStage<HttpAnswer> v1(HttpServerRequest request, String call, String path) {
        parts.service().asked(0);
        if (alone && !request.isSSL() && !isBroughtToTls()) {
            return done(HttpAnswer.error(403, "Forbidden", "this path is served over TLS only"));
        }
        if (!parts.token().accepts(request.getHeader("Authorization"))) {
            return done(HttpAnswer.error(401, "Unauthorized", "this path needs the pool's admin token"));
        }
        String objection = Recipient.objection(
                request.headers(), parts.identity(), parts.membership().poolId().orElse(null));
        if (objection != null) {
            return done(HttpAnswer.error(421, "Misdirected", objection));
        }
        switch (call) {
            case "GET /v1/status":
                return done(status());
            case "POST /v1/form":
                return body(request).thenCompose(this::form);
            case "POST /v1/drain":
                return parts.leadership()
                        .drain(DRAIN_MILLIS)
                        .thenApply(ignored -> HttpAnswer.json(200, "{}".getBytes(StandardCharsets.UTF_8)));
            case "PUT /v1/time-to-live",
                    "PUT /v1/quotas",
                    "PUT /v1/members",
                    "GET /v1/tables",
                    "POST /v1/fences",
                    "POST /v1/fences/check":
                return parts.membership().poolId().isEmpty() ? done(notFormed()) : ofPool(request, path);
            default:
                break;
        }
        boolean ofBackups = (path + "/").startsWith(BACKUPS);
        Matcher split = SPLIT.matcher(call);
        if (!path.startsWith(TABLES) && !ofBackups && !split.matches()) {
            return done(HttpAnswer.error(404, "NotFound", "no such path"));
        }
        if (parts.membership().poolId().isEmpty()) {
            return done(notFormed());
        }
        if (split.matches()) {
            return split(request, Integer.parseInt(split.group(1)));
        }
        return ofBackups ? ofBackups(request, path) : ofTable(request, path);
    }

    private CompletionStage<HttpAnswer> ofPool(HttpServerRequest request, String path) {
        Attempt attempt = fences.attempt(request.headers(), path);
        return switch (path) {
            case "/v1/time-to-live" ->
                body(request).thenCompose(body -> tableAdmin.changedBy(attempt).setSweeps(AdminJson.sweeps(body)));
            case "/v1/quotas" ->
                body(request).thenCompose(body -> tableAdmin.changedBy(attempt).setQuotas(LimitsJson.quotas(body)));
            case "/v1/members" -> body(request).thenCompose(body -> place(AdminJson.members(body), attempt));
            case "/v1/fences" -> body(request).thenCompose(body -> fences.issue());
            case "/v1/fences/check" -> body(request).thenCompose(body -> fences.check(AdminJson.object(body)));
            default -> tableAdmin.list();
        };
    }

    private CompletionStage<HttpAnswer> split(HttpServerRequest request, int group) {
        if (parts.version().get().current() < PoolVersion.SPLITS) {
            return done(HttpAnswer.error(409, "Conflict", "some members run a release that cannot divide groups"));
        }
        GroupSplit wanted = new GroupSplit(parts.groups(), parts.placement().get(), group);
        return body(request).thenCompose(wanted::begin);
    }

    private CompletionStage<HttpAnswer> ofBackups(HttpServerRequest request, String path) {
        String id = path.length() < BACKUPS.length() ? "" : path.substring(BACKUPS.length());
        return switch (request.method().name() + (id.isEmpty() ? "" : " one")) {
            case "GET" -> backupAdmin.list();
            case "POST" ->
                body(request)
                        .thenApply(body -> BackupsJson.postBackup(AdminJson.object(body)))
                        .thenCompose(wanted -> backupAdmin.post(
                                wanted, fences.attempt(request.headers(), BACKUPS + wanted.resource())));
            case "DELETE one" -> backupAdmin.delete(URLDecoder.decode(id, StandardCharsets.UTF_8));
            default -> done(HttpAnswer.error(405, "MethodNotAllowed", "no such method"));
        };
    }

    private CompletionStage<HttpAnswer> ofTable(HttpServerRequest request, String path) {
        String name = URLDecoder.decode(path.substring(TABLES.length()), StandardCharsets.UTF_8);
        TableAdmin admin = tableAdmin.changedBy(fences.attempt(request.headers(), TABLES + name));
        return switch (request.method().name()) {
            case "GET" -> admin.get(name);
            case "PUT" -> body(request).thenCompose(body -> admin.put(name, AdminJson.putTable(body)));
            case "DELETE" -> admin.delete(name, request.getParam("resource"));
            default -> done(HttpAnswer.error(405, "MethodNotAllowed", "no such method"));
        };
    }

    /** Neither "there are no tables" nor "no such table": a node outside of a pool does not know. */
    private static HttpAnswer notFormed() {
        return HttpAnswer.error(503, "Unavailable", "this node has not been formed or joined a pool yet");
    }

    private HttpAnswer status() {
        Placement placement = parts.placement().get();
        Readiness readiness = parts.readiness().get();
        AdminJson.NodeStatus node = new AdminJson.NodeStatus(
                parts.identity().node(),
                parts.identity().zone(),
                parts.identity().pool(),
                parts.membership().poolId().orElse(null),
                readiness.ready(),
                readiness.reasons(),
                parts.identity().version(),
                parts.disk().get(),
                parts.load().get(),
                parts.objectStore().get(),
                parts.tls().get(),
                parts.access().get(),
                parts.encryption().get(),
                parts.regions().get());
        return HttpAnswer.json(
                200,
                AdminJson.status(
                        node,
                        new AdminJson.PoolState(
                                parts.version().get(),
                                parts.tables().current(),
                                placement,
                                parts.groupsLeft().applyAsInt(placement)),
                        parts.replicas().get()));
    }

    private CompletionStage<HttpAnswer> place(AdminJson.PutMembers wanted, Attempt attemptOrNull) {
        Placement present = parts.placement().get();
        MemberList members =
                MemberList.parse(wanted.members(), present.members().raftPort());
        return parts.tables()
                .changedBy(attemptOrNull)
                .place(members, wanted.cells(), present.places().size())
                .thenApply(reply -> reply instanceof Reply.Refused refused
                        ? HttpAnswer.error(409, "Conflict", refused.message())
                        : HttpAnswer.json(200, "{}".getBytes(StandardCharsets.UTF_8)));
    }

    private CompletionStage<HttpAnswer> form(Buffer body) {
        return parts.membership().form(AdminJson.poolId(body)).handle((ignored, failure) -> {
            if (failure == null) {
                return status();
            }
            if (failure instanceof Membership.OtherPoolException other) {
                return HttpAnswer.error(409, "OtherPool", other.getMessage());
            }
            throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
        });
    }

    private HttpAnswer metrics() {
        StringWriter text = new StringWriter();
        try {
            TextFormat.write004(text, parts.metrics().metricFamilySamples());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return HttpAnswer.text(200, TextFormat.CONTENT_TYPE_004, text.toString());
    }

    /** The whole body, refused when it is too long, in one piece or in many, or takes too long to come. */
    private CompletionStage<Buffer> body(HttpServerRequest request) {
        Promise<Buffer> promise = Promise.promise();
        Buffer body = Buffer.buffer();
        request.handler(part -> {
            if (body.length() + part.length() > BODY_MAX_BYTES) {
                request.pause();
                promise.tryFail(new IllegalArgumentException("the body has more than " + BODY_MAX_BYTES + " bytes"));
            } else {
                body.appendBuffer(part);
            }
        });
        request.endHandler(end -> promise.tryComplete(body));
        request.exceptionHandler(promise::tryFail);
        Future<Buffer> inTime = promise.future().timeout(BODY_WITHIN_SECONDS, TimeUnit.SECONDS);
        return inTime.toCompletionStage();
    }

    private static HttpAnswer failed(String path, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof IllegalArgumentException wrong) {
            return HttpAnswer.error(400, "Validation", wrong.getMessage());
        }
        if (cause instanceof Groups.UnavailableException || cause instanceof Groups.OutcomeUnknownException) {
            return HttpAnswer.error(503, "Unavailable", cause.getMessage());
        }
        LOG.error("admin request failed path={}", path, cause);
        return HttpAnswer.error(500, "InternalError", "see this node's log");
    }

    private static CompletionStage<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
