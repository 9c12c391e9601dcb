package dev.tepui.storage.node.egress;

import dev.tepui.storage.mounted.tls.ReloadingTrustManager;
import dev.tepui.storage.wire.http.TrustManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the CAs of a file to those that every library trusts by default. A client with its own CAs, such as the mTLS
 * between members, is not affected. Each handshake reads the file, so it may change or appear later.
 */
final class TrustBundle extends Provider {
    private static final Logger LOG = LoggerFactory.getLogger(TrustBundle.class);
    private static final String ALGORITHM = "TepuiTrustBundle";

    private final Path file;
    private final String standardAlgorithm = TrustManagerFactory.getDefaultAlgorithm();
    private final X509ExtendedTrustManager publicCas;
    private byte[] content;
    private X509ExtendedTrustManager trust;
    private String problem;

    private TrustBundle(Path file) throws GeneralSecurityException {
        super(ALGORITHM, "1", "The default CAs and those of a file");
        this.file = file;
        publicCas = standard(null);
        trust = publicCas;
        putService(new Service(this, "TrustManagerFactory", ALGORITHM, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object unused) {
                return new Factory();
            }
        });
    }

    /** Must precede the first TLS client of the process. */
    static void install(Path file) throws GeneralSecurityException {
        TrustBundle bundle = new TrustBundle(file);
        Security.addProvider(bundle);
        Security.setProperty("ssl.TrustManagerFactory.algorithm", ALGORITHM);
        // The JDK initializes its own default context with a key store, which would exclude the bundle.
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new ReloadingTrustManager(bundle::latest)}, null);
        SSLContext.setDefault(context);
    }

    private X509ExtendedTrustManager standard(KeyStore storeOrNull) throws KeyStoreException, NoSuchAlgorithmException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(standardAlgorithm);
        factory.init(storeOrNull);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** Keeps the previous CAs while the file is missing or malformed. */
    private synchronized X509ExtendedTrustManager latest() {
        try {
            byte[] found = Files.readAllBytes(file);
            if (!Arrays.equals(found, content)) {
                trust = TrustManagers.adding(found, publicCas);
                content = found;
            }
            problem = null;
        } catch (IOException | GeneralSecurityException unusable) {
            if (!unusable.toString().equals(problem)) {
                problem = unusable.toString();
                LOG.warn("cannot read the CA bundle; check spec.egress.caBundleRef file={} reason={}", file, problem);
            }
        }
        return trust;
    }

    private final class Factory extends TrustManagerFactorySpi {
        private TrustManager manager;

        @Override
        protected void engineInit(KeyStore storeOrNull) throws KeyStoreException {
            try {
                manager = storeOrNull == null
                        ? new ReloadingTrustManager(TrustBundle.this::latest)
                        : standard(storeOrNull);
            } catch (NoSuchAlgorithmException missing) {
                throw new KeyStoreException(missing);
            }
        }

        @Override
        protected void engineInit(ManagerFactoryParameters parameters) {
            throw new UnsupportedOperationException("the CA bundle takes no parameters");
        }

        @Override
        protected TrustManager[] engineGetTrustManagers() {
            return new TrustManager[] {manager};
        }
    }
}
