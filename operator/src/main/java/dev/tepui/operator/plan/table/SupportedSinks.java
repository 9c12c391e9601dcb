package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.SinkDefinitions;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stream sinks of a table that its pool can take. A member of an older release would ignore the settings that it
 * does not know, and deliver changes unfiltered or without credentials. Until the pool is upgraded, a sink with such a
 * setting therefore stays as it is in the pool, or is not created.
 */
public final class SupportedSinks {
    private static final String LOCAL_WRITES_ONLY = "localWritesOnly";

    /** The settings that every release with sinks knows. */
    private static final Set<String> BASIC_SETTINGS = Set.of(
            "name",
            "url",
            "batchSize",
            "deadLetterUrl",
            "eventNames",
            "maximumRecordAgeInSeconds",
            "maximumRetryAttempts",
            "streamViewType",
            "timeoutSeconds");

    private SupportedSinks() {}

    /** The sinks to declare. */
    static ArrayNode of(ObservedTable observed, ArrayNode wanted, List<TableState.Sink> present) {
        ArrayNode supported = wanted.arrayNode();
        for (JsonNode sink : wanted) {
            if (unsupportedSettings(observed, sink).findAny().isPresent() || hasUnusableRuntimeSecret(observed, sink)) {
                present.stream()
                        .filter(old -> old.name().equals(sink.path("name").asText()))
                        .forEach(old -> supported.add(old.definition()));
            } else {
                supported.add(sink.has("function") ? withRuntimeSecret(observed, sink) : sink);
            }
        }
        return supported;
    }

    /** The names of the sink settings in the spec that the pool does not support yet, sorted. */
    public static List<String> unsupportedSettings(ObservedTable observed) {
        return sinksOf(observed)
                .flatMap(sink -> unsupportedSettings(observed, sink))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The names of the function sinks that stay as they are because of a problem with their Secret. It may belong to
     * another sink, whose function would then receive this table's changes.
     */
    public static List<String> withUnusableRuntimeSecret(ObservedTable observed) {
        return sinksOf(observed)
                .filter(sink -> hasUnusableRuntimeSecret(observed, sink))
                .map(sink -> sink.path("name").asText())
                .toList();
    }

    /** Whether a sink needs a pool with Lambda and Kafka sinks, and the pool is older. */
    static boolean awaitIntegrations(ObservedTable observed) {
        return unsupportedSettings(observed).stream().anyMatch(setting -> !LOCAL_WRITES_ONLY.equals(setting));
    }

    /** A normalized sink has a newer setting only if its value differs from the default. */
    private static Stream<String> unsupportedSettings(ObservedTable observed, JsonNode sink) {
        return sink.propertyStream()
                .map(Map.Entry::getKey)
                .filter(setting -> !BASIC_SETTINGS.contains(setting))
                .filter(setting -> observed.pool()
                        .filter(
                                LOCAL_WRITES_ONLY.equals(setting)
                                        ? Member::knowLocalSinks
                                        : Member::supportIntegrations)
                        .isEmpty());
    }

    private static Stream<JsonNode> sinksOf(ObservedTable observed) {
        return SinkDefinitions.of(observed.table().getSpec()).stream().flatMap(ArrayNode::valueStream);
    }

    private static boolean hasUnusableRuntimeSecret(ObservedTable observed, JsonNode sink) {
        return sink.has("function") && observed.secretProblems().containsKey(runtimeSecret(observed, sink));
    }

    private static ObjectNode withRuntimeSecret(ObservedTable observed, JsonNode sink) {
        return sink.<ObjectNode>deepCopy().put("credentialsSecretName", runtimeSecret(observed, sink));
    }

    private static String runtimeSecret(ObservedTable observed, JsonNode sink) {
        return SinkDefinitions.runtimeSecretName(
                observed.table().getMetadata().getName(), sink.path("name").asText());
    }
}
