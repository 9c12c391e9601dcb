package dev.tepui.storage.api.connection;

import dev.tepui.storage.wire.http.AllowedOrigins;
import java.time.Duration;

/**
 * The addresses and limits of a client-facing server.
 *
 * @param host the address to bind
 * @param port 0 selects a free port, and a single event loop
 * @param tls the TLS port; null for none
 * @param eventLoops the number of threads that serve connections, at least 1
 * @param inFlightMax the maximum number of concurrent requests per event loop; further requests are throttled
 * @param requestTimeout the time allowed for a request's body to arrive after its headers, and for a response to make
 *     progress
 * @param idleTimeout a connection without a complete request for this long is closed, even if bytes trickle in; a busy
 *     HTTP connection expires after once to twice this time
 * @param largeRequestsMaxBytes the memory budget shared by all requests above 64 KiB, for bodies, items read and unsent
 *     responses; bodies and reads that exceed it are throttled
 * @param origins the web pages that may send requests unless authentication is required
 */
public record ApiServerConfig(
        String host,
        int port,
        TlsPort tls,
        int eventLoops,
        int inFlightMax,
        Duration requestTimeout,
        Duration idleTimeout,
        long largeRequestsMaxBytes,
        AllowedOrigins origins) {
    /** Source: DynamoDB's limit for a request, after decompression. */
    public static final int REQUEST_MAX_BYTES = 16 * 1024 * 1024;

    /** Creates a configuration without TLS that allows only loopback origins. */
    public ApiServerConfig(
            String host,
            int port,
            int eventLoops,
            int inFlightMax,
            Duration requestTimeout,
            Duration idleTimeout,
            long largeRequestsMaxBytes) {
        this(
                host,
                port,
                null,
                eventLoops,
                inFlightMax,
                requestTimeout,
                idleTimeout,
                largeRequestsMaxBytes,
                AllowedOrigins.LOOPBACK);
    }

    /** The limits of a node in production. */
    public static ApiServerConfig of(String host, int port, int eventLoops) {
        // A request takes several times its size while it is parsed or its response is built. The rest of the heap is
        // for everything else.
        long largeRequests =
                Math.max(2L * REQUEST_MAX_BYTES, Runtime.getRuntime().maxMemory() / 8);
        return new ApiServerConfig(
                host, port, eventLoops, 8192, Duration.ofSeconds(30), Duration.ofSeconds(75), largeRequests);
    }

    /** A copy with another TLS port; null for none. */
    public ApiServerConfig with(TlsPort otherTls) {
        return new ApiServerConfig(
                host,
                port,
                otherTls,
                eventLoops,
                inFlightMax,
                requestTimeout,
                idleTimeout,
                largeRequestsMaxBytes,
                origins);
    }

    /** A copy that allows other origins. */
    public ApiServerConfig with(AllowedOrigins others) {
        return new ApiServerConfig(
                host, port, tls, eventLoops, inFlightMax, requestTimeout, idleTimeout, largeRequestsMaxBytes, others);
    }
}
