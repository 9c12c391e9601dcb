package dev.tepui.operator.plan.access;

import io.fabric8.kubernetes.api.model.Secret;

/**
 * The reason why a client Secret is invalid.
 *
 * @param message a sentence that explains what to do
 */
public record KeyProblem(Secret secret, String message) {
    /** Omits the Secret's data, because this text may be logged. */
    @Override
    public String toString() {
        return sentence("");
    }

    /** The message, preceded by the name of the Secret, and by its namespace unless that is the given one. */
    public String sentence(String namespace) {
        String own = secret.getMetadata().getNamespace();
        return "Secret " + (own.equals(namespace) ? "" : own + "/")
                + secret.getMetadata().getName() + ": " + message;
    }
}
