package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.PoolEncryption;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates the Secret with a pool's encryption keys. Members do not start without a valid one, so it is checked before
 * they are restarted to mount it. After that, the members report any problems themselves.
 */
public final class KeySecret {
    private static final String NAME = "key-[0-9]{1,9}";
    private static final int KEY_BYTES = 32;
    private static final String REMEDY =
            " Its entries must be named key-1, key-2 and so on. Each must contain 32 random bytes in Base64, or such a"
                    + " key encrypted with spec.encryption.vault or spec.encryption.kms.";
    private static final String VAULT_PREFIX = "vault:";

    private KeySecret() {}

    /**
     * Returns sentences that explain why members could not start with the Secret; empty if they can, or already mount
     * it.
     */
    public static List<String> problems(StoragePool pool, Collection<StatefulSet> existing, KubernetesClient client) {
        if (pool.getSpec().encryption == null
                || !existing.isEmpty() && existing.stream().allMatch(set -> isMounted(set, pool))) {
            return List.of();
        }
        String name = pool.getSpec().encryption.secretRef().name();
        Secret secret = client.secrets()
                .inNamespace(pool.getMetadata().getNamespace())
                .withName(name)
                .get();
        return problem(secret, pool.getSpec().encryption)
                .map(problem -> "The Secret " + name + " of spec.encryption " + problem + "." + REMEDY)
                .stream()
                .toList();
    }

    static Optional<String> problem(Secret secretOrNull, PoolEncryption encryption) {
        if (secretOrNull == null) {
            return Optional.of("does not exist");
        }
        Map<String, String> data = Optional.ofNullable(secretOrNull.getData()).orElse(Map.of());
        if (data.isEmpty()) {
            return Optional.of("is empty");
        }
        return data.entrySet().stream()
                .filter(entry -> !entry.getKey().matches(NAME) || !isKey(entry.getValue(), encryption))
                .map(entry -> "has the entry " + entry.getKey() + ", which is not a valid key")
                .findFirst();
    }

    /** Whether a value is a plain key, or an encrypted key that the members can decrypt. */
    private static boolean isKey(String encoded, PoolEncryption encryption) {
        try {
            String text = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).strip();
            if (text.startsWith(VAULT_PREFIX)) {
                return encryption.vault() != null;
            }
            int length = Base64.getDecoder().decode(text).length;
            return length == KEY_BYTES || length > KEY_BYTES && encryption.kms() != null;
        } catch (IllegalArgumentException notInBase64) {
            return false;
        }
    }

    private static boolean isMounted(StatefulSet set, StoragePool pool) {
        String name = pool.getSpec().encryption.secretRef().name();
        return set.getSpec().getTemplate().getSpec().getVolumes().stream()
                .anyMatch(volume -> PoolNames.KEYS_VOLUME.equals(volume.getName())
                        && name.equals(volume.getSecret().getSecretName()));
    }
}
