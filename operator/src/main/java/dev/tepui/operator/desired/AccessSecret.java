package dev.tepui.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Builds and reads the Secret that contains the {@link AccessFile} and the credentials for external systems. Members
 * mount it, so they see changes without a restart.
 */
public final class AccessSecret {
    private static final ObjectMapper JSON = new ObjectMapper();

    private AccessSecret() {}

    /** @param since the time at which the session keys last changed */
    public static Secret of(StoragePool pool, AccessFile file, Instant since) {
        return new SecretBuilder()
                .withMetadata(new ObjectMetaBuilder(
                                PoolObject.metadata(pool, PoolNames.of(pool).accessSecret()))
                        .addToAnnotations(Annotations.SESSION_KEYS_SINCE, since.toString())
                        .build())
                .withType("Opaque")
                .withData(TlsSecretData.encode(Map.of(PoolNames.ACCESS_KEY, file.json())))
                .build();
    }

    /** Adds the file with the credentials for external systems. */
    public static Secret withCredentials(Secret settings, String file) {
        return new SecretBuilder(settings)
                .addToData(TlsSecretData.encode(Map.of(PoolNames.CREDENTIALS_KEY, file)))
                .build();
    }

    /** The credentials for external systems by their stored names; missing if the Secret has none that are readable. */
    public static JsonNode credentialsIn(Secret secret) {
        String file = TlsSecretData.in(secret).getOrDefault(PoolNames.CREDENTIALS_KEY, "{}");
        try {
            return JSON.readTree(file).path("secrets");
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** The file in the Secret; {@link AccessFile#NONE} if it is missing or unreadable. */
    public static AccessFile fileIn(Secret secret) {
        return Optional.ofNullable(TlsSecretData.in(secret).get(PoolNames.ACCESS_KEY))
                .flatMap(AccessFile::read)
                .orElse(AccessFile.NONE);
    }

    /** The time at which the session keys last changed; empty if the Secret does not record it. */
    public static Optional<Instant> sessionKeysSince(Secret secret) {
        try {
            return Optional.ofNullable(secret.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(Annotations.SESSION_KEYS_SINCE))
                    .map(Instant::parse);
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
