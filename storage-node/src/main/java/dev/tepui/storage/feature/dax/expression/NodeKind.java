package dev.tepui.storage.feature.dax.expression;

/** What a node of an expression's tree is. {@link ExpressionNode} has the protocol's number of each kind. */
enum NodeKind {
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    GREATER_OR_EQUAL(">="),
    GREATER(">"),
    LESS_OR_EQUAL("<="),
    AND(" AND "),
    OR(" OR "),
    NOT("NOT "),
    BETWEEN(" BETWEEN "),
    IN(" IN "),
    ATTRIBUTE_EXISTS("attribute_exists"),
    ATTRIBUTE_NOT_EXISTS("attribute_not_exists"),
    ATTRIBUTE_TYPE("attribute_type"),
    BEGINS_WITH("begins_with"),
    CONTAINS("contains"),
    SIZE("size"),
    /** A reference to one of the expression's values, by number. */
    VALUE(null),
    /** A document path of names and list indexes. */
    PATH(null),
    SET("SET "),
    ADD("ADD "),
    DELETE("DELETE "),
    REMOVE("REMOVE "),
    IF_NOT_EXISTS("if_not_exists"),
    LIST_APPEND("list_append"),
    PLUS("+"),
    MINUS("-");

    private final String text;

    NodeKind(String text) {
        this.text = text;
    }

    /** The keyword or operator, with the spaces that it needs; null if there is none. */
    String text() {
        return text;
    }

    /** The operator precedence. */
    Binding binding() {
        return switch (this) {
            case OR -> Binding.OR;
            case AND -> Binding.AND;
            case NOT -> Binding.NOT;
            case EQUAL, NOT_EQUAL, LESS, GREATER_OR_EQUAL, GREATER, LESS_OR_EQUAL, BETWEEN, IN, PLUS, MINUS ->
                Binding.OPERATOR;
            default -> Binding.OPERAND;
        };
    }

    /** Precedence levels, from lowest to highest. */
    enum Binding {
        OR,
        AND,
        NOT,
        OPERATOR,
        OPERAND
    }
}
