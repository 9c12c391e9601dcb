package dev.tepui.storage.mounted.tls;

import io.vertx.core.net.impl.pkcs1.PrivateKeyParser;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A private key with its certificate chain.
 *
 * @param chain the certificate chain, leaf first
 */
public record TlsCredential(PrivateKey key, X509Certificate[] chain) {
    private static final Pattern KEY = Pattern.compile(
            "-----BEGIN ((?:RSA |EC )?)PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END \\1PRIVATE KEY-----");

    /** Parses a PEM certificate chain and key. */
    static TlsCredential of(byte[] certificates, byte[] key) throws GeneralSecurityException {
        X509Certificate[] chain =
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(certificates))
                        .stream()
                        .map(X509Certificate.class::cast)
                        .toArray(X509Certificate[]::new);
        if (chain.length == 0) {
            throw new CertificateException("there is no certificate in tls.crt");
        }
        Matcher found = KEY.matcher(new String(key, StandardCharsets.US_ASCII));
        if (!found.find()) {
            throw new GeneralSecurityException("there is no unencrypted private key in tls.key");
        }
        byte[] der = Base64.getMimeDecoder().decode(found.group(2));
        KeyFactory keys = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm());
        return new TlsCredential(keys.generatePrivate(specification(found.group(1), der)), chain);
    }

    /** cert-manager still writes the formats of single algorithms by default, which the JDK does not read. */
    private static KeySpec specification(String format, byte[] der) throws GeneralSecurityException {
        try {
            return switch (format) {
                case "RSA " -> PrivateKeyParser.getRSAKeySpec(der);
                case "EC " -> PrivateKeyParser.getECKeySpec(der);
                default -> new PKCS8EncodedKeySpec(der);
            };
        } catch (RuntimeException malformed) {
            throw new GeneralSecurityException("the private key in tls.key is malformed", malformed);
        }
    }

    X509Certificate certificate() {
        return chain[0];
    }

    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().toString();
    }
}
