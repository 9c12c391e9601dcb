package dev.tepui.e2e.kube.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.Filter;
import dev.tepui.e2e.kube.api.access.AccountTokens;
import dev.tepui.e2e.kube.api.access.Roles;
import dev.tepui.e2e.kube.api.http.ApiContext;
import dev.tepui.e2e.kube.api.http.Router;
import dev.tepui.e2e.kube.api.lifecycle.Collector;
import dev.tepui.e2e.kube.api.lifecycle.Deletions;
import dev.tepui.e2e.kube.api.lifecycle.Eviction;
import dev.tepui.e2e.kube.api.lifecycle.Target;
import dev.tepui.e2e.kube.api.lifecycle.WriteOptions;
import dev.tepui.e2e.kube.api.lifecycle.Writes;
import dev.tepui.e2e.kube.api.store.ObjectStore;
import dev.tepui.e2e.kube.api.types.ResourceType;
import dev.tepui.e2e.kube.api.types.ResourceTypes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An in-process Kubernetes API server over plain HTTP. <b>A development tool</b>: it allows running and testing the
 * operator, kubectl and Helm on a machine without a cluster. A request without a token has full permissions;
 * ServiceAccounts and impersonated users are subject to RBAC. It behaves like a kube-apiserver for the kinds in
 * {@code built-in.yaml} and for custom resources (server-side apply, schema, CEL, watches, …). It also performs the
 * controller manager's two deletion tasks: garbage collection and emptying namespaces. It contains no controllers,
 * scheduler or kubelet.
 */
public final class KubeApiServer implements AutoCloseable {
    private static final List<String> NAMESPACES = List.of("default", "kube-node-lease", "kube-public", "kube-system");
    private static final JsonNode DEFAULT_ROLES = readDefaultRoles();

    /**
     * The server's address and storage settings.
     *
     * @param address the listen address; port 0 means any free port. It must be a loopback address, because
     *     authentication is optional
     * @param dataDirectory the directory in which objects survive a restart; empty keeps them in memory
     * @param filters filters that see every request first; tests use them to count requests or to simulate a cluster
     *     policy
     */
    public record Options(InetSocketAddress address, Optional<Path> dataDirectory, List<Filter> filters) {
        /** Any free port on 127.0.0.1, without persistence. */
        public static Options inMemory() {
            return new Options(new InetSocketAddress("127.0.0.1", 0), Optional.empty(), List.of());
        }

        public Options withPort(int port) {
            return new Options(new InetSocketAddress(address.getAddress(), port), dataDirectory, filters);
        }

        public Options withDataDirectory(Path directory) {
            return new Options(address, Optional.of(directory), filters);
        }

        public Options withFilter(Filter filter) {
            return new Options(address, dataDirectory, List.of(filter));
        }
    }

    private final ObjectStore store;
    private final Collector collector;
    private final Router router;
    private final List<Filter> filters;
    private final LoopbackServer http;

    private KubeApiServer(Options options) throws IOException {
        http = new LoopbackServer(options.address());
        filters = options.filters();
        store = new ObjectStore(options.dataDirectory());
        ResourceTypes types = new ResourceTypes();
        Writes writes = new Writes(store, types);
        Deletions deletions = new Deletions(store, types);
        collector = new Collector(store, types, deletions, writes);
        store.list("customresourcedefinitions.apiextensions.k8s.io", "")
                .objects()
                .forEach(types::define);
        createNamespaces(types, writes);
        createDefaultRoles(types, writes, store);
        Eviction eviction = new Eviction(store, types, deletions);
        AccountTokens tokens = new AccountTokens(
                store, options.dataDirectory().map(directory -> directory.resolve("service-account.key")));
        router = new Router(new ApiContext(store, types, writes, deletions, eviction, new Roles(store), tokens));
    }

    /** Starts a server; it accepts requests when this returns. */
    public static KubeApiServer start(Options options) {
        try {
            KubeApiServer server = new KubeApiServer(options);
            server.collector.start();
            server.http.start(server.router, server.filters);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + options.address(), e);
        }
    }

    /** Base URL, without a slash at the end. */
    public String url() {
        return http.url();
    }

    /** A kubeconfig whose only context is this server. */
    public String kubeconfigYaml() {
        return http.kubeconfigYaml();
    }

    /** Stops the server. Objects in a data directory are complete on disk at all times. Idempotent. */
    @Override
    public void close() {
        collector.close();
        store.close();
        http.close();
    }

    private void createNamespaces(ResourceTypes types, Writes writes) {
        ResourceType type = types.ofKind("", "Namespace").orElseThrow();
        for (String name : NAMESPACES) {
            Target target = new Target(type, "", name, "");
            if (store.get(target.key()).isEmpty()) {
                ObjectNode namespace = JsonNodeFactory.instance.objectNode();
                namespace.putObject("metadata").put("name", name);
                writes.create(target, namespace, WriteOptions.internal());
            }
        }
    }

    /**
     * Creates the missing default RBAC roles from {@code first-roles.yaml}: the user-facing roles and those that
     * clients need.
     */
    private static void createDefaultRoles(ResourceTypes types, Writes writes, ObjectStore store) {
        for (JsonNode object : DEFAULT_ROLES) {
            var type = types.ofKind(
                            "rbac.authorization.k8s.io", object.get("kind").asText())
                    .orElseThrow();
            Target target = new Target(type, "", object.at("/metadata/name").asText(), "");
            if (store.get(target.key()).isEmpty()) {
                writes.create(target, (ObjectNode) object, WriteOptions.internal());
            }
        }
    }

    private static JsonNode readDefaultRoles() {
        try (InputStream in = KubeApiServer.class.getResourceAsStream("first-roles.yaml")) {
            return YAMLMapper.builder().build().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
