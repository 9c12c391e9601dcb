package dev.tepui.storage.node;

import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.mounted.tls.NodeTls;
import java.util.List;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The TLS settings of a node: certificate locations and TLS ports.
 *
 * @param places TEPUI_TLS_DIR, TEPUI_MEMBER_TLS_DIR, TEPUI_PROVISIONING_CA_FILE
 * @param apiPort TEPUI_PORT_API_TLS: default 8443; open when TEPUI_TLS_DIR is set
 * @param adminPort TEPUI_PORT_ADMIN_TLS: default 8021; open when either directory is set
 * @param tlsOnly TEPUI_PLAIN_PORT: true for {@code Closed}, which serves the API and the admin API only over TLS;
 *     default {@code Open}
 */
public record TlsSettings(NodeTls.Locations places, int apiPort, int adminPort, boolean tlsOnly) {
    static TlsSettings from(Configuration.Reader read) {
        TlsSettings settings = new TlsSettings(
                new NodeTls.Locations(
                        read.path("TEPUI_TLS_DIR"),
                        read.path("TEPUI_MEMBER_TLS_DIR"),
                        read.path("TEPUI_PROVISIONING_CA_FILE")),
                (int) read.number("TEPUI_PORT_API_TLS", 8443, 1, 65_535),
                (int) read.number("TEPUI_PORT_ADMIN_TLS", 8021, 1, 65_535),
                read.choice("TEPUI_PLAIN_PORT", "Open", "Open", "Closed").equals("Closed"));
        if (settings.tlsOnly() && settings.places().api() == null) {
            read.problem("TEPUI_PLAIN_PORT=Closed requires TEPUI_TLS_DIR, because the API would have no open port");
        }
        return settings;
    }

    /** Reads the certificates of a member that others reach as {@code host}. */
    NodeTls open(String host) {
        try {
            return new NodeTls(places, host);
        } catch (IllegalArgumentException unusable) {
            throw new Configuration.InvalidException(List.of(unusable.getMessage()));
        }
    }

    /** Returns the API's TLS port, or null if {@code key} is null. */
    TlsPort api(X509ExtendedKeyManager key) {
        return key == null ? null : new TlsPort(apiPort, key, tlsOnly);
    }

    /** Returns the admin API's TLS port, or null if {@code key} is null. */
    TlsPort admin(X509ExtendedKeyManager key) {
        return key == null ? null : new TlsPort(adminPort, key, tlsOnly);
    }
}
