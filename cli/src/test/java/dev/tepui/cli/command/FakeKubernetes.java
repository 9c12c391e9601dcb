package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tepui.crd.kept.KeptList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A Kubernetes API with fixed resources that records writes. It simulates only the operator's response to a requested
 * reconciliation. Its watches report no changes, and it denies what it does not have.
 */
final class FakeKubernetes implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BASE = "/apis/tepui.dev/v1alpha1/namespaces/shop/";
    private static final String SECRETS = "/api/v1/namespaces/shop/secrets";

    private final HttpServer server;
    private final Map<String, ObjectNode> resources = new ConcurrentHashMap<>();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final Map<String, String> logs = new ConcurrentHashMap<>();
    private final Set<String> identities = ConcurrentHashMap.newKeySet();
    private volatile boolean operatorRuns = true;

    FakeKubernetes() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Writes a kubeconfig with the contexts {@code shop} and {@code other}. */
    Path writeKubeconfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: fake, cluster: {server: "%s"}}]
                users: [{name: fake, user: {token: fake, as: viewer, as-groups: [shop, audit]}}]
                contexts:
                  - {name: shop, context: {cluster: fake, user: fake, namespace: shop}}
                  - {name: other, context: {cluster: fake, user: fake, namespace: other}}
                current-context: shop
                """.formatted(
                        "http://127.0.0.1:" + server.getAddress().getPort()));
    }

    void putSecret(String name, Map<String, String> labels, Map<String, String> texts) {
        ObjectNode secret = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name).put("namespace", "shop").putPOJO("labels", labels);
        texts.forEach((key, text) -> secret.withObject("/data").put(key, text.getBytes(StandardCharsets.UTF_8)));
        resources.put("/api/v1/namespaces/shop/secrets/" + name, secret);
    }

    /** Publishes what a pool keeps. Requests to purge are confirmed at once. */
    void putKept(KeptList list) {
        resources.put(
                "/api/v1/namespaces/shop/configmaps",
                JSON.valueToTree(Map.of("items", List.of(list.toConfigMap("shop")))));
        resources.put(
                SECRETS, JSON.valueToTree(Map.of("metadata", Map.of("resourceVersion", "1"), "items", List.of())));
    }

    /** Adds a PersistentVolume that the operator has set to outlive its PVC for a week. */
    void putVolume(String name, String namespace, String content, String phase) {
        String volumes = "/api/v1/persistentvolumes";
        ObjectNode volume = (ObjectNode)
                new KubernetesSerialization().unmarshal("""
                apiVersion: v1
                kind: PersistentVolume
                metadata:
                  name: %1$s
                  resourceVersion: "%1$s-1"
                  labels: {tepui.dev/pool: default, tepui.dev/content: %3$s}
                  annotations: {tepui.dev/undo-period: PT168H, tepui.dev/reclaim-policy: Delete}
                spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: %2$s, name: data-%1$s}}
                status: {phase: %4$s, lastPhaseTransitionTime: "2026-12-20T10:00:00Z"}
                """.formatted(name, namespace, content, phase), JsonNode.class);
        resources
                .computeIfAbsent(volumes, list -> JSON.createObjectNode())
                .withArray("/items")
                .add(volume);
        resources.put(volumes + "/" + name, volume);
    }

    /** @param path the plural of the kind and the name, as in {@code tables/orders} */
    ObjectNode put(String path, String yaml) {
        ObjectNode resource = (ObjectNode) new KubernetesSerialization().unmarshal(yaml, JsonNode.class);
        resources.put(BASE + path, resource);
        return resource;
    }

    /** Adds a pod of the pool. Its log is denied if it is null. */
    void putMember(String name, String log) {
        String pods = "/api/v1/namespaces/shop/pods";
        ObjectNode pod = resources
                .computeIfAbsent(pods, list -> JSON.createObjectNode())
                .withArray("/items")
                .addObject();
        pod.put("apiVersion", "v1").put("kind", "Pod").putObject("metadata").put("name", name);
        if (log != null) {
            logs.put(pods + "/" + name + "/log", log);
        }
    }

    void stopOperator() {
        operatorRuns = false;
    }

    /** The bodies of all writes, except for requests to reconcile. */
    List<String> writes() {
        return writes;
    }

    /** The users and groups that requests have impersonated. */
    Set<String> identities() {
        return identities;
    }

    private void handle(HttpExchange exchange) throws IOException {
        identities.add(exchange.getRequestHeaders().getFirst("Impersonate-User") + " "
                + exchange.getRequestHeaders().get("Impersonate-Group"));
        String path = exchange.getRequestURI().getPath();
        if (String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true")) {
            // Rejects the WebSocket, and then keeps the HTTP watch open.
            boolean upgrade = exchange.getRequestHeaders().containsKey("Sec-WebSocket-Key");
            exchange.sendResponseHeaders(200, upgrade ? -1 : 0);
            exchange.getResponseBody().flush();
        } else if (!exchange.getRequestMethod().equals("GET")) {
            respond(exchange, 200, write(path, JSON.readTree(exchange.getRequestBody())));
        } else if (logs.containsKey(path)) {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(logs.get(path).getBytes(StandardCharsets.UTF_8));
            }
        } else if (resources.containsKey(path)) {
            respond(exchange, 200, resources.get(path));
        } else if (path.matches(BASE + "\\w+")) {
            respond(exchange, 200, list(path));
        } else {
            int code = path.startsWith(BASE) ? 404 : 403;
            respond(exchange, code, Map.of("apiVersion", "v1", "kind", "Status", "code", code, "message", "denied"));
        }
    }

    private JsonNode write(String path, JsonNode body) {
        JsonNode request = body.at("/metadata/annotations/tepui.dev~1reconcile-requested-at");
        if (request.isMissingNode()) {
            writes.add(body.toString());
        } else if (operatorRuns) {
            resources.get(path).withObject("/status").set("lastHandledReconcileAt", request);
        }
        if (path.equals(SECRETS)) {
            body.withObject("/metadata").put("name", "generated");
            return body;
        }
        return resources.containsKey(path) ? resources.get(path) : body;
    }

    private Map<String, Object> list(String path) {
        List<ObjectNode> items = resources.keySet().stream()
                .filter(key -> key.startsWith(path + "/"))
                .map(resources::get)
                .toList();
        return Map.of("metadata", Map.of("resourceVersion", "1"), "items", items);
    }

    private static void respond(HttpExchange exchange, int code, Object body) throws IOException {
        byte[] bytes = JSON.writeValueAsString(body).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
