package dev.tepui.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.FailureText;
import dev.tepui.crd.v1alpha1.TokenAudience;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The AWS credentials of a pool's client. They come only from sources that Kubernetes lets the user read.
 *
 * @param sessionToken null for an access key
 */
public record Credentials(String accessKeyId, String secretAccessKey, String sessionToken) {
    /** The minimum of Kubernetes. The token is exchanged at once, and the session lasts an hour. */
    private static final long TOKEN_SECONDS = 600;

    /** Reads the access key in a Secret. */
    public static Credentials ofSecret(Cluster cluster, String name) {
        try {
            return of(cluster.secret(name));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            throw new CommandException(
                    FailureText.of(e) + ". Select other credentials with --secret or --service-account.");
        }
    }

    /** Reads the keys of a Secret that are named like the variables of AWS SDKs. */
    public static Credentials of(Secret secret) {
        return new Credentials(
                required(secret, "AWS_ACCESS_KEY_ID"),
                required(secret, "AWS_SECRET_ACCESS_KEY"),
                value(secret, "AWS_SESSION_TOKEN").orElse(null));
    }

    /** Starts a session with the permissions of a ServiceAccount, with a token that no other pool accepts. */
    public static Credentials ofServiceAccount(Cluster cluster, String name, PoolRoute pool, PoolApi api)
            throws IOException, InterruptedException {
        String token = cluster.client()
                .serviceAccounts()
                .withName(name)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withAudiences(TokenAudience.of(pool.name(), cluster.namespace()))
                        .withExpirationSeconds(TOKEN_SECONDS)
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
        return ofSession(api.startSession(token));
    }

    /** Starts a session with those permissions of these credentials that change nothing. */
    public Credentials readOnly(PoolApi api) throws IOException, InterruptedException {
        return ofSession(api.startReadOnlySession(this));
    }

    private static Credentials ofSession(JsonNode session) {
        return new Credentials(
                session.required("AccessKeyId").asText(),
                session.required("SecretAccessKey").asText(),
                session.required("Token").asText());
    }

    /** The text under a key of a Secret; empty if it is missing or blank. */
    public static Optional<String> value(Secret secret, String key) {
        return Optional.ofNullable(secret.getData().get(key))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).strip())
                .filter(text -> !text.isEmpty());
    }

    private static String required(Secret secret, String key) {
        return value(secret, key)
                .orElseThrow(() -> new CommandException(
                        "The Secret " + secret.getMetadata().getName() + " has no " + key + "."));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "Credentials[" + accessKeyId + "]";
    }
}
