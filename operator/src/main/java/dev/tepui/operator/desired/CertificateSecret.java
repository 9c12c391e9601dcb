package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.CertificateRotation;
import dev.tepui.operator.certificate.TlsSecretData;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;

/** Builds the TLS Secrets and CA bundles that a pool owns. */
public final class CertificateSecret {
    private CertificateSecret() {}

    /** @param texts the unencoded data of the Secret */
    public static Secret of(StoragePool pool, String name, Map<String, String> texts) {
        return new SecretBuilder()
                .withMetadata(PoolObject.metadata(pool, name))
                .withType(TlsSecretData.TYPE)
                .withData(TlsSecretData.encode(texts))
                .build();
    }

    static ConfigMap bundle(StoragePool pool, String name, String pem) {
        return new ConfigMapBuilder()
                .withMetadata(PoolObject.metadata(pool, name))
                .withData(Map.of(CertificateRotation.TRUSTED, pem))
                .build();
    }
}
