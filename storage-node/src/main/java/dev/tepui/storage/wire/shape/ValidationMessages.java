package dev.tepui.storage.wire.shape;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.ValidationOrder.Names;
import dev.tepui.storage.wire.shape.ValidationOrder.Reporting;
import dev.tepui.storage.wire.shape.ValidationOrder.Stage;
import dev.tepui.storage.wire.shape.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Formats validation errors exactly as DynamoDB does. DynamoDB has two request parsers. The newer one handles item
 * operations and reports one stage at a time. If it cannot represent a request, it passes the whole request to the
 * older one, which also handles all other operations and reports all errors at once.
 */
final class ValidationMessages {
    /** The members that the newer parser checks only after other parameters. */
    private static final Set<String> DEFERRED_MEMBERS = Set.of("Select", "ConditionalOperator");

    /** The requests whose missing TableName is reported alone, before any other error. */
    private static final Set<String> TABLE_OPERATIONS = Set.of(
            "CreateTableInput", "DeleteTableInput", "DescribeTableInput", "StartBulkPutItemsInput", "UpdateTableInput");

    private final Structure request;
    private final UnaryOperator<String> json;
    private final ValidationOrder order;

    /** {@code json} returns a member of the request as it was sent. */
    ValidationMessages(Structure request, UnaryOperator<String> json) {
        this.request = request;
        this.json = json;
        this.order = ValidationOrder.of(request.shape());
    }

    /** Throws the error that DynamoDB would report for {@code found}, if it would report one at this point. */
    void reject(List<Violation> found) {
        if (TABLE_OPERATIONS.contains(request.shape().name()) && !request.has(ValidationOrder.TABLE)) {
            throw ApiError.validation("The parameter 'TableName' is required but was not present in the request");
        }
        boolean newer = order.hasNewerReader()
                && !request.isLeftToOlderReader()
                && found.stream().noneMatch(violation -> violation.kind() == Kind.MISSING);
        if (newer) {
            rejectAsNewer(found);
        } else {
            rejectAsOlder(found);
        }
    }

    private void rejectAsOlder(List<Violation> found) {
        report(found.stream()
                .sorted(Comparator.comparingInt(this::olderRank))
                .flatMap(violation -> older(violation).stream())
                .toList());
    }

    private int olderRank(Violation violation) {
        int rank = order.older().indexOf(violation.outermost().name());
        return rank < 0 ? Integer.MAX_VALUE : rank;
    }

    private List<String> older(Violation violation) {
        Object value = violation.value();
        if (violation.kind() != Kind.TABLE_NAME && violation.kind() != Kind.TABLE_NAMES) {
            return List.of(located(violation, constraint(violation)));
        }
        if (!order.hasNewerReader()) {
            return nameProblems(violation, ((String) value).length(), Names.ALL);
        }
        // In item operations, the older parser checks only that a name is not empty.
        return "".equals(value) ? List.of(located(violation, notEmpty(violation))) : List.of();
    }

    private void rejectAsNewer(List<Violation> found) {
        report(found.stream()
                .filter(this::isBound)
                .sorted(Comparator.comparing(Violation::path))
                .map(violation -> "Value at '" + violation.path() + "' failed to satisfy constraint: "
                        + (violation.kind() == Kind.TABLE_NAME ? notEmpty(violation) : violation.constraint()))
                .toList());
        List<Violation> rest = new ArrayList<>(found);
        for (Stage stage : order.stages()) {
            List<String> texts = new ArrayList<>();
            for (String subject : stage.subjects()) {
                rest.stream().filter(isAbout(subject)).forEach(violation -> texts.addAll(newer(violation)));
                rest.removeIf(isAbout(subject));
            }
            report(texts, stage.reporting());
        }
        report(rest.stream()
                .filter(violation -> !DEFERRED_MEMBERS.contains(violation.subject()))
                .flatMap(violation -> newer(violation).stream())
                .toList());
        rest.forEach(violation ->
                request.setProblem(violation.outermost(), newer(violation).get(0)));
    }

    private boolean isBound(Violation violation) {
        return switch (violation.kind()) {
            case BOUND -> true;
            case NAME_BOUND -> order.hasNamesWithBounds();
            case TABLE_NAME -> "".equals(violation.value());
            default -> false;
        };
    }

    private static Predicate<Violation> isAbout(String subject) {
        return violation ->
                subject.equals(violation.kind() == Kind.TABLE_NAMES ? ValidationOrder.TABLE : violation.subject());
    }

    private List<String> newer(Violation violation) {
        if (violation.kind() == Kind.TABLE_NAME) {
            String name = (String) violation.value();
            return nameProblems(violation, name.codePointCount(0, name.length()), order.names());
        }
        String text = violation.constraint() == null ? Enumerations.newerText(violation.shape()) : null;
        return List.of(text == null ? located(violation, constraint(violation)) : text);
    }

    /** {@code length} is the name's length in the units that the parser counts. */
    private List<String> nameProblems(Violation violation, int length, Names names) {
        String name = (String) violation.value();
        if (TableArn.isArn(name)) {
            String problem = TableArn.problem(name);
            boolean isShort = !order.hasNewerReader() && problem.startsWith("Invalid");
            return List.of(isShort ? problem + " in '" + name + "'" : located(violation, problem));
        }
        List<String> problems = TableArn.problems(name, length);
        if (names == Names.CHARACTERS_FIRST) {
            problems = problems.reversed();
        }
        return problems.stream()
                .limit(names == Names.FIRST ? 1 : problems.size())
                .map(problem -> located(violation, problem))
                .toList();
    }

    private static String constraint(Violation violation) {
        return violation.constraint() == null ? Enumerations.constraint(violation.shape()) : violation.constraint();
    }

    private static String notEmpty(Violation violation) {
        return violation.shape().constraints().mustReach("length");
    }

    private String located(Violation violation, String constraint) {
        Object value = violation.value();
        String sent = value == null ? "null" : "'" + sent(violation) + "'";
        return "Value " + sent + " at '" + violation.olderPath() + "' failed to satisfy constraint: " + constraint;
    }

    private String sent(Violation violation) {
        boolean isJson = order.printsJson() && violation.value() instanceof Map;
        return isJson
                ? JavaStyleFormatter.cut(json.apply(violation.outermost().name()))
                : JavaStyleFormatter.of(violation.value());
    }

    private static void report(List<String> texts) {
        report(texts, Reporting.ALL);
    }

    private static void report(List<String> texts, Reporting reporting) {
        if (texts.isEmpty()) {
            return;
        }
        if (reporting == Reporting.BARE) {
            throw ApiError.validation(texts.get(0));
        }
        if (reporting == Reporting.FIRST || texts.size() == 1) {
            throw ApiError.validation(Validation.ONE_ERROR + texts.get(0));
        }
        throw ApiError.validation(texts.size() + " validation errors detected: " + String.join("; ", texts));
    }

    /**
     * The order in which DynamoDB's error messages list the values of an enum. Enums without an entry here use the
     * model's order.
     */
    private static final class Enumerations {
        private static final Map<String, List<String>> OLDER = Map.of(
                "Select", List.of("SPECIFIC_ATTRIBUTES", "COUNT", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES"),
                "ReturnValue", List.of("ALL_NEW", "UPDATED_OLD", "ALL_OLD", "NONE", "UPDATED_NEW"),
                "ConditionalOperator", List.of("OR", "AND"),
                "ScalarAttributeType", List.of("B", "N", "S"),
                "VectorDistanceFunction", List.of("DOT_PRODUCT", "COSINE", "EUCLIDEAN"));

        /** The enums that DynamoDB's newer parser reports without the value and member. */
        private static final Map<String, List<String>> NEWER = Map.of(
                "ReturnValue", List.of("ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW", "NONE"),
                "ConditionalOperator", List.of("ALL", "OR"));

        private Enumerations() {}

        /**
         * Returns the older parser's constraint text for {@code shape}, which the newer one also uses for most enums.
         */
        static String constraint(Shape shape) {
            return constraint(
                    OLDER.getOrDefault(shape.name(), shape.constraints().enumeration()));
        }

        /** Returns the newer parser's replacement for value, member and constraint; null if it reports all three. */
        static String newerText(Shape shape) {
            List<String> values = NEWER.get(shape.name());
            return values == null ? null : "Failed to satisfy constraint: " + constraint(values);
        }

        private static String constraint(List<String> values) {
            return "Member must satisfy enum value set: [" + String.join(", ", values) + "]";
        }
    }
}
