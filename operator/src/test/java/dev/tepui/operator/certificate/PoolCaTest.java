package dev.tepui.operator.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class PoolCaTest {
    /** The derivation treats the key as bytes. */
    private static final String KEY =
            "-----BEGIN PRIVATE KEY-----\nAAECAwQFBgcICQoLDA0ODw==\n-----END PRIVATE KEY-----\n";

    private final Identity operator = new Certificates(new SecureRandom(), Clock.systemUTC()).ca();

    @Test
    void shouldBeASelfSignedCa() throws GeneralSecurityException {
        X509Certificate ca = derive(operator).x509();

        ca.verify(ca.getPublicKey());
        assertThat(ca.getBasicConstraints()).isZero();
        assertThat(ca.getNotAfter()).isEqualTo(operator.x509().getNotAfter());
        assertThat(PoolCa.stemsFrom(ca, operator.x509())).isTrue();
    }

    /** Applications would reject their pool after an upgrade that derives another key. */
    @Test
    void shouldDeriveTheKeyThatApplicationsTrust() {
        byte[] key = derive(new Identity(operator.certificate(), KEY))
                .x509()
                .getPublicKey()
                .getEncoded();

        assertThat(HexFormat.of().formatHex(key))
                .endsWith("c56b7dfd0720ea5cc73272097b04088242792f5d0a338c814af321d40bd028d9");
    }

    private static Identity derive(Identity parent) {
        return new PoolCa("shop", "default")
                .derive(CertificateRotation.begin(parent))
                .current();
    }
}
