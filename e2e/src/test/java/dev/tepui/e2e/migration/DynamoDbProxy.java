package dev.tepui.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import dev.tepui.e2e.kube.api.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Serves one table of a pool as DynamoDB would, to a client with a read-only policy. Scans return short pages late, so
 * that the stream overtakes them.
 */
final class DynamoDbProxy implements AutoCloseable {
    static final String ACCESS_KEY_ID = "migration";

    private static final Set<String> TABLE_READS = Set.of("DescribeTable", "Scan", "BatchGetItem");
    private static final int SCAN_PAGE_ITEMS = 60;
    private static final int SCAN_DELAY_MAX_MILLIS = 200;

    private final LoopbackServer server;
    private final Upstream upstream;
    private final FaultSource faults;
    private final ReshardedStream stream;
    private final Set<JsonNode> secondPageKeys = ConcurrentHashMap.newKeySet();
    private final Set<String> denied = ConcurrentHashMap.newKeySet();
    private volatile boolean holdsScans = true;

    DynamoDbProxy(Upstream upstream, String streamArn, FaultSource faults) throws IOException {
        this.upstream = upstream;
        this.faults = faults;
        stream = new ReshardedStream(new UpstreamRecords(upstream, streamArn), faults);
        server = new LoopbackServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        server.start(this::handle, List.of());
    }

    String url() {
        return server.url();
    }

    ReshardedStream stream() {
        return stream;
    }

    /**
     * Until this is called, only the first two pages of each segment are served, so that the copy stays in progress.
     * They are served again to a new leader, which may have no checkpoint to resume from.
     */
    void releaseScans() {
        holdsScans = false;
    }

    /** The operations that wrote, or that were not signed with the expected key. */
    Set<String> denied() {
        return denied;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            ObjectNode response;
            int status = 200;
            try {
                response = respond(exchange, (ObjectNode) Upstream.JSON.readTree(exchange.getRequestBody()));
                shuffleSets(response);
            } catch (ServiceError error) {
                status = 400;
                response = Upstream.object().put("__type", "com.amazonaws.dynamodb.v20120810#" + error.getMessage());
            }
            byte[] body = Upstream.JSON.writeValueAsBytes(response);
            exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.0");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private ObjectNode respond(HttpExchange exchange, ObjectNode request) {
        String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
        String operation = target.substring(target.indexOf('.') + 1);
        boolean isSigned = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                .contains("Credential=" + ACCESS_KEY_ID + "/");
        if (isSigned && target.startsWith(Upstream.STREAMS)) {
            return stream.handle(operation, request);
        }
        if (!isSigned || !TABLE_READS.contains(operation)) {
            denied.add(operation);
            throw new ServiceError("AccessDeniedException");
        }
        if (!operation.equals("Scan")) {
            return upstream.call(target, request);
        }
        JsonNode start = request.get("ExclusiveStartKey");
        boolean isHeld = holdsScans && start != null && !secondPageKeys.contains(start);
        if (isHeld || faults.random().nextInt(15) == 0) {
            faults.count(Fault.THROTTLED_TABLE);
            throw new ServiceError("ProvisionedThroughputExceededException");
        }
        ObjectNode page = upstream.call(target, request.put("Limit", SCAN_PAGE_ITEMS));
        if (start == null && page.has("LastEvaluatedKey")) {
            secondPageKeys.add(page.get("LastEvaluatedKey"));
        }
        return new CompletableFuture<ObjectNode>()
                .completeOnTimeout(page, faults.random().nextInt(SCAN_DELAY_MAX_MILLIS), TimeUnit.MILLISECONDS)
                .join();
    }

    private void shuffleSets(JsonNode json) {
        for (String type : List.of("SS", "NS", "BS")) {
            if (json.get(type) instanceof ArrayNode set && set.size() > 1) {
                List<JsonNode> elements = new ArrayList<>();
                set.forEach(elements::add);
                Collections.shuffle(elements, faults.random());
                set.removeAll().addAll(elements);
                faults.count(Fault.SHUFFLED_SET);
            }
        }
        json.forEach(this::shuffleSets);
    }

    @Override
    public void close() {
        server.close();
    }
}
