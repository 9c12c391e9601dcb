package dev.tepui.storage.mounted.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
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

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION = {0x02, 1, 0};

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
        PublicKey own = chain[0].getPublicKey();
        byte[] content = Base64.getMimeDecoder().decode(found.group(2));
        byte[] encoded = found.group(1).isEmpty() ? content : toPkcs8(own, content);
        return new TlsCredential(
                KeyFactory.getInstance(own.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded)), chain);
    }

    /**
     * Wraps an algorithm-specific key, which cert-manager still writes by default, in PKCS #8. PKCS #8 prefixes the key
     * with the same algorithm identifier as the public key.
     */
    private static byte[] toPkcs8(PublicKey own, byte[] key) {
        ByteBuffer known = ByteBuffer.wrap(own.getEncoded());
        readHeader(known);
        int kindBegins = known.position();
        int kindLength = readHeader(known) + known.position() - kindBegins;
        byte[] kind = Arrays.copyOfRange(known.array(), kindBegins, kindBegins + kindLength);
        return der(SEQUENCE, VERSION, kind, der(OCTETS, key));
    }

    /** Skips a DER tag and its length field, and returns the length. */
    private static int readHeader(ByteBuffer der) {
        der.get();
        int length = der.get();
        if (length >= 0) {
            return length;
        }
        int result = 0;
        for (int i = 0; i < (length & 0x7F); i++) {
            result = result << 8 | der.get() & 0xFF;
        }
        return result;
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        result.write(tag);
        byte[] length = BigInteger.valueOf(content.size()).toByteArray();
        if (content.size() >= 128) {
            // BigInteger may add a leading sign byte, which a DER length does not have.
            int from = length[0] == 0 ? 1 : 0;
            result.write(0x80 | length.length - from);
            result.write(length, from, length.length - from);
        } else {
            result.writeBytes(length);
        }
        result.writeBytes(content.toByteArray());
        return result.toByteArray();
    }

    X509Certificate certificate() {
        return chain[0];
    }

    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().toString();
    }
}
