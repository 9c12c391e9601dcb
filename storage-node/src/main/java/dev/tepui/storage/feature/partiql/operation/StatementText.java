package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.feature.partiql.compiler.ParsedStatement;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.feature.partiql.compiler.StatementReader;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * The text and parameters of a PartiQL statement: the members Statement and Parameters of a request or batch element.
 *
 * @param parameters empty if there is a problem
 * @param problem the reason why the parameters are rejected, or null; reported only if the statement's syntax is valid
 */
public record StatementText(String text, List<AttributeValue> parameters, String problem) {
    /**
     * The maximum total size of the parameters. Equals the limit for expression attribute values, which they replace.
     */
    private static final long PARAMETERS_MAX_BYTES = 2L << 20;

    /** A statement with valid parameters. */
    public StatementText(String text, List<AttributeValue> parameters) {
        this(text, parameters, null);
    }

    static StatementText of(Structure request) {
        String text = request.string("Statement");
        Shape.Member member = request.shape().require("Parameters");
        String problem = request.problem(member);
        if (problem != null) {
            return new StatementText(text, List.of(), problem);
        }
        List<AttributeValue> parameters = RequestReader.values(request, member);
        if (parameters == null) {
            return new StatementText(text, List.of());
        }
        return parameters.stream().mapToLong(ItemSize::of).sum() > PARAMETERS_MAX_BYTES
                ? new StatementText(text, List.of(), "Parameters exceeds max size")
                : new StatementText(text, parameters);
    }

    /**
     * Compiles the result of {@link #parse} with the parameters.
     *
     * @throws ApiError if a parameter is invalid
     * @throws dev.tepui.storage.model.expression.ExpressionException with DynamoDB's message
     */
    Statement read(ParsedStatement parsed) {
        checkParameters();
        return parsed.with(parameters);
    }

    /** Rejects a parameter that is not a valid attribute value. */
    public void checkParameters() {
        if (problem != null) {
            throw ApiError.validation(problem);
        }
    }

    /**
     * Parses the statement's syntax.
     *
     * @throws dev.tepui.storage.model.expression.ExpressionException on a syntax error
     */
    ParsedStatement parse() {
        return StatementReader.parse(text);
    }

    /** The name of the table that a statement specifies by name or ARN. */
    public static String tableOf(Statement statement) {
        String name = statement.table();
        if (!name.startsWith("arn:") && !TableName.isValid(name)) {
            throw ApiError.validation("Table name should be within the length [3, 255] and only contain 'a-z', 'A-Z',"
                    + " '0-9', '-', '_', '.'.");
        }
        return TableName.resolve(name);
    }

    /** Whether the request asks for the item if a write's condition fails. */
    public static boolean wantsItemOnFailure(Structure request) {
        return "ALL_OLD".equals(request.string("ReturnValuesOnConditionCheckFailure"));
    }
}
