package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLLexer;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.antlr.v4.runtime.Token;

/** The values bound to a statement's question marks. Immutable. */
final class Parameters {
    private final Map<Integer, AttributeValue> byToken = new HashMap<>();

    /**
     * Binds the values in order.
     *
     * @throws ExpressionException if their number differs from that of the question marks
     */
    Parameters(List<Token> tokens, List<AttributeValue> values) {
        List<Token> marks = tokens.stream().filter(Parameters::isMark).toList();
        if (marks.size() != values.size()) {
            throw new ExpressionException("Number of parameters in request and statement don't match.");
        }
        for (int i = 0; i < marks.size(); i++) {
            byToken.put(marks.get(i).getTokenIndex(), values.get(i));
        }
    }

    static boolean isMark(Token token) {
        return token.getType() == PartiQLLexer.PARAMETER;
    }

    /** The value for a question mark. */
    AttributeValue at(Token mark) {
        return byToken.get(mark.getTokenIndex());
    }
}
