package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRenderer;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Golden test of statement compilation, one statement per line. The result is either DynamoDB's error message, or the
 * table, the equivalent expressions and, for a SELECT, its plan for a table with the keys h (S) and r (N).
 */
class StatementGoldenTest {
    private static final Path FILE = Path.of("src/test/resources/golden/partiql/statements.txt");
    private static final String ARROW = "  ->  ";
    private static final Keys KEYS =
            new Keys(List.of(new KeyAttribute("h", "S", null)), List.of(new KeyAttribute("r", "N", null)));

    @Test
    void shouldMatchTheGoldenFile() throws IOException {
        String expected = Files.readString(FILE);
        StringBuilder actual = new StringBuilder();
        for (String line : expected.lines().toList()) {
            int arrow = line.indexOf(ARROW);
            if (line.startsWith("#") || arrow < 0) {
                actual.append(line).append('\n');
                continue;
            }
            String statement = line.substring(0, arrow);
            actual.append(statement).append(ARROW).append(meaning(statement)).append('\n');
        }
        GoldenFile.assertMatches(FILE, actual.toString());
    }

    private static String meaning(String statement) {
        List<AttributeValue> parameters = new ArrayList<>();
        for (int i = 0; i < statement.chars().filter(c -> c == '?').count(); i++) {
            parameters.add(new AttributeValue.S("parameter " + i));
        }
        try {
            return meaning(StatementReader.read(statement, parameters));
        } catch (ExpressionException rejected) {
            return rejected.getMessage();
        }
    }

    private static String meaning(Statement statement) {
        ExpressionRenderer rendering = new ExpressionRenderer();
        String text = switch (statement) {
            case Statement.Select select -> select(select, rendering);
            case Statement.Exists exists -> "exists: " + select(exists.select(), rendering);
            case Statement.Insert insert -> insert.table() + " new " + insert.item();
            case Statement.Change change ->
                change.table() + " " + rendering.of(change.update()) + where(change.where(), rendering) + " returns "
                        + change.returning();
            case Statement.Delete delete ->
                delete.table() + " delete" + where(delete.where(), rendering) + " returns " + delete.returning();
        };
        return rendering.values().isEmpty() ? text : text + " with " + rendering.values();
    }

    private static String select(Statement.Select select, ExpressionRenderer rendering) {
        KeyPlan plan = KeyPlan.of(select, KEYS);
        String columns = select.columns() == null
                ? "*"
                : select.columns().stream().map(Statement.Column::name).collect(Collectors.joining(", "));
        String place = select.table() + (select.index() == null ? "" : "." + select.index());
        String ranges = plan.ranges() == null
                ? "everywhere"
                : plan.ranges().stream()
                        .map(range -> range.partition() + (range.sort().isEmpty() ? "" : " " + range.sort()))
                        .collect(Collectors.joining("; "));
        String filter = plan.filter() == null ? "" : " filter " + rendering.of(plan.filter());
        return columns + " of " + place + " at " + ranges + order(plan) + filter;
    }

    /** Prints nothing for the defaults: ranges in key order, or a full scan. */
    private static String order(KeyPlan plan) {
        String overlap = plan.overlap() == KeyPlan.Overlap.REFUSED ? " without overlap" : "";
        boolean usual = plan.order() == KeyPlan.Order.UP || plan.ranges() == null;
        return usual ? overlap : overlap + " in order " + plan.order();
    }

    private static String where(Condition where, ExpressionRenderer rendering) {
        return where == null ? "" : " where " + rendering.of(where);
    }
}
