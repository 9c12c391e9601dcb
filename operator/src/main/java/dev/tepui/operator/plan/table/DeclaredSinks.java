package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.SinkDefinitions;
import dev.tepui.operator.observe.ObservedTable;
import java.util.List;

/** The stream sinks to declare. A function sink whose Secret is unusable stays as it is, or is not created. */
public final class DeclaredSinks {

    private DeclaredSinks() {}

    static ArrayNode of(ObservedTable observed, ArrayNode wanted, List<TableState.Sink> present) {
        ArrayNode declared = wanted.arrayNode();
        for (JsonNode sink : wanted) {
            if (hasUnusableRuntimeSecret(observed, sink)) {
                present.stream()
                        .filter(old -> old.name().equals(sink.path("name").asText()))
                        .forEach(old -> declared.add(old.definition()));
            } else {
                declared.add(sink.has("function") ? withRuntimeSecret(observed, sink) : sink);
            }
        }
        return declared;
    }

    /**
     * The names of the function sinks that stay as they are because of a problem with their Secret. It may belong to
     * another sink, whose function would then receive this table's changes.
     */
    public static List<String> withUnusableRuntimeSecret(ObservedTable observed) {
        return SinkDefinitions.of(observed.table().getSpec()).stream()
                .flatMap(ArrayNode::valueStream)
                .filter(sink -> hasUnusableRuntimeSecret(observed, sink))
                .map(sink -> sink.path("name").asText())
                .toList();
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
