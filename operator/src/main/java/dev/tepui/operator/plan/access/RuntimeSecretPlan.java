package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.desired.RuntimeSecret;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.SecretReference;
import dev.tepui.operator.observe.ObservedCredentials;
import dev.tepui.operator.observe.TableObserver;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides how the runtime Secrets of a pool's function sinks change. An annotation identifies a sink's Secret, rather
 * than the owner reference, so that the token survives a restore of the namespace, which gives the Table a new UID.
 * Pure.
 *
 * @param write the Secrets to create, and those to update, which have a resource version
 * @param delete the Secrets whose sink was removed; those of a deleted Table are garbage collected
 */
public record RuntimeSecretPlan(List<Secret> write, List<Secret> delete) {
    /** @param newToken generates an unguessable token */
    public static RuntimeSecretPlan of(ObservedCredentials observed, Supplier<String> newToken) {
        Map<String, Secret> write = new TreeMap<>();
        List<Secret> delete = new ArrayList<>();
        List<Secret> generated = observed.secrets().values().stream()
                .filter(secret -> Annotations.functionSink(secret) != null)
                .toList();
        for (Table table : observed.tables()) {
            if (Annotations.isPaused(table) || table.getMetadata().getDeletionTimestamp() != null) {
                continue;
            }
            List<SecretReference> references = SecretReference.inSpec(table);
            for (SecretReference reference : references) {
                change(table, reference, observed.secrets().get(reference.secret()), newToken)
                        .ifPresent(secret -> write.putIfAbsent(reference.secret(), secret));
            }
            // Without the list, the sinks are unmanaged rather than removed.
            if (table.getSpec().streamSinks != null) {
                generated.stream()
                        .filter(secret -> secret.hasOwnerReferenceFor(table))
                        .filter(secret -> references.stream()
                                .map(SecretReference::functionSink)
                                .noneMatch(Annotations.functionSink(secret)::equals))
                        .forEach(delete::add);
            }
        }
        return new RuntimeSecretPlan(List.copyOf(write.values()), List.copyOf(delete));
    }

    private static Optional<Secret> change(
            Table table, SecretReference reference, Secret existingOrNull, Supplier<String> newToken) {
        Optional<Secret> existing = Optional.ofNullable(existingOrNull);
        if (!reference.isGenerated()
                || existing.isPresent() && !reference.functionSink().equals(Annotations.functionSink(existingOrNull))) {
            return Optional.empty();
        }
        String token = existing.flatMap(RuntimeSecret::tokenIn).orElseGet(newToken);
        return Optional.of(RuntimeSecret.of(TableObserver.poolOf(table), table, reference, token, existingOrNull))
                .filter(desired -> !desired.equals(existingOrNull));
    }

    /** Omits the tokens. */
    @Override
    public String toString() {
        return "RuntimeSecretPlan[write=" + write.size() + ", delete=" + delete.size() + "]";
    }
}
