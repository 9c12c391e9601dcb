package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.SecretReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Tables of a pool, and the Secrets that they may reference.
 *
 * @param secrets by name: the labelled Secrets of the namespace, and unlabelled ones that were looked up
 */
public record ObservedCredentials(List<Table> tables, Map<String, Secret> secrets) {
    /** The references of all Tables. A Secret that several Tables reference appears several times. */
    public Stream<SecretReference> references() {
        return tables.stream().flatMap(table -> SecretReference.of(table).stream());
    }

    /** Whether the pool must serve the Lambda Runtime API. */
    public boolean hasFunctionSinks() {
        return references().anyMatch(SecretReference::isGenerated);
    }

    /** Omits the Secrets' data. */
    @Override
    public String toString() {
        return "ObservedCredentials" + secrets.keySet();
    }
}
