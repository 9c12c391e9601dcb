package dev.tepui.storage.wire.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {
    private static final ApiModel MODEL =
            ApiModel.load(Set.of("CreateTable", "PutItem", "Query", "ListTables", "SearchVectors"));
    private static final String HEAD = "{\"TableName\":\"orders\",\"Item\":{\"a\":";

    @Test
    void shouldReadEveryTypeOfValue() {
        String item = "{\"s\":{\"S\":\"ä\\n\"},\"n\":{\"N\":\"1.50\"},\"b\":{\"B\":\"AQI=\"},\"t\":{\"BOOL\":true},"
                + "\"z\":{\"NULL\":true},\"ss\":{\"SS\":[\"x\",\"y\"]},\"ns\":{\"NS\":[\"1\",\"2\"]},"
                + "\"bs\":{\"BS\":[\"AQ==\"]},\"l\":{\"L\":[{\"S\":\"\"}]},\"m\":{\"M\":{\"k\":{\"N\":\"-7\"}}}}";
        Structure request = read("PutItem", "{\"TableName\":\"orders\",\"Item\":" + item + "}");

        Shape.Member member = request.shape().require("Item");
        Map<String, AttributeValue> attributes = RequestReader.attributes(request, member);
        JsonText out = new JsonText();
        ItemJson.write(out, attributes);
        assertThat(new String(out.toBytes(), StandardCharsets.UTF_8)).isEqualTo(item.replace("1.50", "1.5"));
    }

    @Test
    void shouldStopAtTheFirstElementBeyond400Kb() {
        // The name, the list and 204,798 booleans take 409,600 bytes.
        String full = HEAD + "{\"L\":[" + "{\"BOOL\":true},".repeat(204_797) + "{\"BOOL\":true}";

        assertThat(read("PutItem", full + "]}}}").has("Item")).isTrue();
        assertThat(reject("PutItem", full + ",{\"BOOL\":true}, the parser never gets here"))
                .hasMessage("Item size has exceeded the maximum allowed size");
    }

    @Test
    void shouldReserveMemoryForParsedObjectsButNotForAnOrdinaryRequest() {
        assertThat(reserved(HEAD + "{\"S\":\"" + "x".repeat(100_000) + "\"}}}")).isZero();
        assertThat(reserved(HEAD + "{\"L\":[" + "{\"M\":{\"a\":{\"N\":\"1\"}}},".repeat(4000) + "{}]}}}"))
                .isGreaterThan(1_000_000);
    }

    @Test
    void shouldPackALargeItemWithoutChangingIt() {
        String item =
                "{\"a\":{\"L\":[" + "{\"N\":\"-1.5\"},".repeat(70_000) + "{\"M\":{}}]},\"ss\":{\"SS\":[\"y\",\"x\"]}}";
        Structure request = read("PutItem", "{\"TableName\":\"orders\",\"Item\":" + item + "}");

        Map<String, AttributeValue> packed =
                RequestReader.attributes(request, request.shape().require("Item"));
        JsonText out = new JsonText();
        ItemJson.write(out, packed);

        assertThat(packed).isInstanceOf(PackedAttributes.class);
        assertThat(packed.get("ss")).isEqualTo(new AttributeValue.SS(List.of("y", "x")));
        assertThat(packed.containsKey("b")).isFalse();
        assertThat(new String(out.toBytes(), StandardCharsets.UTF_8))
                .isEqualTo(item.replace("\"y\",\"x\"", "\"x\",\"y\""));
    }

    private static long reserved(String putItem) {
        byte[] body = putItem.getBytes(StandardCharsets.UTF_8);
        AtomicLong reserved = new AtomicLong();
        RequestReader.read(MODEL.input("PutItem"), body, body.length, new ParsedMemory(reserved::addAndGet));
        return reserved.get();
    }

    @Test
    void shouldIgnoreUnknownMembersAndNulls() {
        Structure request =
                read("PutItem", "{\"Foo\":{\"a\":[1]},\"TableName\":\"orders\",\"ReturnValues\":null,\"Item\":{}}");

        assertThat(request.string("TableName")).isEqualTo("orders");
        assertThat(request.has("ReturnValues")).isFalse();
    }

    /** DynamoDB uses a separate parser for searches, which reports the number of bytes read on the line. */
    @Test
    void shouldReportThePositionOfAMissingSearchMember() {
        assertThat(reject("SearchVectors", "{\n\"TopK\": null,\n\"IndexName\": null}"))
                .hasMessage("invalid type: null, expected i32 at line 2 column 12");
        assertThat(reject("SearchVectors", "{\"ProjectionExpression\": null,\n\"TableName\": \"ä\"}\n"))
                .hasMessage("missing field `IndexName` at line 2 column 18");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "[]", "null", "\"x\"", "{\"TableName\"}", "{\"TableName\":\"orders\"} x", "\u0000"})
    void shouldRejectANonObjectBodyWithoutAMessage(String body) {
        ApiError error = reject("ListTables", body);

        assertThat(error.type()).isEqualTo(ApiError.Type.SERIALIZATION);
        assertThat(error.getMessage()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PutItem | {\"TableName\":23} | NUMBER_VALUE cannot be converted to String",
                "PutItem | {\"TableName\":2.5} | DECIMAL_VALUE cannot be converted to String",
                "PutItem | {\"TableName\":true} | TRUE_VALUE cannot be converted to String",
                "PutItem | {\"TableName\":[]} | Unrecognized collection type class java.lang.String",
                "PutItem | {\"TableName\":{}} | Start of structure or map found where not expected",
                "PutItem | {\"Item\":[]} | Unrecognized collection type java.util.Map<java.lang.String, "
                        + "com.amazonaws.dynamodb.v20120810.AttributeValue>",
                "PutItem | {\"Item\":\"x\"} | Unexpected field type",
                "PutItem | {\"Item\":{\"a\":\"x\"}} | Unexpected value type in payload",
                "PutItem | {\"Item\":{\"a\":{\"B\":12}}} | only base-64-encoded strings are convertible to bytes",
                "PutItem | {\"Item\":{\"a\":{\"B\":\"YQ=\"}}} | Base64 encoded length is expected a multiple of "
                        + "4 bytes but found: 3",
                "PutItem | {\"Item\":{\"a\":{\"B\":\"YR==\"}}} | Invalid last non-pad Base64 character dectected",
                "PutItem | {\"Item\":{\"a\":{\"B\":\"!!!!\"}}} | Invalid Base64 character in a binary value",
                "PutItem | {\"Item\":{\"a\":{\"BOOL\":\"x\"}}} | Unexpected token received from parser",
                "PutItem | {\"Item\":{\"a\":{\"SS\":\"x\"}}} | Unexpected field type",
                "ListTables | {\"Limit\":\"x\"} | STRING_VALUE cannot be converted to Integer",
                "CreateTable | {\"ProvisionedThroughput\":[]} | Unrecognized collection type "
                        + "class com.amazonaws.dynamodb.v20120810.ProvisionedThroughput",
                "CreateTable | {\"KeySchema\":{}} | Start of structure or map found where not expected",
            })
    void shouldRejectWrongTypesWithDynamoDbMessages(String operation, String body, String text) {
        ApiError error = reject(operation, body);

        assertThat(error.type()).isEqualTo(ApiError.Type.SERIALIZATION);
        assertThat(error).hasMessage(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
                "null | Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
                "{\"Q\":\"x\"} | Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
                "{\"S\":\"a\",\"N\":\"1\"} | Supplied AttributeValue has more than one datatypes set, "
                        + "must contain exactly one of the supported datatypes",
                "{\"SS\":[]} | One or more parameter values were invalid: An string set  may not be empty",
                "{\"NS\":[]} | One or more parameter values were invalid: An number set  may not be empty",
                "{\"BS\":[]} | One or more parameter values were invalid: Binary sets should not be empty",
                "{\"SS\":[\"z\",\"m\",\"z\",\"k\"]} | One or more parameter values were invalid: "
                        + "Input collection [\"m\", \"z\", \"z\", \"k\"] contains duplicates.",
                "{\"BS\":[\"AA==\",\"/w==\",\"AA==\"]} | One or more parameter values were invalid: "
                        + "Input collection [\"AA==\",\"/w==\",\"AA==\"]of type BS contains duplicates.",
                "{\"NS\":[\"1\",\"1.0\"]} | One or more parameter values were invalid: "
                        + "Input collection contains duplicates.",
                "{\"NULL\":false} | One or more parameter values were invalid: "
                        + "Null attribute value types must have the value of true",
                "{\"M\":{\"\":{\"S\":\"x\"}}} | Empty attribute name",
                "{\"N\":\"abc\"} | The parameter cannot be converted to a numeric value: abc",
                "{\"L\":[{\"SS\":[]},{\"M\":{\"\":{\"S\":\"x\"}}}]} | Empty attribute name",
                "{\"N\":\"1e126\"} | Number overflow. "
                        + "Attempting to store a number with magnitude larger than supported range",
                "{\"L\":[{\"M\":{\"x\":{}}}]} | Supplied AttributeValue is empty, "
                        + "must contain exactly one of the supported datatypes",
            })
    void shouldRejectInvalidValues(String value, String text) {
        ApiError error = reject("PutItem", HEAD + value + "}}");

        assertThat(error.type()).isEqualTo(ApiError.Type.VALIDATION);
        assertThat(error).hasMessage(text);
    }

    @Test
    void shouldQuoteAnEmptyStringThatIsNotANumber() {
        assertThat(reject("PutItem", HEAD + "{\"N\":\"\"}}}"))
                .hasMessage("The parameter cannot be converted to a numeric value: ");
    }

    /** Names are checked before values, at every depth. */
    @Test
    void shouldBoundNamesByTheirBytes() {
        String name = "é".repeat(32_767) + "a";
        String inside = HEAD + "{\"NS\":[]},\"m\":{\"M\":{\"%s\":{\"S\":\"\"}}}}}";
        String atTop = "{\"TableName\":\"orders\",\"Item\":{\"a\":{\"NS\":[]},\"%s\":{\"S\":\"\"}}}";

        for (String body : List.of(inside, atTop)) {
            assertThat(reject("PutItem", body.formatted(name))).hasMessageContaining("An number set  may not be empty");
            assertThat(reject("PutItem", body.formatted(name + "a")))
                    .hasMessage("Attribute name is too large, must be less than 65536 bytes");
        }
    }

    /** The item is the first of 32 levels; the content of the innermost list or map does not matter. */
    @ParameterizedTest
    @ValueSource(strings = {"{\"S\":\"x\"}", "{\"SS\":[\"x\"]}", ""})
    void shouldAllow32LevelsOfNestingAndNoMore(String innermost) {
        String deep = "{\"L\":[".repeat(31) + innermost + "]}".repeat(31);

        read("PutItem", HEAD + deep + "}}");
        ApiError error = reject("PutItem", HEAD + "{\"L\":[" + deep + "]}}}");

        assertThat(error).hasMessageStartingWith("Nesting Levels have exceeded supported limits");
    }

    /** An expression value is not inside an item. */
    @ParameterizedTest
    @ValueSource(strings = {"{\"S\":\"x\"}", ""})
    void shouldAllowOneLevelMoreInExpressions(String innermost) {
        String deep = "{\"M\":{\"x\":".repeat(31) + "{\"L\":[" + innermost + "]}" + "}}".repeat(31);
        String head = HEAD + "{\"S\":\"x\"}},\"ExpressionAttributeValues\":{\":v\":";

        read("PutItem", head + deep + "}}");
        ApiError error = reject("PutItem", head + "{\"L\":[" + deep + "]}}}");

        assertThat(error).hasMessageStartingWith("Nesting Levels have exceeded");
    }

    /** From 63 levels on, DynamoDB falls back to its older parser, which names the parameter. */
    @Test
    void shouldNameTheValueThatTheOlderReaderFindsTooDeep() {
        String head = HEAD + "{\"S\":\"x\"}},\"ExpressionAttributeValues\":{\":a\":{\"SS\":[]},\":v\":";
        String problem = "Nesting Levels have exceeded supported limits: "
                + "Attributes in the item have nested levels beyond supported limit";

        assertThat(reject("PutItem", head + "{\"L\":[".repeat(63) + "]}".repeat(63) + "}}"))
                .hasMessage("ExpressionAttributeValues contains invalid value: " + problem + " for key :v");
        assertThat(reject("PutItem", head + "{\"L\":[".repeat(62) + "]}".repeat(62) + "}}"))
                .hasMessageContaining("An string set  may not be empty");
    }

    /** DynamoDB reads the whole body, then checks shapes, then values. */
    @Test
    void shouldReportTypesBeforeShapesBeforeValues() {
        String badValue = "{\"Item\":{\"a\":{\"N\":\"x\"}}";

        assertThat(reject("PutItem", badValue + ",\"TableName\":1}").type()).isEqualTo(ApiError.Type.SERIALIZATION);
        assertThat(reject("PutItem", badValue + "}")).hasMessageContaining("'tableName'");
    }

    @Test
    void shouldReportAnInvalidValueWithoutNamingItsParameter() {
        String query = "{\"TableName\":\"orders\",";

        assertThat(reject("Query", query + "\"ExpressionAttributeValues\":{\":h\":{}}}"))
                .hasMessage("Supplied AttributeValue is empty, must contain exactly one of the supported datatypes");
        assertThat(reject("Query", query + "\"ExclusiveStartKey\":{\"h\":{\"N\":\"x\"}}}"))
                .hasMessage("The parameter cannot be converted to a numeric value: x");
        assertThat(reject("Query", query + "\"ExclusiveStartKey\":{\"h\":{\"SS\":[\"a\",\"a\"]}}}"))
                .hasMessage("One or more parameter values were invalid: "
                        + "Input collection [\"a\", \"a\"] contains duplicates.");
    }

    @Test
    void shouldSortABinarySetUpToItsFirstDuplicate() {
        assertThat(reject("PutItem", HEAD + "{\"BS\":[\"Ag==\",\"AQ==\",\"AQ==\"]}}}"))
                .hasMessageContaining("[\"AQ==\",\"Ag==\",\"AQ==\"]of type BS");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"Item\":{\"a\":{\"S\":\"%s\"}}",
                "\"Item\":{\"a\":{\"SS\":[\"%s\"]}}",
                "\"Item\":{\"a\":{\"M\":{\"%s\":{\"S\":\"\"}}}}",
                "\"Item\":{\"%s\":{\"S\":\"\"}}",
                "\"Item\":{},\"ExpressionAttributeNames\":{\"#n\":\"%s\"}",
                "\"Item\":{},\"Expected\":{\"%s\":{\"Exists\":false}}"
            })
    void shouldRejectAnUnpairedSurrogateAndAcceptAPair(String members) {
        String body = "{\"TableName\":\"orders\"," + members + "}";

        for (String unpaired : List.of("\\ud83d", "\\ud83dx", "x\\ude00", "\\ude00\\ud83d")) {
            assertThat(reject("PutItem", body.formatted(unpaired)).type())
                    .isIn(ApiError.Type.VALIDATION, ApiError.Type.SERIALIZATION);
        }
        assertThat(read("PutItem", body.formatted("\\ud83d\\ude00")).has("Item"))
                .isTrue();
    }

    private static Structure read(String operation, String body) {
        return RequestReader.read(MODEL.input(operation), body.getBytes(StandardCharsets.UTF_8));
    }

    private static ApiError reject(String operation, String body) {
        return catchThrowableOfType(ApiError.class, () -> {
            Structure request = read(operation, body);
            request.present().forEachRemaining(member -> RequestReader.checkValues(request, member));
        });
    }
}
