package dev.tepui.crd.kept;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * A request to delete kept tables or backups now. It is a Secret, because the permission to create Secrets already
 * gives full access to the tables of a namespace. The operator deletes the Secret when the pool has confirmed it.
 *
 * @param pool as in {@link KeptList}
 */
public record PurgeRequest(String pool, List<String> ids) {
    /** The label of the Secret. */
    public static final String LABEL = "tepui.dev/purge";

    private static final String POOL = "pool";
    private static final String IDS = "ids";

    /** Reads a Secret. */
    public static PurgeRequest in(Secret secret) {
        return new PurgeRequest(text(secret, POOL), List.of(text(secret, IDS).split(",")));
    }

    private static String text(Secret secret, String key) {
        return new String(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), StandardCharsets.UTF_8);
    }

    /** Builds the Secret. */
    public Secret toSecret() {
        return new SecretBuilder()
                .withNewMetadata()
                .withGenerateName("tepui-purge-")
                .addToLabels(LABEL, "true")
                .endMetadata()
                .addToData(POOL, encode(pool))
                .addToData(IDS, encode(String.join(",", ids)))
                .build();
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
