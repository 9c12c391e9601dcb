package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.ItemJson;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests with one expression per line and its result: the rendered syntax tree, or DynamoDB's error text. Most of
 * the messages are not verified against the service.
 */
class ExpressionGoldenTest {
    private static final Path FILES = Path.of("src/test/resources/golden/expression");
    private static final String ARROW = "  ->  ";

    @TestFactory
    Stream<DynamicTest> shouldAnswerAsWritten() {
        Map<String, UnaryOperator<String>> responses = new LinkedHashMap<>();
        responses.put("conditions.txt", ExpressionGoldenTest::condition);
        responses.put("updates.txt", ExpressionGoldenTest::update);
        responses.put("update-results.txt", ExpressionGoldenTest::updateResult);
        responses.put("projections.txt", ExpressionGoldenTest::projection);
        return responses.entrySet().stream()
                .map(entry -> DynamicTest.dynamicTest(entry.getKey(), () -> check(entry.getKey(), entry.getValue())));
    }

    private static void check(String file, UnaryOperator<String> response) throws IOException {
        String expected = Files.readString(FILES.resolve(file));
        StringBuilder actual = new StringBuilder();
        for (String line : expected.lines().toList()) {
            int arrow = line.lastIndexOf(ARROW);
            if (line.startsWith("// ") || arrow < 0) {
                actual.append(line).append('\n');
                continue;
            }
            String expression = line.substring(0, arrow);
            actual.append(expression).append(ARROW);
            try {
                actual.append(response.apply(expression)).append('\n');
            } catch (ExpressionException rejected) {
                actual.append(rejected.getMessage()).append('\n');
            }
        }
        GoldenFile.assertMatches(FILES.resolve(file), actual.toString());
    }

    private static String condition(String expression) {
        return new ExpressionRenderer().of(Examples.condition(expression));
    }

    private static String update(String expression) {
        return new ExpressionRenderer().of(Examples.update(expression));
    }

    private static String projection(String expression) {
        Projection projection = Examples.projection(expression);
        return new ExpressionRenderer().of(projection) + ": " + json(projection.applyTo(Examples.ITEM));
    }

    /** Returns the attributes that differ after the update, and the names of the removed ones. */
    private static String updateResult(String expression) {
        Map<String, AttributeValue> after =
                new LinkedHashMap<>(UpdateEvaluator.apply(Examples.update(expression), Examples.ITEM));
        TreeSet<String> gone = new TreeSet<>(Examples.ITEM.keySet());
        gone.removeAll(after.keySet());
        after.entrySet().removeIf(entry -> entry.getValue().equals(Examples.ITEM.get(entry.getKey())));
        return json(after) + (gone.isEmpty() ? "" : " without " + gone);
    }

    private static String json(Map<String, AttributeValue> attributes) {
        JsonText out = new JsonText();
        ItemJson.write(out, attributes);
        return new String(out.toBytes(), StandardCharsets.UTF_8);
    }
}
