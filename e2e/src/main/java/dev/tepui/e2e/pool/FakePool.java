package dev.tepui.e2e.pool;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A fake three-member pool for operator tests. It serves only the admin API and has no storage. Each member listens on
 * its own address, and a hosts file maps its cluster DNS name to that address.
 */
public final class FakePool implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The version of the previous release, which keeps no deleted tables. */
    private static final int VERSION = 15;

    private static final int ADMIN_PORT = 8020;
    private static final int ADMIN_TLS_PORT = 8021;
    private static final List<String> ZONES = List.of("a", "b", "c");

    private final String network;
    private final StringBuilder hosts = new StringBuilder();
    private final Map<String, List<HttpServer>> members = new HashMap<>();
    private final AtomicLong statusReads = new AtomicLong();
    private final Map<String, Long> declarations = new ConcurrentSkipListMap<>();
    private final Map<String, String> formed = new ConcurrentSkipListMap<>();
    private final Map<String, ObjectNode> tables = new ConcurrentSkipListMap<>();
    private final Set<String> superseded = ConcurrentHashMap.newKeySet();
    private final FakeBackups backups = new FakeBackups();
    private volatile CountDownLatch hanging = new CountDownLatch(0);
    private volatile boolean isProtected;

    /**
     * Starts the members of pool {@code default}. Throws BindException if their addresses are in use.
     *
     * @param network the first three octets of the addresses, in 127.0.0.0/8
     * @param kubernetes has the members' certificate
     */
    public FakePool(String network, String namespace, KubernetesClient kubernetes) throws IOException {
        this.network = network;
        HttpsConfigurator tls = new HttpsConfigurator(MemberCertificate.serverContext(
                kubernetes.secrets().inNamespace(namespace).withName("default-member-tls")));
        for (int i = 0; i < ZONES.size(); i++) {
            String zone = ZONES.get(i);
            String address = network + "." + (i + 1);
            try {
                serve(zone, HttpServer.create(new InetSocketAddress(address, ADMIN_PORT), 0));
                HttpsServer secure = HttpsServer.create(new InetSocketAddress(address, ADMIN_TLS_PORT), 0);
                secure.setHttpsConfigurator(tls);
                serve(zone, secure);
            } catch (IOException e) {
                close();
                throw e;
            }
            hosts.append(address + " default-" + zone + "-0.default-members." + namespace + ".svc\n");
        }
    }

    private void serve(String zone, HttpServer server) {
        server.createContext("/", exchange -> handle(zone, exchange));
        server.start();
        members.computeIfAbsent(zone, absent -> new ArrayList<>()).add(server);
    }

    /** The members' addresses and names, as lines of a hosts file. */
    public String hosts() {
        return hosts.toString();
    }

    /** The first three octets of the addresses. */
    public String network() {
        return network;
    }

    /** The number of status requests that the operator has sent to the last member. */
    public long statusReads() {
        return statusReads.get();
    }

    /** How often the operator declared this table. */
    public long declarations(String table) {
        return declarations.getOrDefault(table, 0L);
    }

    /** The number of members that have received a bootstrap request. */
    public int bootstrappedMembers() {
        return formed.size();
    }

    /** The table names in the catalogue. */
    public List<String> tableNames() {
        return List.copyOf(tables.keySet());
    }

    /** The definition of a table in the catalogue, as the operator declared it. */
    public JsonNode definition(String table) {
        ObjectNode state = tables.get(table);
        return state == null ? MissingNode.getInstance() : state.get("definition");
    }

    /** The table in the catalogue as the operator sees it; missing when it is not there. */
    public JsonNode table(String table) {
        ObjectNode state = tables.get(table);
        return state == null ? MissingNode.getInstance() : state;
    }

    /** Makes the members report an object store, encrypted files and required authentication. */
    public void reportProtection() {
        isProtected = true;
    }

    /** Moves the migration of a table to a phase in which it is verified and has caught up. */
    public void advanceMigration(String table, String phase) {
        tables.compute(table, (name, before) -> {
            ObjectNode state = before.deepCopy();
            state.withObject("/migration")
                    .put("phase", phase)
                    .put("writable", phase.equals("CutOver"))
                    .put("lagSeconds", 0)
                    .putObject("lastVerification")
                    .put("completionTime", 1_764_000_060);
            return state;
        });
    }

    /** All backups, as the operator sees them. */
    public JsonNode backups() {
        return backups.all().get("backups");
    }

    /** Creates a backup as an SDK would, and returns its ID. */
    public String backUp(String table, String name) {
        return backups.create(table(table), name, null).get("id").asText();
    }

    /** Deletes a backup as an SDK would. */
    public void deleteBackup(String id) {
        backups.delete(id);
    }

    /** Sets the item count of a table. */
    public synchronized void fill(String table, int items) {
        tables.get(table).put("itemCount", items);
    }

    /** Sets the backfill progress of an index. */
    public synchronized void backfill(String table, String index, int percent) {
        ObjectNode state = FakeIndexes.find(tables.get(table), index);
        state.put("backfilling", true).put("backfillPercent", percent);
    }

    /** Completes the creation or deletion of an index. */
    public synchronized void finish(String table, String index) {
        FakeIndexes.finish(tables.get(table), index);
    }

    /** Completes all index creations and deletions of a table, if the table exists. */
    public synchronized void finish(String table) {
        FakeIndexes.names(table(table)).forEach(index -> FakeIndexes.finish(tables.get(table), index));
    }

    /** Blocks all calls until {@link #resume()}. */
    public void hang() {
        hanging = new CountDownLatch(1);
    }

    /** Undoes {@link #hang()}. Blocked calls also get their responses. */
    public void resume() {
        hanging.countDown();
    }

    /** Drops a table without the operator's involvement. */
    public void lose(String table) {
        tables.remove(table);
    }

    /** Stops the member in a zone, so that it no longer responds. */
    public void stopMember(String zone) {
        members.get(zone).forEach(server -> server.stop(0));
    }

    /** Simulates the loss of all data on all members. */
    public void loseEverything() {
        formed.clear();
        tables.clear();
    }

    @Override
    public void close() {
        resume();
        members.keySet().forEach(this::stopMember);
    }

    private void handle(String zone, HttpExchange exchange) throws IOException {
        try {
            hanging.await();
        } catch (InterruptedException e) {
            throw new IOException("interrupted while hanging", e);
        }
        respond(zone, exchange);
    }

    private synchronized void respond(String zone, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String path = exchange.getRequestURI().getPath();
        String call = exchange.getRequestMethod() + " " + path.replaceFirst("^/v1/(tables|backups)/.+", "/v1/$1/*");
        String name = path.substring(path.lastIndexOf('/') + 1);
        switch (call) {
            case "GET /v1/status" -> {
                statusReads.addAndGet(zone.equals("c") ? 1 : 0);
                ObjectNode status = status(zone);
                if (exchange instanceof HttpsExchange) {
                    status.withObject("/tls/members").put("plain", "Closed");
                }
                reply(exchange, status);
            }
            case "POST /v1/form" -> {
                formed.put(zone, JSON.readTree(body).get("poolId").asText());
                reply(exchange, JSON.createObjectNode());
            }
            case "GET /v1/tables" -> {
                ObjectNode all = JSON.createObjectNode();
                tables.values().forEach(all.putArray("tables")::add);
                reply(exchange, all);
            }
            case "GET /v1/tables/*" -> reply(exchange, tables.get(name));
            case "PUT /v1/tables/*" -> {
                declarations.merge(name, 1L, Long::sum);
                put(name, JSON.readTree(body), exchange);
            }
            case "DELETE /v1/tables/*" -> {
                boolean owns = exchange.getRequestURI()
                        .getQuery()
                        .equals("resource=" + table(name).path("resource").asText());
                reply(exchange, owns ? tables.remove(name) : null);
            }
            case "POST /v1/fences" -> reply(exchange, JSON.createObjectNode().put("token", 1));
            case "POST /v1/fences/check" -> checkFence(JSON.readTree(body), exchange);
            case "GET /v1/backups" -> reply(exchange, backups.all());
            case "POST /v1/backups" -> {
                JsonNode asked = JSON.readTree(body);
                ObjectNode table = tables.get(asked.get("tableName").asText());
                String resource = asked.get("resource").asText();
                reply(
                        exchange,
                        table == null
                                ? null
                                : backups.create(table, asked.get("name").asText(), resource));
            }
            case "DELETE /v1/backups/*" -> reply(exchange, backups.delete(name));
            default -> reply(exchange, null);
        }
    }

    private ObjectNode status(String zone) {
        boolean isFormed = formed.containsKey(zone);
        ObjectNode status = JSON.createObjectNode()
                .put("node", "default-" + zone + "-0")
                .put("zone", zone)
                .put("pool", "default")
                .put("formed", isFormed)
                .put("poolId", formed.get(zone))
                .put("ready", isFormed)
                .put("version", "0.1.0");
        status.putObject("poolVersion").put("current", VERSION).put("known", VERSION);
        if (isProtected) {
            status.putObject("objectStore").put("configured", true);
            status.putObject("encryption").put("key", "key-1").put("percent", 100);
            status.putObject("access").put("authentication", "Required");
        }
        ArrayNode groups = status.putArray("groups");
        if (isFormed && zone.equals("a")) {
            for (int group = -1; group < 12; group++) {
                groups.addObject().put("group", group).put("role", "LEADER");
            }
        }
        return status;
    }

    private void put(String name, JsonNode put, HttpExchange exchange) throws IOException {
        ObjectNode before = tables.get(name);
        boolean foreign = before != null && !before.get("resource").equals(put.get("resource"));
        if (foreign && !before.get("id").equals(put.get("takes"))) {
            inUse("Table already exists: " + name, exchange);
            return;
        }
        if (FakeIndexes.areBusy(before, put.get("definition"))) {
            inUse("Table is being updated: " + name, exchange);
            return;
        }
        ObjectNode after = table(name, put, before);
        FakeIndexes.declare(before, after);
        tables.put(name, after);
        reply(exchange, after);
    }

    private static void inUse(String message, HttpExchange exchange) throws IOException {
        reply(
                exchange,
                409,
                JSON.createObjectNode().put("error", "ResourceInUse").put("message", message));
    }

    private ObjectNode table(String name, JsonNode put, ObjectNode beforeOrNull) {
        ObjectNode state = JSON.createObjectNode()
                .put("name", name)
                .put("id", "id-of-" + name)
                .put("status", "ACTIVE")
                .put("resource", put.get("resource").asText())
                .put("arn", "arn:aws:dynamodb:us-east-1:000000000000:table/" + name)
                .put("createdAt", 1764000000.5)
                .put(
                        "itemCount",
                        beforeOrNull == null ? 0 : beforeOrNull.get("itemCount").asInt())
                .put("sizeBytes", 0);
        state.set("definition", put.get("definition"));
        state.set("autoscaling", put.get("autoscaling"));
        put.at("/definition/Replicas")
                .forEach(replica -> state.withArray("Replicas")
                        .add(replica.<ObjectNode>deepCopy().put("ReplicaStatus", "ACTIVE")));
        if (beforeOrNull == null && put.has("restoreFrom")) {
            state.set("restoredFrom", put.get("restoreFrom"));
            state.put(
                    "itemCount",
                    backups.itemCount(put.at("/restoreFrom/backupArn").asText()));
        } else if (beforeOrNull != null && beforeOrNull.has("restoredFrom")) {
            state.set("restoredFrom", beforeOrNull.get("restoredFrom"));
        }
        JsonNode sinks = put.path("streamSinks");
        if (sinks.isArray()) {
            sinks.forEach(sink -> state.withArray("streamSinks")
                    .addObject()
                    .put("status", "ACTIVE")
                    .put("oldestSeconds", 0)
                    .set("definition", sink));
        } else if (beforeOrNull != null && beforeOrNull.has("streamSinks")) {
            state.set("streamSinks", beforeOrNull.get("streamSinks"));
        }
        if (beforeOrNull != null
                && beforeOrNull.has("migration")
                && !put.path("migration").isNull()) {
            state.set("migration", beforeOrNull.get("migration").deepCopy());
        }
        if (put.hasNonNull("migration")) {
            ObjectNode migration = state.withObject("/migration");
            migration.put("phase", migration.path("phase").asText("Copying")).set("definition", put.get("migration"));
        }
        return state;
    }

    /** From now on a retry has superseded the attempt with this fence. */
    public void supersede(String fence) {
        superseded.add(fence);
    }

    private void checkFence(JsonNode request, HttpExchange exchange) throws IOException {
        if (superseded.contains(request.path("fence").asText())) {
            reply(exchange, 409, JSON.createObjectNode().put("message", "superseded"));
        } else {
            reply(exchange, tables.get(request.get("tableName").asText()));
        }
    }

    private static void reply(HttpExchange exchange, ObjectNode body) throws IOException {
        reply(exchange, body == null ? 404 : 200, body);
    }

    private static void reply(HttpExchange exchange, int status, ObjectNode body) throws IOException {
        byte[] bytes = String.valueOf(body).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
