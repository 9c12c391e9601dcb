package dev.tepui.storage.feature.dax.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Expressions as the Java and JavaScript clients send them. */
class ExpressionTranslatorTest {
    private final ExpressionTranslator texts = new ExpressionTranslator(ParsedMemory.unlimited());

    @ParameterizedTest
    @CsvFileSource(resources = "/golden/dax/expressions.txt", delimiter = '|', maxCharsPerColumn = 1000)
    void shouldReproduceTheApplicationsExpression(String kind, String ignoredWritten, String hex, String text) {
        String made = switch (kind) {
            case "condition" -> texts.condition(bytes(hex));
            case "update" -> texts.update(bytes(hex));
            default -> texts.projection(bytes(hex)).expression();
        };

        assertThat(made).isEqualTo(text);
    }

    @Test
    void shouldGiveAnyNameAPlaceholder() {
        // Paths with names that cannot appear literally in an expression.
        texts.condition(bytes("8301830083126353455463612e62821266f09f9880202280"));

        assertThat(request())
                .isEqualTo("{\"ExpressionAttributeNames\":{\"#0\":\"SET\",\"#1\":\"a.b\",\"#2\":\"😀 \\\"\"}}");
    }

    @Test
    void shouldShareNamesButNotValuesBetweenExpressions() {
        String first = texts.condition(bytes("83018300821262706b8211008163616461"));
        String second = texts.condition(bytes("83018300821262706b821100810a"));

        assertThat(first).isEqualTo("#0=:0");
        assertThat(second).isEqualTo("#0=:1");
        assertThat(request())
                .isEqualTo("{\"ExpressionAttributeNames\":{\"#0\":\"pk\"},"
                        + "\"ExpressionAttributeValues\":{\":0\":{\"S\":\"ada\"},\":1\":{\"N\":\"10\"}}}");
    }

    @Test
    void shouldAddNothingWhenThereAreNoPlaceholders() {
        assertThat(request()).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource({
        "01", // not a list
        "820180", // no values
        "83028300821262706b8211008163616461", // another format
        "83018300821262706b82110180", // a missing value
        "83018300821262706b82112080", // a negative value number
        "83018200821262706b80", // an operand is missing
        "83018300821262706b6180", // an operand is a string
        "8301821820821262706b80", // an unknown node kind
        "83018213821262706b80", // an action in a condition
        "8301821281f680", // a step that is null
        "8301830a821262706b0180", // no list of candidates
        "83018300821262706b82110081", // ends too early
    })
    void shouldRejectAMalformedCondition(String hex) {
        assertThatThrownBy(() -> texts.condition(bytes(hex))).isInstanceOf(CborException.class);
    }

    @ParameterizedTest
    @CsvSource({"8301018180", "830181830082126161821261620080", "830181821382126161", "83018182138212616180"})
    void shouldRejectAMalformedUpdate(String hex) {
        assertThatThrownBy(() -> texts.update(bytes(hex))).isInstanceOf(CborException.class);
    }

    @ParameterizedTest
    @CsvSource({"820101", "8201818300821261618212616200", "820181821100", "8301818212616180"})
    void shouldRejectAMalformedProjection(String hex) {
        assertThatThrownBy(() -> texts.projection(bytes(hex))).isInstanceOf(CborException.class);
    }

    /**
     * NOT and size. An expression that is too deep for the API is still printed, so that the client gets the API's
     * message.
     */
    @ParameterizedTest
    @CsvSource({"8208", "8210"})
    void shouldBoundHowDeepExpressionsAreNested(String node) {
        assertThat(texts.condition(nested(node, 900))).hasSizeGreaterThan(3600);
        assertThatThrownBy(() -> texts.condition(nested(node, 100_000)))
                .isInstanceOf(CborException.class)
                .hasMessageContaining("values are nested more than");
    }

    private static byte[] nested(String node, int depth) {
        return bytes("8301" + node.repeat(depth) + "8212616180");
    }

    private String request() {
        JsonText request = new JsonText().beginObject();
        texts.write(request);
        return new String(request.endObject().toBytes(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }
}
