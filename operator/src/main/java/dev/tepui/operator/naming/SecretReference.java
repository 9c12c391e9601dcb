package dev.tepui.operator.naming;

import dev.tepui.crd.definition.SinkDefinitions;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.StreamSink;
import dev.tepui.crd.v1alpha1.StreamSinkStatus;
import dev.tepui.crd.v1alpha1.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Secret with credentials that a Table's sinks or migration need.
 *
 * @param secret the name of the Secret, in the Table's namespace
 * @param functionSink the Table and sink for which the operator generates the Secret, as {@code table/sink}; null if
 *     the user provides the Secret
 * @param functionName the name of that sink's function, or of the sink if it is not in the spec; null if the user
 *     provides the Secret
 */
public record SecretReference(String secret, String functionSink, String functionName) {
    /**
     * Lists the references in a Table's spec, and those of the sinks and the migration that the pool still has
     * according to the status. The two differ if the spec omits {@code streamSinks} or has not been applied.
     */
    public static List<SecretReference> of(Table table) {
        Map<String, SecretReference> kept = new TreeMap<>();
        String resource = table.getMetadata().getName();
        List<StreamSinkStatus> sinks = Optional.ofNullable(table.getStatus())
                .map(status -> status.streamSinks)
                .orElse(List.of());
        for (StreamSinkStatus sink : sinks) {
            for (String secret : Objects.requireNonNullElse(sink.secretNames(), List.<String>of())) {
                if (secret.equals(SinkDefinitions.runtimeSecretName(resource, sink.name()))) {
                    kept.put(secret, new SecretReference(secret, resource + "/" + sink.name(), sink.name()));
                } else if (!secret.endsWith("-runtime")) {
                    // The runtime Secret of an adopted table's former Table is not this Table's to claim.
                    kept.put(secret, new SecretReference(secret, null, null));
                }
            }
        }
        Optional.ofNullable(table.getStatus())
                .filter(status -> table.getSpec().migration == null)
                .map(status -> status.migration)
                .map(MigrationStatus::credentialsSecretName)
                .ifPresent(secret -> kept.put(secret, new SecretReference(secret, null, null)));
        List<SecretReference> specified = inSpec(table);
        specified.forEach(reference -> kept.remove(reference.secret()));
        return Stream.concat(specified.stream(), kept.values().stream()).toList();
    }

    /** Lists the distinct references in a Table's spec. */
    public static List<SecretReference> inSpec(Table table) {
        List<StreamSink> sinks = Objects.requireNonNullElse(table.getSpec().streamSinks, List.of());
        Stream<SecretReference> provided = Stream.concat(
                        sinks.stream()
                                .flatMap(sink -> Stream.of(
                                        sink.credentialsSecretName(), sink.deadLetterCredentialsSecretName())),
                        Optional.ofNullable(table.getSpec().migration)
                                .map(Migration::source)
                                .map(MigrationSource::credentialsSecretName)
                                .stream())
                .filter(Objects::nonNull)
                .map(secret -> new SecretReference(secret, null, null));
        String resource = table.getMetadata().getName();
        Stream<SecretReference> generated = sinks.stream()
                .filter(sink -> sink.function() != null)
                .map(sink -> new SecretReference(
                        SinkDefinitions.runtimeSecretName(resource, sink.name()),
                        resource + "/" + sink.name(),
                        Objects.requireNonNullElse(sink.function().name(), sink.name())));
        return Stream.concat(provided, generated).distinct().toList();
    }

    /** Whether this is the runtime Secret of a function sink. */
    public boolean isGenerated() {
        return functionSink != null;
    }
}
