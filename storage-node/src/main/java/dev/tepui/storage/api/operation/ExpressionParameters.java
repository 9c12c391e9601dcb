package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.expression.ProjectionParser;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.expression.UpdateParser;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes which parameters of an operation are expressions, and validates and parses them.
 *
 * @param parameters the expression parameters, in the order of DynamoDB's error messages
 * @param withValues those of them that may use expression attribute values
 * @param older the legacy parameters that they replace
 */
public record ExpressionParameters(List<String> parameters, List<String> withValues, List<String> older) {
    private static final String UPDATE = "UpdateExpression";
    private static final String CONDITION = "ConditionExpression";
    private static final String PROJECTION = "ProjectionExpression";
    private static final String FILTER = "FilterExpression";
    private static final String KEY_CONDITION = "KeyConditionExpression";
    private static final String NAMES = "ExpressionAttributeNames";
    private static final String VALUES = "ExpressionAttributeValues";

    /** For PutItem and DeleteItem. */
    public static final ExpressionParameters OF_REPLACEMENT = new ExpressionParameters(
            List.of(CONDITION), List.of(CONDITION), List.of("Expected", "ConditionalOperator"));

    /** For UpdateItem. */
    public static final ExpressionParameters OF_UPDATE = new ExpressionParameters(
            List.of(UPDATE, CONDITION),
            List.of(UPDATE, CONDITION),
            List.of("AttributeUpdates", "Expected", "ConditionalOperator"));

    /** For a ConditionCheck, Put or Delete in a transaction. */
    public static final ExpressionParameters OF_CHECKED_ACTION =
            new ExpressionParameters(List.of(CONDITION), List.of(CONDITION), List.of());

    /** For an Update in a transaction. */
    public static final ExpressionParameters OF_UPDATE_ACTION =
            new ExpressionParameters(List.of(UPDATE, CONDITION), List.of(UPDATE, CONDITION), List.of());

    /** For a Get in a transaction. */
    public static final ExpressionParameters OF_GET_ACTION =
            new ExpressionParameters(List.of(PROJECTION), List.of(), List.of());

    /** For GetItem, and for each table in BatchGetItem. */
    public static final ExpressionParameters OF_READ =
            new ExpressionParameters(List.of(PROJECTION), List.of(), List.of("AttributesToGet"));

    /** For Query. */
    public static final ExpressionParameters OF_QUERY = new ExpressionParameters(
            List.of(PROJECTION, FILTER, KEY_CONDITION),
            List.of(FILTER, KEY_CONDITION),
            List.of("AttributesToGet", "QueryFilter", "ConditionalOperator", "KeyConditions"));

    /** For a Query with the legacy KeyConditions, which may be combined with other expressions. */
    public static final ExpressionParameters OF_QUERY_BY_OLDER_KEYS = new ExpressionParameters(
            OF_QUERY.parameters, OF_QUERY.withValues, List.of("AttributesToGet", "QueryFilter", "ConditionalOperator"));

    /** For SearchVectors. */
    public static final ExpressionParameters OF_SEARCH = new ExpressionParameters(
            List.of(PROJECTION, SearchConditions.EXPRESSION), List.of(SearchConditions.EXPRESSION), List.of());

    /** For Scan. */
    public static final ExpressionParameters OF_SCAN = new ExpressionParameters(
            List.of(PROJECTION, FILTER),
            List.of(FILTER),
            List.of("AttributesToGet", "ScanFilter", "ConditionalOperator"));

    /** The parsed expressions of a request. A component is null if the request does not have it. */
    public record Read(Update update, Condition condition, Projection projection) {
        static final Read NOTHING = new Read(null, null, null);
    }

    /** Rejects expressions combined with legacy parameters, and names or values without expressions. */
    public void checkCombination(Structure request) {
        checkLegacyParameters(List.of(request));
        if (present(List.of(request), parameters).isEmpty() && request.has(NAMES)) {
            throw ApiError.validation(NAMES + " can only be specified when using expressions");
        }
        checkValuesAreUsed(request);
    }

    /** Rejects expressions combined with legacy parameters, across all parts of a request. */
    public void checkLegacyParameters(List<Structure> parts) {
        List<String> legacy = present(parts, older);
        List<String> newer = legacy.isEmpty() ? legacy : present(parts, parameters);
        if (!newer.isEmpty()) {
            throw ApiError.validation("Can not use both expression and non-expression parameters in the same request: "
                    + "Non-expression parameters: {" + String.join(", ", legacy) + "} Expression parameters: {"
                    + String.join(", ", newer) + "}");
        }
    }

    /** Rejects values without expressions. */
    public void checkValuesAreUsed(Structure request) {
        if (!withValues.isEmpty() && request.has(VALUES) && withValues.stream().noneMatch(request::has)) {
            // For single-item writes, DynamoDB's message has no further detail.
            String missing = older.contains("Expected")
                    ? ""
                    : ": " + String.join(" and ", withValues) + (withValues.size() == 1 ? " is null" : " are null");
            throw ApiError.validation(VALUES + " can only be specified when using expressions" + missing);
        }
    }

    /** As in DynamoDB, an empty map counts as present. */
    private static List<String> present(List<Structure> parts, List<String> parameters) {
        List<String> present = new ArrayList<>();
        for (String parameter : parameters) {
            for (Structure part : parts) {
                if (part.has(parameter)) {
                    present.add(parameter);
                    break;
                }
            }
        }
        return present;
    }

    /**
     * Parses the expressions in DynamoDB's order, with the request's names and values.
     *
     * @throws dev.tepui.storage.model.expression.ExpressionException with DynamoDB's message
     */
    public Read read(Structure request) {
        if (!hasExpression(request)) {
            return Read.NOTHING;
        }
        return read(request, substitutions(request));
    }

    /** Like {@link #read}, but reports invalid expressions before invalid values. */
    public Read readBeforeValues(Structure request) {
        if (!hasExpression(request)) {
            return Read.NOTHING;
        }
        Read read = read(request, uncheckedSubstitutions(request));
        RequestReader.checkValues(request, request.shape().require(VALUES));
        return read;
    }

    private boolean hasExpression(Structure request) {
        for (String parameter : parameters) {
            if (request.has(parameter)) {
                return true;
            }
        }
        return false;
    }

    private Read read(Structure request, Substitutions substitutions) {
        String update = text(request, UPDATE);
        String condition = text(request, CONDITION);
        String projection = text(request, PROJECTION);
        Read read = new Read(
                update == null ? null : UpdateParser.parse(update, substitutions),
                condition == null ? null : ConditionParser.parse(CONDITION, condition, substitutions),
                projection == null ? null : ProjectionParser.parse(projection, substitutions));
        substitutions.checkAllUsed();
        return read;
    }

    private String text(Structure request, String parameter) {
        return parameters.contains(parameter) ? request.string(parameter) : null;
    }

    /** The request's names and values. */
    public Substitutions substitutions(Structure request) {
        Substitutions substitutions = uncheckedSubstitutions(request);
        if (!withValues.isEmpty()) {
            RequestReader.checkValues(request, request.shape().require(VALUES));
        }
        return substitutions;
    }

    private Substitutions uncheckedSubstitutions(Structure request) {
        Map<String, AttributeValue> values = withValues.isEmpty()
                ? null
                : RequestReader.uncheckedAttributes(request, request.shape().require(VALUES));
        return new Substitutions(request.strings(NAMES), values);
    }
}
