package dev.tepui.storage.node;

import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The settings of the node's DAX endpoint.
 *
 * @param enabled TEPUI_ACCELERATOR: {@code true} or {@code false}; defaults to {@code false}
 * @param port TEPUI_PORT_DAX: defaults to 8111, as in the DAX clients
 * @param tlsPort TEPUI_PORT_DAX_TLS: defaults to 9111; open when TEPUI_TLS_DIR is set
 * @param stalenessMaxMillis TEPUI_CACHE_STALENESS_MILLIS: defaults to 0, which disables the cache
 */
public record AcceleratorSettings(boolean enabled, int port, int tlsPort, long stalenessMaxMillis) {
    /** The cache may use this fraction of the heap. */
    private static final int HEAP_PARTS = 8;

    /** Polls at shorter intervals would mostly be late. */
    private static final long STALENESS_MIN_MILLIS = 100;

    static AcceleratorSettings from(Configuration.Reader read) {
        long staleness = read.number("TEPUI_CACHE_STALENESS_MILLIS", 0, 0, 300_000);
        return new AcceleratorSettings(
                read.choice("TEPUI_ACCELERATOR", "false", "true", "false").equals("true"),
                read.port("TEPUI_PORT_DAX", 8111),
                (int) read.number("TEPUI_PORT_DAX_TLS", 9111, 1, 65_535),
                staleness == 0 ? 0 : Math.max(staleness, STALENESS_MIN_MILLIS));
    }

    /** Returns null if the cache is disabled. */
    ResponseCache.Settings cache() {
        return stalenessMaxMillis == 0
                ? null
                : new ResponseCache.Settings(
                        stalenessMaxMillis, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    }

    /** Returns the TLS port, or null if {@code key} is null. */
    TlsPort tls(X509ExtendedKeyManager key, boolean alone) {
        return key == null ? null : new TlsPort(tlsPort, key, alone);
    }
}
