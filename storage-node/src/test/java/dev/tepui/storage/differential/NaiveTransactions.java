package dev.tepui.storage.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A reference implementation of transactions. It sends each action as a single-item request to a server that has no
 * other client, and undoes all of them if one fails.
 */
final class NaiveTransactions {
    static final String CANCELLED = "TransactionCanceledException";

    /**
     * The expected result of a transaction.
     *
     * @param errors the error types that are correct; several if the request has several mistakes, none on success
     * @param results of each action: its cancellation reason if the transaction is cancelled, or the response of a Get
     * @param units the capacity that each table consumes, without its indexes; null for a repeated token
     */
    record Outcome(List<String> errors, List<Map<String, Object>> results, Map<String, Double> units) {
        static Outcome rejected(List<String> errors) {
            return new Outcome(errors, List.of(), null);
        }
    }

    /** An action, and the single-item request that has the same effect. */
    private record Action(String kind, Map<String, Object> parameters) {
        static Action of(Map<String, Object> action) {
            String kind = action.keySet().iterator().next();
            return new Action(kind, Json.object(action.get(kind)));
        }

        String table() {
            return (String) parameters.get("TableName");
        }

        /** A ConditionCheck becomes a conditional delete, which is always undone. */
        Request request() {
            Map<String, Object> single = new TreeMap<>(parameters);
            single.put("ReturnConsumedCapacity", "INDEXES");
            if (kind.equals("Get")) {
                single.put("ConsistentRead", true);
            }
            return Request.of(kind.equals("ConditionCheck") ? "DeleteItem" : kind + "Item", single);
        }
    }

    private final ApiClient server;
    private final Map<String, TableDefinition> tables = new HashMap<>();
    private final Map<Object, Object> committedByToken = new HashMap<>();

    NaiveTransactions(ApiClient server, List<TableDefinition> definitions) {
        this.server = server;
        for (TableDefinition table : definitions) {
            server.createTable(table);
            tables.put(table.name(), table);
        }
    }

    /** Executes a TransactWriteItems or TransactGetItems request. */
    Outcome execute(Map<String, Object> transaction) {
        Object token = transaction.get("ClientRequestToken");
        Object items = transaction.get("TransactItems");
        if (committedByToken.containsKey(token)) {
            return Outcome.rejected(
                    committedByToken.get(token).equals(items)
                            ? List.of()
                            : List.of("IdempotentParameterMismatchException"));
        }
        List<Action> actions = Json.objects(items).stream().map(Action::of).toList();
        List<Runnable> undo = new ArrayList<>();
        List<Response> responses = new ArrayList<>();
        actions.forEach(action -> responses.add(apply(action, undo)));
        Outcome outcome = outcome(actions, responses);
        if (!outcome.errors().isEmpty()) {
            undo.reversed().forEach(Runnable::run);
        } else if (token != null) {
            committedByToken.put(token, items);
        }
        return outcome;
    }

    private Response apply(Action action, List<Runnable> undo) {
        Map<String, Object> key = key(action);
        Response before = server.send(
                Request.of("GetItem", Map.of("TableName", action.table(), "Key", key, "ConsistentRead", true)));
        Response response = server.send(action.request());
        Runnable restore = () ->
                server.store(action.table(), key, Json.object(before.body().get("Item")));
        if (response.succeeded() && action.kind().equals("ConditionCheck")) {
            restore.run();
        } else if (response.succeeded() && !action.kind().equals("Get")) {
            undo.add(restore);
        }
        return response;
    }

    private Map<String, Object> key(Action action) {
        return Optional.ofNullable(tables.get(action.table()))
                .map(table -> table.keyOf(action.parameters()))
                .orElse(Map.of());
    }

    private Outcome outcome(List<Action> actions, List<Response> responses) {
        List<String> errors = new ArrayList<>();
        if (responses.stream().anyMatch(response -> response.message().matches("Invalid \\w+Expression: .*"))
                || hasDuplicates(actions)) {
            errors.add(Response.VALIDATION);
        }
        if (actions.stream().anyMatch(action -> !tables.containsKey(action.table()))) {
            errors.add("ResourceNotFoundException");
        }
        if (hasDuplicates(actions) && responses.stream().anyMatch(NaiveTransactions::violatesSchema)) {
            // Tepui looks for duplicates only among the actions that fit their tables.
            errors.add(CANCELLED);
        }
        if (!errors.isEmpty()) {
            return Outcome.rejected(errors);
        }
        if (!responses.stream().allMatch(Response::succeeded)) {
            return new Outcome(List.of(CANCELLED), reasons(responses), null);
        }
        Map<String, Double> units = new TreeMap<>();
        for (Response response : responses) {
            Map<String, Object> capacity = Json.object(response.body().remove("ConsumedCapacity"));
            // Unlike GetItem, a transaction omits an item of which the projection selects nothing.
            response.body().remove("Item", Map.of());
            units.merge((String) capacity.get("TableName"), 2 * tableUnits(capacity), Double::sum);
        }
        return new Outcome(List.of(), responses.stream().map(Response::body).toList(), units);
    }

    private boolean hasDuplicates(List<Action> actions) {
        List<?> items = actions.stream()
                .map(action -> List.of(action.table(), key(action)))
                .toList();
        return items.stream().distinct().count() < items.size();
    }

    /** The units of the table itself in a ConsumedCapacity that lists indexes separately. */
    static double tableUnits(Map<String, Object> capacity) {
        return (Double) Json.object(capacity.get("Table")).get("CapacityUnits");
    }

    /** The first action that violates its table's schema cancels the transaction before any item is read. */
    private static List<Map<String, Object>> reasons(List<Response> responses) {
        OptionalInt violation = IntStream.range(0, responses.size())
                .filter(i -> violatesSchema(responses.get(i)))
                .findFirst();
        return IntStream.range(0, responses.size())
                .mapToObj(i -> responses.get(i).succeeded() || violation.orElse(i) != i
                        ? Map.<String, Object>of("Code", "None")
                        : reason(responses.get(i)))
                .toList();
    }

    private static boolean violatesSchema(Response response) {
        return response.message().matches("The provided key element .*|One or more parameter values .*");
    }

    private static Map<String, Object> reason(Response failure) {
        Map<String, Object> reason = new TreeMap<>(failure.body());
        reason.put("Code", failure.error().equals(Response.VALIDATION) ? "ValidationError" : "ConditionalCheckFailed");
        reason.put("Message", failure.message());
        return reason;
    }
}
