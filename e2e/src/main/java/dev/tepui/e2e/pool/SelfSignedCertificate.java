package dev.tepui.e2e.pool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Generates a self-signed certificate that is its own CA. Writes tls.crt, tls.key and ca.crt. */
public final class SelfSignedCertificate {
    private static final X500Name SUBJECT = new X500Name("CN=members");

    private SelfSignedCertificate() {}

    /**
     * Creates a server's certificate files in the directory unless they exist, and returns the directory.
     *
     * @param names the server's names, such as {@code ip:127.0.0.1} or {@code dns:localhost}
     */
    public static Path createIn(Path directory, List<String> names) {
        if (Files.exists(directory.resolve("tls.key"))) {
            return directory;
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair keys = generator.generateKeyPair();
            Instant now = Instant.now();
            GeneralName[] alternatives = names.stream()
                    .map(name -> name.split(":", 2))
                    .map(name -> new GeneralName(
                            name[0].equals("ip") ? GeneralName.iPAddress : GeneralName.dNSName, name[1]))
                    .toArray(GeneralName[]::new);
            X509CertificateHolder certificate = new JcaX509v3CertificateBuilder(
                            SUBJECT,
                            BigInteger.valueOf(now.toEpochMilli()),
                            Date.from(now),
                            Date.from(now.plus(Duration.ofDays(2))),
                            SUBJECT,
                            keys.getPublic())
                    .addExtension(Extension.basicConstraints, false, new BasicConstraints(true))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives))
                    .addExtension(
                            Extension.subjectKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()))
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            write(Files.createDirectories(directory).resolve("tls.crt"), certificate);
            write(directory.resolve("ca.crt"), certificate);
            write(directory.resolve("tls.key"), new JcaPKCS8Generator(keys.getPrivate(), null));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("the Java runtime does not support ECDSA", e);
        }
    }

    private static void write(Path file, Object content) throws IOException {
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            out.writeObject(content);
        }
    }
}
