package dev.tepui.operator.plan.access;

import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The principal that the key in a Secret represents.
 *
 * @param namespace the ServiceAccount's namespace; null for the pool itself, which has all permissions
 * @param serviceAccount the ServiceAccount's name; null for the pool itself
 * @param account the ID of a tenant's account; null for the owner
 */
record KeyHolder(String namespace, String serviceAccount, String account) {
    private static final String PREFIX = "tepui.dev/";
    private static final Set<String> LABELS = Set.of(Labels.CREDENTIALS, Labels.EXTERNAL_CREDENTIALS);
    private static final Set<String> ANNOTATIONS = Set.of(Annotations.SERVICE_ACCOUNT);
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    /**
     * Reads the principal from the Secret's annotation. An unknown Tepui label or annotation is an error, because a
     * misspelt annotation would give the key all permissions.
     *
     * @throws IllegalArgumentException with a sentence that describes the problem
     */
    static KeyHolder of(Secret secret, String tenantOrNull) {
        ObjectMeta metadata = secret.getMetadata();
        Optional<String> unknown = Stream.concat(
                        unknown("label", metadata.getLabels(), LABELS),
                        unknown("annotation", metadata.getAnnotations(), ANNOTATIONS))
                .findFirst();
        if (unknown.isPresent()) {
            throw new IllegalArgumentException(
                    unknown.get() + " is not recognized. To bind the key to a ServiceAccount, use the annotation "
                            + Annotations.SERVICE_ACCOUNT + ".");
        }
        String account = orNone(metadata.getAnnotations()).get(Annotations.SERVICE_ACCOUNT);
        if (account == null) {
            return new KeyHolder(null, null, tenantOrNull);
        }
        int slash = account.indexOf('/');
        String namespace = slash < 0 ? metadata.getNamespace() : account.substring(0, slash);
        String name = account.substring(slash + 1);
        if (!NAMESPACE.matcher(namespace).matches() || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("The annotation " + Annotations.SERVICE_ACCOUNT
                    + " must be the name of a ServiceAccount, or namespace/name, not '" + account + "'.");
        }
        if (tenantOrNull != null && !namespace.equals(metadata.getNamespace())) {
            throw new IllegalArgumentException(
                    "In a shared pool, a key can represent only a ServiceAccount of its own namespace.");
        }
        return new KeyHolder(namespace, name, tenantOrNull);
    }

    private static Stream<String> unknown(String what, Map<String, String> words, Set<String> known) {
        return orNone(words).keySet().stream()
                .filter(word -> word.startsWith(PREFIX) && !known.contains(word))
                .sorted()
                .map(word -> "The " + what + " " + word);
    }

    private static Map<String, String> orNone(Map<String, String> words) {
        return Objects.requireNonNullElse(words, Map.of());
    }
}
