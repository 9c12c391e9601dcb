package dev.tepui.crd.definition;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.SinkFunction;
import dev.tepui.crd.v1alpha1.SinkKafka;
import dev.tepui.crd.v1alpha1.StartingPosition;
import dev.tepui.crd.v1alpha1.StreamEventName;
import dev.tepui.crd.v1alpha1.StreamSink;
import dev.tepui.crd.v1alpha1.StreamViewType;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Normalizes the stream sinks in a Table's spec to the form that a pool stores, with all defaults filled in, so that
 * the two can be compared.
 */
public final class SinkDefinitions {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int UNLIMITED = -1;
    private static final int BATCH_SIZE = 100;
    private static final int TIMEOUT_SECONDS = 10;

    private SinkDefinitions() {}

    /** The sinks sorted by name; empty if the spec does not specify the list. */
    public static Optional<ArrayNode> of(TableSpec spec) {
        return Optional.ofNullable(spec.streamSinks)
                .map(sinks -> array(sinks.stream().map(SinkDefinitions::complete)));
    }

    /** The name of the Secret with the token that authorizes a function to pull the changes of a sink. */
    public static String runtimeSecretName(String resourceName, String sinkName) {
        return resourceName + "-" + sinkName + "-runtime";
    }

    private static ArrayNode array(Stream<StreamSink> sinks) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        sinks.sorted(Comparator.comparing(StreamSink::name))
                .map(sink -> JSON.<ObjectNode>valueToTree(sink))
                .forEach(array::add);
        return array;
    }

    private static StreamSink complete(StreamSink sink) {
        List<StreamEventName> events =
                sink.eventNames() == null ? List.of(StreamEventName.values()) : sink.eventNames();
        return new StreamSink(
                sink.name(),
                sink.url(),
                or(sink.batchSize(), BATCH_SIZE),
                sink.deadLetterUrl(),
                events.stream().sorted().toList(),
                or(sink.maximumRecordAgeInSeconds(), UNLIMITED),
                or(sink.maximumRetryAttempts(), UNLIMITED),
                or(sink.streamViewType(), StreamViewType.NEW_AND_OLD_IMAGES),
                or(sink.timeoutSeconds(), TIMEOUT_SECONDS),
                // The pool reports the remaining settings only when they differ from their defaults.
                unless(false, sink.localWritesOnly()),
                unless(StreamSink.CLOUD_EVENTS, sink.format()),
                sink.function() == null
                        ? null
                        : new SinkFunction(or(sink.function().name(), sink.name())),
                sink.kafka() == null ? null : complete(sink.kafka()),
                sink.credentialsSecretName(),
                sink.deadLetterCredentialsSecretName(),
                sink.filterCriteria(),
                unless(List.of(), sink.functionResponseTypes()),
                unless(0, sink.maximumBatchingWindowInSeconds()),
                unless(1, sink.parallelizationFactor()),
                unless(false, sink.bisectBatchOnFunctionError()),
                unless(StartingPosition.LATEST, sink.startingPosition()),
                unless(false, sink.initialSnapshot()));
    }

    private static SinkKafka complete(SinkKafka kafka) {
        return new SinkKafka(
                kafka.bootstrapServers(),
                kafka.topic(),
                or(kafka.format(), SinkKafka.DYNAMODB),
                or(kafka.compression(), "none"),
                kafka.deadLetterTopic());
    }

    private static <T> T unless(T defaultValue, T valueOrNull) {
        return defaultValue.equals(valueOrNull) ? null : valueOrNull;
    }

    private static <T> T or(T valueOrNull, T otherwise) {
        return valueOrNull == null ? otherwise : valueOrNull;
    }
}
