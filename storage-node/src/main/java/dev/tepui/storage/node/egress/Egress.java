package dev.tepui.storage.node.egress;

import java.net.ProxySelector;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/**
 * The settings of all connections to other systems. They become the defaults of the process, so that they apply to
 * every library's client.
 *
 * @param proxy null for direct connections
 * @param caFile null to trust only the public CAs
 */
public record Egress(ProxyRule proxy, Path caFile) {
    /** Call this once, before any client is created. */
    public void install() throws GeneralSecurityException {
        if (proxy != null) {
            ProxySelector.setDefault(proxy);
        }
        if (caFile != null) {
            TrustBundle.install(caFile);
        }
    }
}
