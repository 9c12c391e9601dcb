package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.certificate.TlsSecretData;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Ports;
import dev.tepui.operator.naming.SecretReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Map;
import java.util.Optional;

/** Builds and reads the Secret with which a function authenticates to the pool's Lambda Runtime API. */
public final class RuntimeSecret {
    private RuntimeSecret() {}

    /** @param existing the Secret to update, whose other keys, labels and annotations are kept; null for a new one */
    public static Secret of(PoolNames pool, Table table, SecretReference reference, String token, Secret existing) {
        return (existing == null ? new SecretBuilder() : new SecretBuilder(existing))
                .editOrNewMetadata()
                .withNamespace(table.getMetadata().getNamespace())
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
                .addToData(TlsSecretData.encode(variables(pool, reference.functionName(), token)))
                // A retained table keeps its sinks, and a new Table of the same name reuses their Secrets' names.
                .addToData(TlsSecretData.encode(Map.of("table", table.getSpec().tableName)))
                .build();
    }

    /** The Node.js runtime client requires all of these variables, and an address that ends with a port. */
    private static Map<String, String> variables(PoolNames pool, String function, String token) {
        return Map.ofEntries(
                Map.entry(PoolNames.TOKEN_KEY, token),
                Map.entry("AWS_LAMBDA_RUNTIME_API", pool.lambdaHost() + "/" + token + ":" + Ports.LAMBDA_SERVICE),
                Map.entry("AWS_LAMBDA_FUNCTION_NAME", function),
                Map.entry("AWS_LAMBDA_FUNCTION_VERSION", "$LATEST"),
                Map.entry("AWS_LAMBDA_FUNCTION_MEMORY_SIZE", "128"),
                Map.entry("AWS_LAMBDA_LOG_GROUP_NAME", "/aws/lambda/" + function),
                Map.entry("AWS_LAMBDA_LOG_STREAM_NAME", "stdout"));
    }

    /** The Secret's token; empty if it is missing, too short, or cannot be a part of a URL. */
    public static Optional<String> tokenIn(Secret secret) {
        return Optional.ofNullable(TlsSecretData.in(secret).get(PoolNames.TOKEN_KEY))
                .filter(token -> token.matches("[A-Za-z0-9]{32,256}"));
    }
}
