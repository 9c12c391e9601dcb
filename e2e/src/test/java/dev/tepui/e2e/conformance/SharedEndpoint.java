package dev.tepui.e2e.conformance;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.SelfSignedCertificate;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides one endpoint for all conformance tests of a run: the one named in the environment, or a storage node that it
 * starts.
 */
final class SharedEndpoint implements ParameterResolver {
    private static final String VARIABLE = "TEPUI_CONFORMANCE_ENDPOINT";
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedEndpoint.class);

    /** Authentication is required, so that signature verification is tested for every request that clients can send. */
    private static final String ACCESS = """
            {"authentication": "Required", "keys": [{"id": "%s", "secret": "%s"}]}
            """.formatted(DynamoDbClients.KEY_ID, DynamoDbClients.KEY_SECRET);

    /** {@code stop} stops the node, if one was started. */
    private record Running(Endpoint endpoint, Runnable stop) implements AutoCloseable {
        @Override
        public void close() {
            endpoint.close();
            stop.run();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Endpoint.class;
    }

    @Override
    public Endpoint resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(Running.class, unused -> start(), Running.class)
                .endpoint();
    }

    private static Running start() {
        String given = System.getenv(VARIABLE);
        if (given != null) {
            return new Running(new Endpoint(URI.create(given), null, null), () -> {});
        }
        try {
            Path directory = Files.createTempDirectory("tepui-conformance");
            Path access = Files.writeString(directory.resolve("access.json"), ACCESS);
            Path certificates = directory.resolve("certificates");
            StandalonePool pool = StandalonePool.start(
                    ProjectFiles.find(),
                    directory,
                    1,
                    ProjectFiles.find().fastStartOptions(),
                    addresses -> Map.of(
                            "TEPUI_ACCESS_FILE",
                            access.toString(),
                            "TEPUI_ACCELERATOR",
                            "true",
                            "TEPUI_TLS_DIR",
                            SelfSignedCertificate.createIn(certificates, List.of("ip:" + addresses.getFirst()))
                                    .toString()));
            InetSocketAddress address = pool.addresses().getFirst();
            URI uri = URI.create("http://" + address.getHostString() + ":" + address.getPort());
            return new Running(new Endpoint(uri, certificates, directory.resolve("objects")), () -> {
                pool.close();
                DirectoryTree.delete(directory);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
