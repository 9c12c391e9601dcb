package dev.tepui.storage.node.standalone;

import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.node.Configuration;
import dev.tepui.storage.node.Node;
import dev.tepui.storage.node.NodeOpener;
import dev.tepui.storage.pool.member.membership.DataDirectoryException;
import dev.tepui.storage.wire.http.AllowedOrigins;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool of one member that accepts any credentials and opens only its client ports. Its directory contains:
 *
 * <pre>
 * member/       the member's data directory
 * buckets/      the object store, with one subdirectory per bucket
 * sse/          see {@link SimulatedKeys}
 * token-scope   see {@link TokenScope}
 * </pre>
 */
public final class StandaloneServer implements AutoCloseable {
    /**
     * The settings of a server. A port of 0 selects a free one.
     *
     * @param daxPort empty to disable DAX
     * @param throttling whether the capacity limits of tables are enforced
     * @param origins the web pages that may use the API
     */
    public record Settings(
            Path directory,
            InetAddress address,
            int port,
            OptionalInt daxPort,
            String region,
            boolean throttling,
            AllowedOrigins origins) {}

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneServer.class);

    private final boolean isLocalhost;
    private final StandaloneExtension extension;
    private final Node node;

    /**
     * Opens the data; {@link #start} does the rest.
     *
     * @param tables the tables to create, which the caller may still be reading while the server starts
     */
    public StandaloneServer(Settings settings, CompletionStage<List<DeclaredTable>> tables) {
        Path directory = settings.directory().toAbsolutePath().normalize();
        Path buckets = directory.resolve("buckets");
        isLocalhost = settings.address().getHostAddress().equals("127.0.0.1");
        try {
            Files.createDirectories(buckets);
        } catch (IOException e) {
            throw new DataDirectoryException(
                    DataDirectoryException.Kind.UNUSABLE,
                    "cannot create the directory " + buckets + ": " + FailureText.of(e),
                    e);
        }
        extension = new StandaloneExtension(directory, tables, settings.throttling());
        node = NodeOpener.open(configuration(settings, directory.resolve("member"), buckets), extension);
    }

    private static Configuration configuration(Settings settings, Path member, Path buckets) {
        Map<String, String> values = new HashMap<>();
        values.put("TEPUI_DATA_DIR", member.toString());
        values.put("TEPUI_ADDRESS", settings.address().getHostAddress());
        values.put("TEPUI_PORT_API", Integer.toString(settings.port()));
        settings.daxPort().ifPresent(port -> {
            values.put("TEPUI_ACCELERATOR", "true");
            values.put("TEPUI_PORT_DAX", Integer.toString(port));
        });
        values.put("TEPUI_REGION", settings.region());
        values.put("TEPUI_ALLOWED_ORIGINS", String.join(",", settings.origins().listed()));
        values.put("TEPUI_GROUPS", "1");
        // The budget follows the heap, whose limit may be the JVM's default. Caches take memory only when used.
        values.put("TEPUI_MEMORY_BYTES", Long.toString(Runtime.getRuntime().maxMemory() / 4 * 5 + (1L << 30)));
        values.put("TEPUI_STOP_DELAY_SECONDS", "0");
        // A laptop's disk is often nearly full, and the default reserve grows with the size of the disk.
        values.put("TEPUI_DISK_RESERVE_BYTES", Long.toString(64L << 20));
        values.put("TEPUI_OBJECT_STORE", buckets.toUri() + "?prefix=_backups");
        // A test can then restore or export a point in time a few seconds after its writes.
        values.put("TEPUI_ARCHIVE_SECONDS", "1");
        return Configuration.standalone(values);
    }

    /** Starts the server. Completes when the declared tables are ACTIVE and the ports are open. */
    public CompletionStage<Void> start() {
        node.start();
        return node.serving().thenCompose(serving -> isLocalhost ? listenOnIpv6() : node.serving());
    }

    /** Clients may resolve {@code localhost} to either loopback address. Machines without IPv6 have only one. */
    private CompletionStage<Void> listenOnIpv6() {
        return extension.servers().api().listenAlsoOn("::1").handle((port, failure) -> {
            if (failure != null) {
                LOG.info("not listening on ::1 reason={}", FailureText.of(failure));
            }
            return null;
        });
    }

    /** The port of the DynamoDB API, once started. */
    public int port() {
        return extension.servers().api().port();
    }

    /** The DAX port, once started; empty if DAX is disabled. */
    public OptionalInt daxPort() {
        ClientServer dax = extension.servers().accelerator();
        return dax == null ? OptionalInt.empty() : OptionalInt.of(dax.port());
    }

    /** Completes with the reason if the server has failed permanently. */
    public CompletionStage<String> failure() {
        return node.restartRequired();
    }

    /** Stops gracefully. */
    @Override
    public void close() {
        node.close();
    }
}
