package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.code.CodeTable;
import java.util.List;

/** A node of a DAX expression tree. */
record ExpressionNode(NodeKind kind, List<?> operands) {
    /** The numbers of the DAX protocol. */
    private static final CodeTable<NodeKind> KINDS = CodeTable.of(NodeKind.class, constant -> switch (constant) {
        case EQUAL -> 0;
        case NOT_EQUAL -> 1;
        case LESS -> 2;
        case GREATER_OR_EQUAL -> 3;
        case GREATER -> 4;
        case LESS_OR_EQUAL -> 5;
        case AND -> 6;
        case OR -> 7;
        case NOT -> 8;
        case BETWEEN -> 9;
        case IN -> 10;
        case ATTRIBUTE_EXISTS -> 11;
        case ATTRIBUTE_NOT_EXISTS -> 12;
        case ATTRIBUTE_TYPE -> 13;
        case BEGINS_WITH -> 14;
        case CONTAINS -> 15;
        case SIZE -> 16;
        case VALUE -> 17;
        case PATH -> 18;
        case SET -> 19;
        case ADD -> 20;
        case DELETE -> 21;
        case REMOVE -> 22;
        case IF_NOT_EXISTS -> 23;
        case LIST_APPEND -> 24;
        case PLUS -> 25;
        case MINUS -> 26;
    });

    /** Decodes a node from an array whose first element is its kind. */
    static ExpressionNode of(Object array) {
        if (array instanceof List<?> parts
                && !parts.isEmpty()
                && parts.getFirst() instanceof Long number
                && number == number.intValue()
                && KINDS.find(number.intValue()) != null) {
            return new ExpressionNode(KINDS.find(number.intValue()), parts.subList(1, parts.size()));
        }
        throw new CborException("invalid expression node: " + array);
    }

    /** The operand at a zero-based position. */
    Object operand(int place) {
        if (place >= operands.size()) {
            throw new CborException(kind + " in an expression has only " + operands.size() + " operands");
        }
        return operands.get(place);
    }
}
