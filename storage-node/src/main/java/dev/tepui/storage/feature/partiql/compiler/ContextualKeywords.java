package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLLexer;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;

/** Classifies words whose token type depends on neighbouring tokens, which the lexer cannot do. */
final class ContextualKeywords {
    /** The type names that may follow IS. */
    private static final Set<String> TYPES = Set.of("""
            BAG BIGINT BLOB BOOL BOOLEAN CHAR CHARACTER CLOB DATE DEC DECIMAL FLOAT INT INT2 INT4 INT8 INTEGER INTEGER2
            INTEGER4 INTEGER8 LIST NUMERIC REAL SEXP SMALLINT STRING STRUCT SYMBOL TIME TIMESTAMP TUPLE VARCHAR
            """.strip().split("\\s+"));

    private static final Set<String> TWO_WORD_TYPES = Set.of("DOUBLE PRECISION", "CHARACTER VARYING");

    /** Reserved words that are functions before a parenthesis. */
    private static final Set<String> FUNCTIONS = Set.of("""
            AVG BAG CHAR_LENGTH COALESCE COUNT LIST LOWER MAX MIN NULLIF SEXP SIZE SUM TRIM UPPER VALUES
            """.strip().split("\\s+"));

    private ContextualKeywords() {}

    /** Sets the token types of words in place. */
    static void classify(List<Token> tokens) {
        for (int i = 0; i + 1 < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.getType() == PartiQLLexer.WORD || token.getType() == PartiQLLexer.QUOTED) {
                ((CommonToken) token).setType(type(tokens, i));
            }
        }
    }

    private static int type(List<Token> tokens, int position) {
        Token token = tokens.get(position);
        boolean isWord = token.getType() == PartiQLLexer.WORD;
        String word = token.getText().toUpperCase(Locale.ROOT);
        boolean isReserved = isWord && ReservedWords.contains(word);
        if (isWord && TYPES.contains(word) && followsIs(tokens, position)
                || beginsTwoWordType(tokens, position)
                || beginsTwoWordType(tokens, position - 1)) {
            return PartiQLParser.TYPE;
        }
        boolean isStep = position > 0 && tokens.get(position - 1).getType() == PartiQLLexer.DOT;
        boolean isCalled = !isStep && tokens.get(position + 1).getType() == PartiQLLexer.LPAREN;
        if (isCalled && (!isReserved || FUNCTIONS.contains(word))) {
            return PartiQLParser.FUNCTION;
        }
        return isReserved ? PartiQLParser.RESERVED : token.getType();
    }

    private static boolean beginsTwoWordType(List<Token> tokens, int position) {
        return followsIs(tokens, position)
                && TWO_WORD_TYPES.contains((tokens.get(position).getText() + " "
                                + tokens.get(position + 1).getText())
                        .toUpperCase(Locale.ROOT));
    }

    private static boolean followsIs(List<Token> tokens, int position) {
        int before = position - 1;
        if (before > 0 && tokens.get(before).getType() == PartiQLLexer.NOT) {
            before--;
        }
        return before >= 0 && tokens.get(before).getType() == PartiQLLexer.IS;
    }
}
