package dev.tepui.storage.wire.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Builds trust managers from CA bundles in PEM format. A configured bundle replaces the default CAs, except for the
 * object store, whose client also serves other buckets.
 */
public final class TrustManagers {
    private TrustManagers() {}

    /** Trusts only the certificates of the bundle. Throws if it has none. */
    public static X509ExtendedTrustManager of(byte[] bundle) throws GeneralSecurityException, IOException {
        Collection<? extends Certificate> certificates = parse(bundle);
        if (certificates.isEmpty()) {
            throw new CertificateException("the CA bundle contains no certificate");
        }
        return trusting(certificates);
    }

    /** Trusts the default CAs and the certificates of the bundle. */
    public static X509ExtendedTrustManager withDefaults(byte[] bundle) throws GeneralSecurityException, IOException {
        return adding(bundle, manager(null));
    }

    /** Trusts the CAs that another manager trusts now, and the certificates of the bundle. */
    public static X509ExtendedTrustManager adding(byte[] bundle, X509ExtendedTrustManager other)
            throws GeneralSecurityException, IOException {
        List<Certificate> certificates = new ArrayList<>(parse(bundle));
        certificates.addAll(List.of(other.getAcceptedIssuers()));
        return trusting(certificates);
    }

    private static Collection<? extends Certificate> parse(byte[] bundle) throws CertificateException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bundle));
    }

    private static X509ExtendedTrustManager trusting(Collection<? extends Certificate> certificates)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : certificates) {
            store.setCertificateEntry(Integer.toString(store.size()), certificate);
        }
        return manager(store);
    }

    private static X509ExtendedTrustManager manager(KeyStore storeOrNull) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(storeOrNull);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }
}
