package dev.tepui.operator.plan.access;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;

/**
 * A client Secret that gets a key or a new pool address.
 *
 * @param secret the current Secret
 * @param data the Base64-encoded data to write
 */
public record FilledSecret(Secret secret, Map<String, String> data) {
    /** Omits the data, because this text may be logged. */
    @Override
    public String toString() {
        return "FilledSecret[" + secret.getMetadata().getName() + "]";
    }
}
