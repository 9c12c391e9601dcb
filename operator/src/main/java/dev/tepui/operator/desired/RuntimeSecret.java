package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.SecretReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import java.util.Optional;

/** Builds and reads the Secret with which a function authenticates to the pool's Lambda Runtime API. */
public final class RuntimeSecret {
    private static final String VARIABLE = "AWS_LAMBDA_RUNTIME_API";

    private RuntimeSecret() {}

    /** @param existing the Secret to update, whose other keys, labels and annotations are kept; null for a new one */
    public static Secret of(PoolNames pool, Table table, SecretReference reference, String token, Secret existing) {
        return (existing == null ? new SecretBuilder() : new SecretBuilder(existing))
                .editOrNewMetadata()
                .withNamespace(pool.namespace())
                .withName(reference.secret())
                .addToLabels(Labels.MANAGED_BY, Labels.OPERATOR)
                .addToLabels(Labels.EXTERNAL_CREDENTIALS, "true")
                .addToAnnotations(Annotations.FUNCTION_SINK, reference.functionSink())
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(table.getApiVersion())
                        .withKind(table.getKind())
                        .withName(table.getMetadata().getName())
                        .withUid(table.getMetadata().getUid())
                        .withController(true)
                        .build())
                .endMetadata()
                .addToData(TlsSecretData.encode(
                        Map.of(PoolNames.TOKEN_KEY, token, VARIABLE, token + "@" + pool.lambdaAddress())))
                .build();
    }

    /** The Secret's token; empty if it is missing, too short, or cannot be a part of a URL. */
    public static Optional<String> tokenIn(Secret secret) {
        return Optional.ofNullable(TlsSecretData.in(secret).get(PoolNames.TOKEN_KEY))
                .filter(token -> token.matches("[A-Za-z0-9]{32,256}"));
    }
}
