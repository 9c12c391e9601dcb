package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.nodeclient.TableOwner;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.ObservedTableDeletion;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides about the sinks of a deleted table, which the pool drains before it removes or keeps the table. */
public final class SinkDraining {
    private SinkDraining() {}

    static TableDeletion of(
            ObservedTable observed, EffectiveDefinition effective, TableState state, ObservedTableDeletion deletion) {
        List<String> lost = state.streamSinks().stream()
                .filter(sink -> deletion.isAbandoned() && mayHaveLostReceiver(sink))
                .map(TableState.Sink::name)
                .toList();
        if (!lost.isEmpty() && deletion.isKept()) {
            // The changes stay with the kept table, and are delivered if the namespace returns.
            return new TableDeletion.Gone();
        }
        return drain(observed, effective, state, lost);
    }

    /**
     * A table whose Table has lost its finalizer holds its name until it has drained. The Table that waits for the name
     * therefore controls its sinks.
     *
     * @param exists whether the Table with a UID exists
     */
    public static Optional<TableDeletion.Drain> ofOrphan(
            ObservedTable observed, EffectiveDefinition effective, Predicate<String> exists) {
        return observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState>(TableState state)
                        && isDraining(observed, state)
                        && !exists.test(state.resource())
                ? Optional.of(drain(observed, effective, state, List.of()))
                : Optional.empty();
    }

    static boolean isDraining(ObservedTable observed, TableState state) {
        return state.isDeleting()
                && state.resource() != null
                && !state.streamSinks().isEmpty()
                && observed.pool().filter(Member::supportUndo).isPresent();
    }

    private static TableDeletion.Drain drain(
            ObservedTable observed, EffectiveDefinition effective, TableState state, List<String> lost) {
        List<ObjectNode> present =
                state.streamSinks().stream().map(TableState.Sink::definition).toList();
        ArrayNode wanted = effective
                .streamSinks()
                .map(sinks -> DeclaredSinks.of(observed, sinks, state.streamSinks()))
                .orElseGet(() -> JsonNodeFactory.instance.arrayNode().addAll(present))
                .removeIf(sink -> lost.contains(sink.path("name").asText()));
        Optional<TableDeclaration> change = wanted.valueStream().toList().containsAll(present)
                ? Optional.empty()
                : Optional.of(new TableDeclaration(
                        observed.tableName(),
                        TableOwner.of(state.resource()),
                        state.definition(),
                        Optional.of(wanted),
                        Optional.empty(),
                        Optional.empty()));
        return new TableDeletion.Drain(observed.access().orElseThrow(), state, change);
    }

    /** A function runs in the Table's namespace, and its absence is not a failure. */
    private static boolean mayHaveLostReceiver(TableState.Sink sink) {
        return sink.lastFailure() != null || sink.definition().has("function");
    }
}
