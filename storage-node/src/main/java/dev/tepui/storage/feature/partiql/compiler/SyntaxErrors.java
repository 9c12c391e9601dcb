package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.AliasContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ArithmeticContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.AssignmentContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.BetweenContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ClauseContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConjunctionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.DefinitionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.IsContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PathContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.RelationContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ReturnedContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ReturningContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SourceContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.StepContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SymbolContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.TargetContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.UpdateContext;
import dev.tepui.storage.model.expression.ExpressionException;
import java.util.Locale;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.IntervalSet;

/**
 * An ANTLR error strategy that aborts the parse at the first unexpected token, with DynamoDB's message for that
 * position. DynamoDB's PartiQL parser distinguishes positions where a term (an operand or a statement) begins, where an
 * identifier is expected, and where a specific token must follow.
 */
final class SyntaxErrors extends DefaultErrorStrategy {
    private static final String NO_TERM = "Unexpected term";
    private static final String NO_IDENTIFIER = "Expected identifier for simple path";
    private static final String NO_COMPONENT = "Invalid path dot component";
    private static final String NO_OPERAND = "Missing right-hand side expression of infix operator";
    private static final String NOT_THE_END = "Unexpected token after expression";
    private static final String NO_IMAGE = "Expected ( MODIFIED | ALL ) ( NEW | OLD ) in each returning element.";
    private static final String NO_MANIPULATION = "Expected data manipulation";

    /** The error for a syntactically invalid statement. {@code text} is empty for an invalid token. */
    static ExpressionException rejection(String text) {
        return new ExpressionException("Statement wasn't well formed, can't be processed: " + text);
    }

    @Override
    public void recover(Parser parser, RecognitionException e) {
        throw rejection(text(parser, e.getOffendingToken()));
    }

    @Override
    public Token recoverInline(Parser parser) {
        throw rejection(text(parser, parser.getCurrentToken()));
    }

    @Override
    public void reportError(Parser parser, RecognitionException e) {
        // Reported by recover.
    }

    @Override
    public void sync(Parser parser) {
        // The next rule or token detects the error.
    }

    private static String text(Parser parser, Token found) {
        ParserRuleContext place = parser.getContext();
        return switch (place) {
            case SymbolContext symbol -> identifier(parser, symbol.getParent(), found);
            case IsContext ignored -> "Expected type name";
            case ReturningContext ignored -> NO_IMAGE;
            case ReturnedContext returned -> returned.OLD() == null && returned.NEW() == null ? NO_IMAGE : NO_TERM;
            case DefinitionContext definition ->
                "Unexpected token following " + definition.start.getText().toUpperCase(Locale.ROOT);
            case UpdateContext ignored -> NO_MANIPULATION;
            case ClauseContext ignored -> NO_MANIPULATION;
            default -> following(parser, found, parser.getExpectedTokens());
        };
    }

    private static String identifier(Parser parser, ParserRuleContext parent, Token found) {
        return switch (parent) {
            case StepContext ignored -> NO_COMPONENT;
            case AliasContext ignored -> "Expected identifier for AS-alias";
            case TargetContext target when !target.DOT().isEmpty() -> NO_COMPONENT;
            case TargetContext target when target.getParent() instanceof SourceContext -> term(parser, found);
            case TargetContext ignored -> NO_IDENTIFIER;
            case PathContext path
            when path.getParent() instanceof AssignmentContext || path.getParent() instanceof ClauseContext ->
                NO_IDENTIFIER;
            default -> term(parser, found);
        };
    }

    /** The message where only certain tokens can follow. */
    private static String following(Parser parser, Token found, IntervalSet expected) {
        Token last = parser.getInputStream().LT(-1);
        if (expected.contains(PartiQLParser.NUMBER) || last != null && opens(last)) {
            return term(parser, found);
        }
        if (expected.contains(Token.EOF) || expected.size() != 1) {
            return NOT_THE_END;
        }
        return switch (expected.getMinElement()) {
            case PartiQLParser.RPAREN -> "Expected RIGHT_PAREN";
            case PartiQLParser.RBRACKET -> "Expected RIGHT_BRACKET";
            case PartiQLParser.RBRACE -> "Expected RIGHT_CURLY";
            case PartiQLParser.BAG_END -> "Expected RIGHT_DOUBLE_ANGLE_BRACKET";
            case PartiQLParser.COLON -> "Expected COLON";
            case PartiQLParser.EQUAL -> "Expected '='";
            case PartiQLParser.BY -> "Expected BY";
            case PartiQLParser.AND -> "Expected AND keyword";
            case PartiQLParser.FROM -> from(last, found);
            case PartiQLParser.INTO, PartiQLParser.LPAREN -> "Unexpected keyword";
            default -> NO_TERM;
        };
    }

    private static boolean opens(Token token) {
        return switch (token.getType()) {
            case PartiQLParser.LPAREN, PartiQLParser.LBRACKET, PartiQLParser.LBRACE, PartiQLParser.BAG_BEGIN -> true;
            default -> false;
        };
    }

    /** The message where FROM is expected. */
    private static String from(Token last, Token found) {
        if (last.getType() == PartiQLParser.DELETE) {
            return "Expected FROM after DELETE";
        }
        return last.getType() == PartiQLParser.STAR && found.getType() == PartiQLParser.COMMA
                ? "Other expressions may not be present in the select list when '*' is used without dot notation."
                : "Expected FROM after SELECT list";
    }

    /** The message where a term is expected. */
    private static String term(Parser parser, Token found) {
        return switch (found.getType()) {
            case Token.EOF -> end(parser.getContext());
            case PartiQLParser.FROM -> NO_MANIPULATION;
            case PartiQLParser.SET, PartiQLParser.REMOVE, PartiQLParser.UPDATE -> NO_IDENTIFIER;
            case PartiQLParser.AS, PartiQLParser.ASC, PartiQLParser.BY, PartiQLParser.DESC -> NO_TERM;
            case PartiQLParser.AND,
                    PartiQLParser.OR,
                    PartiQLParser.BETWEEN,
                    PartiQLParser.IN,
                    PartiQLParser.IS,
                    PartiQLParser.LIKE,
                    PartiQLParser.EQUAL,
                    PartiQLParser.NOT_EQUAL,
                    PartiQLParser.LESS,
                    PartiQLParser.LESS_OR_EQUAL,
                    PartiQLParser.GREATER,
                    PartiQLParser.GREATER_OR_EQUAL,
                    PartiQLParser.SLASH,
                    PartiQLParser.PERCENT,
                    PartiQLParser.CONCATENATE -> "Unexpected operator";
            default -> isKeyword(found) ? "Unexpected keyword" : NO_TERM;
        };
    }

    private static boolean isKeyword(Token token) {
        return token.getType() == PartiQLParser.RESERVED
                || Character.isLetter(token.getText().charAt(0)) && token.getType() != PartiQLParser.WORD;
    }

    /** The message if the statement ends where a term is expected. */
    private static String end(ParserRuleContext place) {
        ParserRuleContext around = place;
        while (around != null && around.start.getType() == Token.EOF) {
            around = around.getParent();
        }
        return switch (around) {
            case BetweenContext between when between.AND() != null -> "Expected expression after AND";
            case RelationContext ignored -> NO_OPERAND;
            case ArithmeticContext ignored -> NO_OPERAND;
            case ConjunctionContext ignored -> NO_OPERAND;
            case ConditionContext ignored -> NO_OPERAND;
            case null, default -> NO_TERM;
        };
    }
}
