package dev.tepui.storage.feature.region.link;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager for the pool's current peer regions. It ignores network addresses, because a certificate identifies a
 * region.
 */
final class PeerTrust extends X509ExtendedTrustManager {
    private static final X509Certificate[] NONE = {};

    private final Supplier<RegionPeers> peers;

    PeerTrust(Supplier<RegionPeers> peers) {
        this.peers = peers;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        peers.get().authenticate(chain, trust -> trust.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        peers.get().authenticate(chain, trust -> trust.checkServerTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    /** Lists no issuers, because a region has only one certificate to present. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return NONE;
    }
}
