package dev.tepui.storage.feature.dax.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.ProjectionParser;
import dev.tepui.storage.model.expression.RandomExpressions;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.expression.UpdateParser;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.ParsedMemory;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Random trees translate to expressions that the API parses to the same trees, unless it rejects their operands. */
class ExpressionTranslatorPropertyTest {
    private static final int ROUNDS = 2_000;
    private static final Shape REQUEST = ApiModel.load(Set.of("UpdateItem")).input("UpdateItem");

    private final RandomExpressions random = new RandomExpressions(Seed.random(ExpressionTranslatorPropertyTest.class));

    @Test
    void shouldRoundTripConditions() {
        int read = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Condition condition = random.condition(4);
            ExpressionTranslator texts = new ExpressionTranslator(ParsedMemory.unlimited());

            String text = texts.condition(ClientExpressions.of(condition));

            read += isReadAs(condition, () -> ConditionParser.parse("ConditionExpression", text, placeholders(texts)));
        }
        assertThat(read).as("conditions that could be read").isGreaterThan(ROUNDS / 5);
    }

    @Test
    void shouldRoundTripUpdates() {
        int read = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Update update = random.updateExpression();
            ExpressionTranslator texts = new ExpressionTranslator(ParsedMemory.unlimited());

            String text = texts.update(ClientExpressions.of(update));

            read += isReadAs(update, () -> UpdateParser.parse(text, placeholders(texts)));
        }
        assertThat(read).as("updates that could be read").isGreaterThan(ROUNDS / 5);
    }

    @Test
    void shouldSelectTheProjectedPaths() {
        for (int i = 0; i < ROUNDS; i++) {
            List<Operand.Path> paths = new ArrayList<>();
            for (int n = 0; n < 4; n++) {
                paths.add(random.path());
            }
            Map<String, AttributeValue> item = random.item();
            ExpressionTranslator texts = new ExpressionTranslator(ParsedMemory.unlimited());

            ProjectedPaths projected = texts.projection(ClientExpressions.of(paths));

            Map<?, ?> found = written(projected, item);
            for (int n = 0; n < paths.size(); n++) {
                AttributeValue value = paths.get(n).in(item);
                assertThat(found.containsKey(String.valueOf(n)))
                        .as("%s of %s", paths.get(n), item)
                        .isEqualTo(value != null);
            }
            isReadAs(
                    paths.stream().sorted().toList(),
                    () -> ProjectionParser.parse(projected.expression(), placeholders(texts))
                            .paths());
        }
    }

    /** Returns 1 if the expression was parsed. The API may reject only operands, never the syntax. */
    private static int isReadAs(Object tree, Supplier<Object> read) {
        try {
            assertThat(print(read.get())).isEqualTo(print(tree));
            return 1;
        } catch (ExpressionException rejected) {
            assertThat(rejected.getMessage()).doesNotContain("Syntax error", "parentheses", "reserved", "not defined");
            return 0;
        }
    }

    private static String print(Object tree) {
        return tree.toString().replaceAll("placeholder=[^,]*", "");
    }

    /** The placeholders as the API parses them from a request. */
    private static Substitutions placeholders(ExpressionTranslator texts) {
        JsonText body = new JsonText().beginObject().member("TableName", "orders");
        body.name("Key").beginObject().endObject();
        texts.write(body);
        Structure request = RequestReader.read(REQUEST, body.endObject().toBytes());
        return new Substitutions(
                request.strings("ExpressionAttributeNames"),
                RequestReader.attributes(request, REQUEST.require("ExpressionAttributeValues")));
    }

    private static Map<?, ?> written(ProjectedPaths projected, Map<String, AttributeValue> item) {
        CborWriter out = new CborWriter();
        projected.write(item, out);
        return (Map<?, ?>) CborReader.readAll(out.toBytes()).getFirst();
    }
}
