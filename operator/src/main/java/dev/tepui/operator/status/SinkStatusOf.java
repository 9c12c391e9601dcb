package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.SinkSnapshotStatus;
import dev.tepui.crd.v1alpha1.StreamSinkStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.plan.table.DeclaredSinks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the status of a table's stream sinks from the pool's report. */
final class SinkStatusOf {
    private SinkStatusOf() {}

    /** One entry for each sink, null when there are none. */
    static List<StreamSinkStatus> entries(TableState state) {
        List<StreamSinkStatus> entries = state.streamSinks().stream()
                .map(sink -> new StreamSinkStatus(
                        sink.name(),
                        sink.status(),
                        sink.oldestSeconds(),
                        sink.lastFailure(),
                        describe(sink.snapshot()),
                        secretNames(sink)))
                .toList();
        return entries.isEmpty() ? null : entries;
    }

    private static SinkSnapshotStatus describe(TableState.Snapshot snapshot) {
        return snapshot == null ? null : new SinkSnapshotStatus(snapshot.completed(), snapshot.percent());
    }

    private static List<String> secretNames(TableState.Sink sink) {
        List<String> names = Stream.of("credentialsSecretName", "deadLetterCredentialsSecretName")
                .map(field -> sink.definition().path(field).textValue())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return names.isEmpty() ? null : names;
    }

    /** Reports function sinks that wait for their Secret; empty if there are none. */
    static Optional<Advice> awaitingSecret(ObservedTable observed) {
        List<String> names = DeclaredSinks.withUnusableRuntimeSecret(observed);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new Advice(
                        ConditionReason.FIELD_WITHOUT_EFFECT,
                        "streamSinks: the sink " + String.join(", ", names) + " is created or changed when its Secret"
                                + " is usable; see the condition CredentialsInvalid."));
    }

    /** @param rejection why the pool has not applied a change of the sinks */
    static String draining(TableState state, Optional<String> rejection) {
        return "The deletion waits for the last changes to reach the stream sink "
                + String.join(", ", names(state.streamSinks()))
                + ". To discard the changes of a sink, remove it from spec.streamSinks, or set that field to []."
                + state.streamSinks().stream()
                        .filter(sink -> sink.lastFailure() != null)
                        .map(sink -> " " + failure(sink))
                        .collect(Collectors.joining())
                + rejection
                        .map(why -> " The pool has not applied spec.streamSinks: " + why)
                        .orElse("");
    }

    private static String failure(TableState.Sink sink) {
        return "The receiver of stream sink " + sink.name() + " does not accept changes: " + sink.lastFailure() + ".";
    }

    /** No facts when there are no sinks. */
    static List<Fact> facts(TableState state) {
        List<TableState.Sink> sinks = state.streamSinks();
        if (sinks.isEmpty()) {
            return List.of();
        }
        List<TableState.Sink> failing =
                sinks.stream().filter(sink -> sink.lastFailure() != null).toList();
        if (!failing.isEmpty()) {
            return List.of(delivering(
                    ConditionReason.SINK_FAILING,
                    failing.stream().map(SinkStatusOf::failure).collect(Collectors.joining(" "))));
        }
        List<TableState.Sink> behind = sinks.stream()
                .filter(sink -> DeliveryLag.isBehind(sink.oldestSeconds() - batchingWindowSeconds(sink)))
                .toList();
        if (!behind.isEmpty()) {
            return List.of(delivering(ConditionReason.SINK_BEHIND, DeliveryLag.sentence("stream sink", names(behind))));
        }
        List<TableState.Sink> starting =
                sinks.stream().filter(sink -> !sink.isActive()).toList();
        if (state.isActive() && !starting.isEmpty()) {
            String message = "Delivery starts when all replication groups capture changes: stream sink "
                    + String.join(", ", names(starting)) + ".";
            return List.of(
                    Fact.isUnknown(ConditionType.STREAM_SINKS_DELIVERING, ConditionReason.UPDATING, message),
                    Fact.isTrue(ConditionType.RECONCILING, ConditionReason.UPDATING, message));
        }
        return state.isActive()
                ? List.of(Fact.isTrue(
                        ConditionType.STREAM_SINKS_DELIVERING,
                        ConditionReason.DELIVERING,
                        "Changes reach all stream sinks."))
                : List.of();
    }

    private static long batchingWindowSeconds(TableState.Sink sink) {
        return sink.definition().path("maximumBatchingWindowInSeconds").asLong();
    }

    private static Fact delivering(ConditionReason reason, String message) {
        return Fact.isFalse(ConditionType.STREAM_SINKS_DELIVERING, reason, message);
    }

    private static List<String> names(List<TableState.Sink> sinks) {
        return sinks.stream().map(TableState.Sink::name).toList();
    }
}
