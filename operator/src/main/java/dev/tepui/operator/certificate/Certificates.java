package dev.tepui.operator.certificate;

import dev.tepui.operator.failure.ExplainedException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** Generates keys and X.509 certificates. Keys use the elliptic curve P-256, which every SDK supports. */
public final class Certificates {
    /** The validity of self-signed certificates. It is longer than any cluster runs without an operator. */
    public static final Duration CA_VALIDITY = Duration.ofDays(3652);
    /** The validity of certificates that a CA issues. */
    public static final Duration VALIDITY = Duration.ofDays(365);

    /** Certificates are backdated, so that peers whose clocks are behind accept them too. */
    private static final Duration BACKDATE = Duration.ofMinutes(10);

    private static final String SIGNATURE = "SHA256withECDSA";
    private static final String NO_KEY = "the Secret of a certificate authority (CA) contains no valid private key";
    private static final int SERIAL_BITS = 127;

    private final SecureRandom random;
    private final Clock clock;

    public Certificates(SecureRandom random, Clock clock) {
        this.random = random;
        this.clock = clock;
    }

    /** The time at which the operator issued a certificate. */
    public static Instant issuedAt(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(BACKDATE);
    }

    /** Generates a self-signed CA. */
    public Identity ca() {
        KeyPair keys = keys();
        // Clients that trust two CAs distinguish them by name.
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        X500Principal name = new X500Principal("CN=Tepui authority " + today + " " + number());
        return sign(builder(name, keys, name, CA_VALIDITY), keys, keys, Certificates::addCaExtensions);
    }

    static void addCaExtensions(X509v3CertificateBuilder builder) throws IOException {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    }

    /** Generates a self-signed certificate for server and client authentication that cannot sign others. */
    public Identity member(String commonName, Collection<String> names) {
        KeyPair keys = keys();
        X500Principal name = new X500Principal("CN=" + commonName);
        return sign(builder(name, keys, name, CA_VALIDITY), keys, keys, builder -> {
            addEndEntityExtensions(builder, names, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
        });
    }

    /** Issues a server certificate for the given names. */
    public Identity server(Identity ca, String commonName, Collection<String> names) {
        return issue(ca, commonName, names, KeyPurposeId.id_kp_serverAuth);
    }

    /** Issues a certificate for both server and client authentication. */
    public Identity peer(Identity ca, String commonName, Collection<String> names) {
        return issue(ca, commonName, names, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
    }

    private Identity issue(Identity ca, String commonName, Collection<String> names, KeyPurposeId... purposes) {
        KeyPair keys = keys();
        X509Certificate issuer = ca.x509();
        KeyPair issuing = new KeyPair(issuer.getPublicKey(), privateKey(ca.key()));
        return sign(
                builder(issuer.getSubjectX500Principal(), keys, new X500Principal("CN=" + commonName), VALIDITY),
                keys,
                issuing,
                builder -> addEndEntityExtensions(builder, names, purposes));
    }

    private static void addEndEntityExtensions(
            JcaX509v3CertificateBuilder builder, Collection<String> names, KeyPurposeId... purposes)
            throws IOException {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        GeneralName[] alternatives = names.stream()
                .map(name ->
                        new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
    }

    private JcaX509v3CertificateBuilder builder(
            X500Principal issuer, KeyPair keys, X500Principal subject, Duration validity) {
        Instant begin = clock.instant().minus(BACKDATE);
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, random),
                Date.from(begin),
                Date.from(begin.plus(validity)),
                subject,
                keys.getPublic());
    }

    private interface Extensions {
        void addTo(JcaX509v3CertificateBuilder builder) throws IOException;
    }

    private static Identity sign(
            JcaX509v3CertificateBuilder builder, KeyPair keys, KeyPair issuing, Extensions extensions) {
        try {
            JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(keys.getPublic()));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    identifiers.createAuthorityKeyIdentifier(issuing.getPublic()));
            extensions.addTo(builder);
            byte[] certificate = builder.build(new JcaContentSignerBuilder(SIGNATURE).build(issuing.getPrivate()))
                    .getEncoded();
            return identity(certificate, keys.getPrivate().getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw new IllegalStateException("The Java runtime cannot sign with " + SIGNATURE, e);
        }
    }

    private KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The Java runtime does not support elliptic curve keys", e);
        }
    }

    private String number() {
        return Integer.toHexString(random.nextInt());
    }

    /** Parses the private key of one of the operator's CAs. */
    private static PrivateKey privateKey(String pem) {
        try {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(content(pem)));
        } catch (GeneralSecurityException e) {
            throw new ExplainedException(NO_KEY, e);
        }
    }

    /** The DER encoding of the private key of one of the operator's CAs. */
    static byte[] content(String pem) {
        try (PemReader reader = new PemReader(new StringReader(pem))) {
            return reader.readPemObject().getContent();
        } catch (IOException e) {
            throw new ExplainedException(NO_KEY, e);
        }
    }

    /** Takes both in DER. */
    static Identity identity(byte[] certificate, byte[] key) throws IOException {
        return new Identity(pem("CERTIFICATE", certificate), pem("PRIVATE KEY", key));
    }

    private static String pem(String type, byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString().replace("\r\n", "\n");
    }
}
