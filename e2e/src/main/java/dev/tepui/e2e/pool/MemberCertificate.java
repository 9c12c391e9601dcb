package dev.tepui.e2e.pool;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** Gives a {@link FakePool} the certificate that its members would mount. It reads the Secret at each handshake. */
final class MemberCertificate extends X509ExtendedKeyManager {
    private static final String KEY_TYPE = "EC";

    private final Resource<Secret> secret;

    private MemberCertificate(Resource<Secret> secret) {
        this.secret = secret;
    }

    static SSLContext serverContext(Resource<Secret> secret) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {new MemberCertificate(secret)}, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The Java runtime does not support TLS", e);
        }
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return KEY_TYPE.equals(keyType) ? KEY_TYPE : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(entry("tls.crt")))
                    .toArray(X509Certificate[]::new);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The members' certificate is invalid", e);
        }
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        String base64 = new String(entry("tls.key"), StandardCharsets.US_ASCII).replaceAll("-----.*-----", "");
        try {
            return KeyFactory.getInstance(KEY_TYPE)
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(base64)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The members' key is invalid", e);
        }
    }

    private byte[] entry(String key) {
        return Base64.getDecoder().decode(secret.require().getData().get(key));
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[] {KEY_TYPE};
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return null;
    }
}
