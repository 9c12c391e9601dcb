package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Builds and reads the Secrets that hold client access keys. Their keys are the environment variables that SDKs read,
 * so a container can use them with {@code envFrom}.
 */
public final class ClientSecret {
    public static final String ID = "AWS_ACCESS_KEY_ID";
    public static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String REGION = "AWS_REGION";
    /** The AWS CLI and the SDK for Python read this variable instead. */
    private static final String DEFAULT_REGION = "AWS_DEFAULT_REGION";

    private static final String ENDPOINT = "AWS_ENDPOINT_URL_DYNAMODB";

    /** Without this variable, stream clients would connect to AWS. */
    private static final String STREAMS_ENDPOINT = "AWS_ENDPOINT_URL_DYNAMODB_STREAMS";

    private static final String ID_PREFIX = "AKIA";
    private static final String ID_CHARS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int ID_RANDOM_CHARS = 16;
    /** 40 characters in Base64, the length of an AWS secret access key. */
    private static final int SECRET_BYTES = 30;

    private ClientSecret() {}

    /** An access key ID and its secret access key. */
    public record Pair(String id, String secret) {
        /** @param random generates the given number of random bytes */
        public static Pair random(IntFunction<byte[]> random) {
            StringBuilder id = new StringBuilder(ID_PREFIX);
            for (byte next : random.apply(ID_RANDOM_CHARS)) {
                id.append(ID_CHARS.charAt(next & (ID_CHARS.length() - 1)));
            }
            return new Pair(id.toString(), Base64.getEncoder().encodeToString(random.apply(SECRET_BYTES)));
        }

        /** Omits the secret, because this text may be logged. */
        @Override
        public String toString() {
            return "Pair[" + id + "]";
        }
    }

    /**
     * The Secret with the pool's own key. It has no owner reference, so clients keep their key when the pool is
     * recreated on its volumes.
     */
    public static Secret ofPool(StoragePool pool, Pair pair) {
        return of(pool, PoolNames.of(pool), pair);
    }

    /** The Secret with the key of an account, which knows the pool under these names. */
    public static Secret of(StoragePool pool, PoolNames names, Pair pair) {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(names.namespace())
                .withName(names.credentialsSecret())
                .withLabels(new TreeMap<>(Map.of(Labels.CREDENTIALS, names.name(), Labels.MANAGED_BY, Labels.OPERATOR)))
                .endMetadata()
                .withType("Opaque")
                .withData(data(pool, pair))
                .build();
    }

    /** The Base64-encoded variables that a client needs to reach the pool with this key. */
    public static Map<String, String> data(StoragePool pool, Pair pair) {
        Map<String, String> data = new TreeMap<>();
        data.put(ID, encoded(pair.id()));
        data.put(SECRET, encoded(pair.secret()));
        data.put(REGION, encoded(pool.getSpec().region));
        data.put(DEFAULT_REGION, encoded(pool.getSpec().region));
        data.put(ENDPOINT, encoded(endpoint(pool)));
        data.put(STREAMS_ENDPOINT, encoded(endpoint(pool)));
        return data;
    }

    /**
     * The endpoint variables to update in a Secret that points at this pool: those that are missing, or that predate a
     * change of the pool's TLS setting. Other addresses were set by users and are kept.
     */
    public static Map<String, String> endpointUpdates(StoragePool pool, Secret secret) {
        Map<String, String> moved = new TreeMap<>();
        if (isOwn(pool, value(secret, ENDPOINT))) {
            for (String name : List.of(ENDPOINT, STREAMS_ENDPOINT)) {
                String present = value(secret, name);
                if ((present.isEmpty() || isOwn(pool, present)) && !present.equals(endpoint(pool))) {
                    moved.put(name, encoded(endpoint(pool)));
                }
            }
        }
        return moved;
    }

    private static boolean isOwn(StoragePool pool, String address) {
        PoolNames names = PoolNames.of(pool);
        return address.equals(names.endpoint()) || address.equals(names.tlsEndpoint());
    }

    private static String endpoint(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.endpoint)
                .orElseGet(() -> initialEndpoint(pool));
    }

    /** Clients that start together with the pool use this address for as long as they run. */
    private static String initialEndpoint(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        return PoolTls.isRequired(pool) ? names.tlsEndpoint() : names.endpoint();
    }

    /** A decoded value of the Secret; an empty string if it is absent or empty. */
    public static String value(Secret secret, String key) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(key))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8))
                .orElse("");
    }

    private static String encoded(String value) {
        return Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
    }
}
