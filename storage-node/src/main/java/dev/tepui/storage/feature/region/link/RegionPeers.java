package dev.tepui.storage.feature.region.link;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/** The peer regions that the pool's resource lists, with the CAs that authenticate each of them. */
public record RegionPeers(List<Peer> all) {
    /** A pool without other regions. */
    public static final RegionPeers NONE = new RegionPeers(List.of());

    private static final String SUFFIX = ".regions.tepui.dev";
    private static final int DNS_NAME = 2;

    /**
     * A peer region.
     *
     * @param endpoint its address
     * @param trust trusts the CAs that sign its certificates; null while they are unknown
     * @param problem a human-readable reason why the CAs are unknown; null if they are known
     */
    public record Peer(String region, Endpoint endpoint, X509TrustManager trust, String problem) {}

    /** A host name or IP address, and a port. */
    public record Endpoint(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /** One of the two checks of a trust manager. */
    interface Check {
        void by(X509TrustManager trust) throws CertificateException;
    }

    /** Returns the DNS name in a region's certificate, which is independent of the pool's address. */
    public static String certificateName(String region) {
        return region + SUFFIX;
    }

    /** Returns null if the region is not a peer. */
    Peer find(String region) {
        return all.stream()
                .filter(peer -> peer.region().equals(region))
                .findFirst()
                .orElse(null);
    }

    List<String> regions() {
        return all.stream().map(Peer::region).toList();
    }

    /** Returns only the given region, or no peers if it is unknown. */
    RegionPeers only(String region) {
        return new RegionPeers(
                all.stream().filter(peer -> peer.region().equals(region)).toList());
    }

    /**
     * Authenticates a certificate: returns the region that it names, if that region's CA has signed it.
     *
     * @param chain the certificate chain, leaf first
     * @throws CertificateException with the reason, if the certificate belongs to no peer
     */
    Peer authenticate(X509Certificate[] chain, Check check) throws CertificateException {
        List<String> names = names(chain[0]);
        for (Peer peer : all) {
            if (names.contains(certificateName(peer.region()))) {
                if (peer.trust() == null) {
                    throw new CertificateException(peer.problem());
                }
                verify(peer, check);
                return peer;
            }
        }
        throw new CertificateException("the certificate for " + names + " belongs to none of the regions " + regions());
    }

    /** The exception has no cause, because the innermost message is the one that the status reports. */
    private static void verify(Peer peer, Check check) throws CertificateException {
        try {
            check.by(peer.trust());
        } catch (CertificateException rejected) {
            Throwable cause = rejected;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new CertificateException("the certificate of " + peer.region() + " is not trusted: "
                    + copyInstruction(peer.region(), "the other regions") + " (" + cause.getMessage() + ")");
        }
    }

    /** Returns instructions for an administrator to make the pools in {@code target} trust a region. */
    public static String copyInstruction(String region, String target) {
        return "copy ca.crt from the ConfigMap <pool>-region-ca in " + region + " to " + target
                + ", into the Secret that spec.peers names for " + region;
    }

    private static List<String> names(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.getFirst().equals(DNS_NAME))
                        .map(name -> (String) name.get(1))
                        .toList();
    }

    @Override
    public String toString() {
        return regions().toString();
    }
}
