package dev.tepui.e2e.chaos;

import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The kinds of update. Each action is a template in which {@code @} stands for the action's number. */
enum Mutation {
    INCREMENT("SET", "n=n+:one", shape -> true),
    REPLACE("SET", "v=:v", shape -> true),
    COPY("SET", "a@=v", shape -> true),
    COPY_IF_MISSING("SET", "a@=if_not_exists(z,v)", shape -> true),
    REUSE_PLACEHOLDER("SET", "a@=:v", shape -> true),
    REMOVE_ATTRIBUTES("REMOVE", "a@", shape -> true),
    APPEND("SET", "v=list_append(:v,v)", ValueShape::isList),
    CONCATENATE("SET", "a@=list_append(v,v)", ValueShape::isList),
    NEST_IN_LIST("SET", "v[@]=v", ValueShape::isList),
    SET_ELEMENTS("SET", "v[@]=:one", ValueShape::isList),
    REMOVE_ELEMENTS("REMOVE", "v[@]", ValueShape::isList),
    NEST_IN_MAP("SET", "v.a@=v", ValueShape.WIDE_MAP::equals),
    SET_ENTRIES("SET", "v.a@=:one", ValueShape.WIDE_MAP::equals),
    ADD_MEMBERS("ADD", "v :v", ValueShape::isSet),
    DELETE_MEMBERS("DELETE", "v :v", ValueShape::isSet);

    /** DynamoDB's 4 KB for an expression, less the actions that every update has. */
    private static final int ACTIONS_MAX_LENGTH = 4070;

    /** DynamoDB's 8 KB for a statement, less the longest condition. */
    private static final int CLAUSES_MAX_LENGTH = 5600;

    private final String clause;
    private final String action;
    private final Predicate<ValueShape> appliesTo;

    Mutation(String clause, String action, Predicate<ValueShape> appliesTo) {
        this.clause = clause;
        this.action = action;
        this.appliesTo = appliesTo;
    }

    static Mutation choose(Choices choices, ValueShape shape) {
        return choices.oneOf(Stream.of(values())
                .filter(mutation -> mutation.appliesTo.test(shape))
                .toArray(Mutation[]::new));
    }

    /** How many actions fit into an expression. */
    int actionsMax() {
        return action.contains("@") ? ACTIONS_MAX_LENGTH / (action.length() + 3) : 1;
    }

    /** The update expression, which also sets the write's ID and the index key. */
    String expression(int actions) {
        return "SET w=:w,i=:i" + (clause.equals("SET") ? "," : " " + clause + " ") + join(actions, ",");
    }

    /** The same as the clauses of a PartiQL statement, still with named placeholders. */
    String statementClauses(int actions) {
        int fitting = Math.min(actions, CLAUSES_MAX_LENGTH / (clause.length() + action.length() + 4));
        return "SET w=:w SET i=:i "
                + switch (this) {
                    case ADD_MEMBERS -> "SET v=set_add(v,:v)";
                    case DELETE_MEMBERS -> "SET v=set_delete(v,:v)";
                    default -> clause + " " + join(fitting, " " + clause + " ");
                };
    }

    /** The closest equivalent in the legacy parameter AttributeUpdates, which has no paths and cannot copy. */
    Map<String, Object> attributeUpdates(int actions, Object operand) {
        return switch (this) {
            case INCREMENT -> Map.of("n", Map.of("Action", "ADD", "Value", Map.of("N", "1")));
            case REPLACE -> Map.of("v", Map.of("Action", "PUT", "Value", operand));
            case APPEND, ADD_MEMBERS -> Map.of("v", Map.of("Action", "ADD", "Value", operand));
            case DELETE_MEMBERS -> Map.of("v", Map.of("Action", "DELETE", "Value", operand));
            default -> {
                Object update = clause.equals("SET") ? Map.of("Value", operand) : Map.of("Action", "DELETE");
                yield IntStream.range(0, actions).boxed().collect(Collectors.toMap(i -> "a" + i, i -> update));
            }
        };
    }

    private String join(int actions, String separator) {
        return IntStream.range(0, actions)
                .mapToObj(i -> action.replace("@", Integer.toString(i)))
                .collect(Collectors.joining(separator));
    }
}
