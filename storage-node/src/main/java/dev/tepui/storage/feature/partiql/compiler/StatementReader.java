package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLLexer;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;

/** Parses and compiles PartiQL statements. Thread-safe. */
public final class StatementReader {
    /** Protects the stack. Literals may nest 32 levels, and no condition needs more parentheses than this. */
    private static final int NESTING_MAX = 100;

    private StatementReader() {}

    /**
     * Parses and compiles a statement.
     *
     * @param parameters the values of the question marks, in order
     * @throws ExpressionException with DynamoDB's message
     */
    public static Statement read(String text, List<AttributeValue> parameters) {
        return parse(text).with(parameters);
    }

    /**
     * Parses only the syntax of a statement.
     *
     * @throws ExpressionException on a syntax error
     */
    public static ParsedStatement parse(String text) {
        PartiQLLexer lexer = new PartiQLLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        CommonTokenStream tokens = new CommonTokenStream(lexer);
        tokens.fill();
        ContextualKeywords.classify(tokens.getTokens());
        check(tokens.getTokens());
        PartiQLParser parser = new PartiQLParser(tokens);
        parser.removeErrorListeners();
        parser.setErrorHandler(new SyntaxErrors());
        // The grammar needs only a few tokens of lookahead, regardless of context, so the faster SLL mode is enough.
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        return new ParsedStatement(tokens.getTokens(), parser.statement());
    }

    /** Rejects invalid tokens, and brackets nested deeply enough to endanger the stack. */
    private static void check(List<Token> tokens) {
        int depth = 0;
        for (Token token : tokens) {
            if (token.getType() == PartiQLLexer.OTHER
                    || token.getType() == PartiQLLexer.NUMBER && hasOversizedExponent(token.getText())) {
                throw SyntaxErrors.rejection("");
            }
            switch (token.getType()) {
                case PartiQLLexer.LPAREN, PartiQLLexer.LBRACKET, PartiQLLexer.LBRACE, PartiQLLexer.BAG_BEGIN -> depth++;
                case PartiQLLexer.RPAREN, PartiQLLexer.RBRACKET, PartiQLLexer.RBRACE, PartiQLLexer.BAG_END -> depth--;
                default -> {
                    // Does not nest.
                }
            }
            if (depth > NESTING_MAX) {
                throw SyntaxErrors.rejection("Brackets are nested more than " + NESTING_MAX + " levels deep");
            }
        }
    }

    /** Whether a number has an exponent beyond 32 bits. */
    private static boolean hasOversizedExponent(String number) {
        int mark = Math.max(number.indexOf('e'), number.indexOf('E'));
        if (mark < 0) {
            return false;
        }
        try {
            Integer.parseInt(number.substring(mark + 1));
            return false;
        } catch (NumberFormatException tooLong) {
            return true;
        }
    }
}
