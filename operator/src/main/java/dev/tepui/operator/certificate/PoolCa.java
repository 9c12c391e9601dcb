package dev.tepui.operator.certificate;

import dev.tepui.operator.failure.ExplainedException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.cert.bc.BcX509v3CertificateBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;

/**
 * Derives the certificate authority (CA) of one pool from the operator's CA. The two share no trust, so a certificate
 * of one pool is worthless at another. The result depends only on the inputs, so it is stored nowhere, and a recreated
 * pool has the same CA. Applications pin it, so the derivation must never change. Pure.
 */
public record PoolCa(String namespace, String pool) {
    private static final ECNamedDomainParameters CURVE = ECNamedDomainParameters.lookup(SECObjectIdentifiers.secp256r1);

    /** 64 bits more than the key has, so that the reduction leaves no usable bias (FIPS 186-5, A.2.1). */
    private static final int SEED_BYTES = 40;

    /** The pool's CA in the same state of rotation as the operator's, without a previous one. */
    public CertificateRotation derive(CertificateRotation operator) {
        Identity current = derive(operator.current());
        Optional<Identity> next = operator.next().map(this::derive);
        return new CertificateRotation(
                current,
                Stream.concat(Stream.of(current), next.stream())
                        .map(Identity::certificate)
                        .toList(),
                next);
    }

    /** Whether a CA has the name of an operator's CA, or of one that is derived from it. */
    public static boolean stemsFrom(X509Certificate ca, X509Certificate operator) {
        return Arrays.equals(commonName(ca), commonName(operator));
    }

    private static RDN[] commonName(X509Certificate ca) {
        return X500Name.getInstance(ca.getSubjectX500Principal().getEncoded()).getRDNs(BCStyle.CN);
    }

    private Identity derive(Identity operator) {
        X509Certificate parent = operator.x509();
        ECPrivateKeyParameters key = key(operator);
        ECPublicKeyParameters publicKey = new ECPublicKeyParameters(CURVE.getG().multiply(key.getD()), CURVE);
        X500NameBuilder subject =
                new X500NameBuilder().addRDN(BCStyle.O, namespace).addRDN(BCStyle.OU, pool);
        Stream.of(commonName(parent)).forEach(part -> subject.addRDN(part.getFirst()));
        X500Name name = subject.build();
        try {
            X509v3CertificateBuilder builder = new BcX509v3CertificateBuilder(
                    name, parent.getSerialNumber(), parent.getNotBefore(), parent.getNotAfter(), name, publicKey);
            Certificates.addCaExtensions(builder);
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new BcX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
            return Certificates.identity(
                    builder.build(new DeterministicSigning().build(key)).getEncoded(),
                    PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new ExplainedException("the certificate authority (CA) of the pool cannot be derived", e);
        }
    }

    private ECPrivateKeyParameters key(Identity operator) {
        HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        byte[] purpose = ("tepui.dev/pool-ca/" + namespace + "/" + pool).getBytes(StandardCharsets.UTF_8);
        generator.init(new HKDFParameters(Certificates.content(operator.key()), null, purpose));
        byte[] seed = new byte[SEED_BYTES];
        generator.generateBytes(seed, 0, seed.length);
        BigInteger scalar = new BigInteger(1, seed).mod(CURVE.getN().subtract(BigInteger.ONE));
        return new ECPrivateKeyParameters(scalar.add(BigInteger.ONE), CURVE);
    }

    /** ECDSA as in RFC 6979, so that the certificate has the same bytes each time. */
    private static final class DeterministicSigning extends BcECContentSignerBuilder {
        DeterministicSigning() {
            super(new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256), null);
        }

        @Override
        protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
            return new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        }
    }
}
