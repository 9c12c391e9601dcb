package dev.tepui.storage.differential;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The known differences between Tepui and dynalite. Dynalite predates several features of DynamoDB and has a few
 * defects. Where a comment is marked "unverified", neither side has been checked against the service.
 */
final class DynaliteDifferences {
    private static final String INVALID = "One or more parameter values were invalid: ";
    private static final String EXPRESSION = "Invalid \\w+Expression: ";
    private static final String CAPACITY = "ConsumedCapacity";

    /** The messages of checks that dynalite lacks. It accepts such a request, or reports a later error. */
    private static final List<Pattern> MISSING_CHECKS = patterns(
            "Empty attribute name",
            INVALID + "Secondary index \\w+ does not project one or more filter attributes: .*",
            INVALID + "ComparisonOperator \\w+ is not valid for \\w+ AttributeValue type",
            EXPRESSION + "Incorrect operand type .*: ([<>]=?|BETWEEN), operand type: .*",
            EXPRESSION + "List index is not within the allowable range; .*",
            // Unverified for IN and BETWEEN.
            EXPRESSION + "The first operand must be distinct .* operator: (IN|BETWEEN), .*",
            // Unverified: dynalite accepts REMOVE as an attribute name.
            EXPRESSION + "Syntax error; token: \"REMOVE\".*");

    /** If both messages match one pattern, both servers rejected the request for the same kind of mistake. */
    private static final List<Pattern> EQUIVALENT_ERRORS = patterns(
            // The details of an invalid expression differ, and so does the choice among several mistakes.
            EXPRESSION + ".*",
            // Unverified: dynalite abbreviates the type.
            INVALID + "(ADD|DELETE) action .*is not supported for the type \\w+",
            // An update may not fit the item in several ways, and the servers check them in different orders.
            "The provided expression refers to an attribute that does not exist in the item"
                    + "|An operand in the update expression has an incorrect data type"
                    + "|The document path provided in the update expression is invalid for update"
                    + "|The update expression attempted to update the secondary index key to unsupported type"
                    + "|" + INVALID + "Type mismatch for Index Key .*");

    private DynaliteDifferences() {}

    private static List<Pattern> patterns(String... expressions) {
        return Stream.of(expressions).map(Pattern::compile).toList();
    }

    /** Removes the parts of a response that dynalite does not implement. Applies to both servers. */
    static Response comparable(Request request, Response response) {
        Map<String, Object> body = response.body();
        if (!response.succeeded()) {
            // ReturnValuesOnConditionCheckFailure
            body.remove("Item");
        }
        body.remove("Attributes", Map.of());
        if (request.operation().matches("(Put|Update|Delete)Item")) {
            // Dynalite does not charge for index writes. IndexDifferentialTest covers them.
            body.computeIfPresent(
                    CAPACITY, (name, capacity) -> Json.object(capacity).get("Table"));
        } else if (RandomRequests.KEYS_ONLY_INDEX.equals(request.parameters().get("IndexName"))) {
            // Dynalite does not charge for each item that a read fetches from the table.
            body.remove(CAPACITY);
        }
        // The order of partitions is undefined, and dynalite prints its parser's own syntax errors.
        return new Response(
                response.error(),
                response.message().replaceFirst("(Syntax error;) (?!token: \"REMOVE\").*", "$1"),
                (request.operation().equals("Query") ? response : response.withItemsSorted()).body());
    }

    /** Whether two different responses are a known difference. */
    static boolean isKnown(Request request, Response tepui, Response dynalite) {
        return MISSING_CHECKS.stream().anyMatch(check -> matches(check, tepui))
                || EQUIVALENT_ERRORS.stream().anyMatch(error -> matches(error, tepui) && matches(error, dynalite))
                || isDoubleNegation(request, dynalite)
                || isMisjudgedCondition(request, tepui, dynalite)
                || isRoundedCapacity(request, tepui, dynalite);
    }

    private static boolean matches(Pattern pattern, Response response) {
        return pattern.matcher(response.message()).matches();
    }

    /** Dynalite cannot parse {@code NOT NOT}. */
    private static boolean isDoubleNegation(Request request, Response dynalite) {
        return request.body().matches("(?si).*NOT NOT .*") && dynalite.message().contains("Syntax error");
    }

    /**
     * Dynalite stops at the first false operand of a legacy OR, and never finds two maps or two lists equal.
     * {@link ExpressionDifferentialTest} covers such conditions.
     */
    private static boolean isMisjudgedCondition(Request request, Response tepui, Response dynalite) {
        Map<String, Object> parameters = request.parameters();
        String operands = Json.write(parameters.getOrDefault(
                parameters.containsKey("Expected") ? "Expected" : "ExpressionAttributeValues", ""));
        boolean affected = "OR".equals(parameters.get("ConditionalOperator")) || operands.matches(".*\"[LM]\":.*");
        return affected
                && tepui.error().equals(Response.CONDITION_FAILED)
                        != dynalite.error().equals(Response.CONDITION_FAILED);
    }

    /** Dynalite measures strings in UTF-16 units instead of bytes, and charges nothing for an empty page. */
    private static boolean isRoundedCapacity(Request request, Response tepui, Response dynalite) {
        Map<String, Object> ours = new TreeMap<>(tepui.body());
        Map<String, Object> theirs = new TreeMap<>(dynalite.body());
        return request.operation().matches("Query|Scan")
                && ours.remove(CAPACITY) instanceof Map<?, ?> charged
                && theirs.remove(CAPACITY) instanceof Map<?, ?> peerCharged
                && ours.equals(theirs)
                && Math.abs((Double) charged.get("CapacityUnits") - (Double) peerCharged.get("CapacityUnits")) <= 1;
    }
}
