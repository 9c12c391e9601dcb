package dev.tepui.storage.feature.dax.method;

import static dev.tepui.storage.feature.dax.method.MethodFixture.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** GetItem, Query and Scan. */
@Timeout(60)
@IntegrationTest
class ReadMethodsTest {
    private static final long GET = 263244906;
    private static final long QUERY = -931250863;
    private static final long SCAN = -1875390620;
    private static final String ORDERS = "<\"orders\"> ";

    /** ("ada", 1) and ("ada", 2). */
    private static final String ONE = "<63\"ada\" c11c0000> ";

    private static final String TWO = "<63\"ada\" c1350000> ";

    /** 12.5. */
    private static final String TOTAL = "<02 c48220187d> ";

    /** who = "ada". */
    private static final String OF_ADA = "<83 01 83 00 82 12 63\"who\" 82 11 00 81 63\"ada\"> ";

    private final MethodFixture exchange = new MethodFixture();

    @BeforeEach
    void putTwo() {
        exchange.respond(116217951, "a1 66\"orders\" 84" + ONE + TOTAL + TWO + "<01> f6");
    }

    @Test
    void shouldReturnAnItemWithoutItsKey() {
        assertThat(exchange.respond(GET, ORDERS + ONE + "f6")).isEqualTo(hex("bf 00" + TOTAL + "ff"));
        assertThat(exchange.respond(GET, ORDERS + TWO + "f6")).isEqualTo(hex("bf 00 <01> ff"));
        assertThat(exchange.respond(GET, ORDERS + "<63\"eva\" c11c0000> f6")).isEqualTo("bfff");
    }

    @Test
    void shouldReturnPagesOfKeysAndAttributes() {
        String first = "bf 07 9f 82" + ONE + TOTAL + "ff 08 01 0a 01 09" + ONE + "ff";
        String second = "bf 07 9f 82" + TWO + "<01> ff 08 01 0a 01 ff";

        assertThat(exchange.respond(QUERY, ORDERS + OF_ADA + "bf 0d01 ff")).isEqualTo(hex(first));
        assertThat(exchange.respond(SCAN, ORDERS + "bf 0d01 ff")).isEqualTo(hex(first));
        assertThat(exchange.respond(QUERY, ORDERS + OF_ADA + "bf 09" + ONE + "ff"))
                .isEqualTo(hex(second));
        assertThat(exchange.respond(SCAN, ORDERS + "bf 09" + ONE + "ff")).isEqualTo(hex(second));
    }

    /** The Java 1 client sends an empty start key with every first page. */
    @Test
    void shouldIgnoreAnEmptyStartKey() {
        assertThat(exchange.respond(SCAN, ORDERS + "bf 09 <> ff")).isEqualTo(exchange.respond(SCAN, ORDERS + "f6"));
        assertThat(exchange.request(SCAN, ORDERS + "bf 09 <> 0b <\"byTotal\"> ff"))
                .isEqualTo("{'TableName':'orders','IndexName':'byTotal'}");
    }

    @Test
    void shouldReturnTheProjectedAttributes() {
        // total, who
        String options = "bf 00 <82 01 82 82 12 65\"total\" 82 12 63\"who\"> ff";

        assertThat(exchange.respond(GET, ORDERS + ONE + options))
                .isEqualTo(hex("bf 00 bf 00 c48220187d 01 63\"ada\" ff ff"));
        assertThat(exchange.respond(SCAN, ORDERS + options))
                .isEqualTo(hex("bf 07 9f bf 00 c48220187d 01 63\"ada\" ff bf 01 63\"ada\" ff ff 08 02 0a 02 ff"));
    }

    /** An operation's projection compacts lists, but clients get the elements at the indexes that they requested. */
    @Test
    void shouldKeepTheIndexesOfListElements() {
        exchange.call(
                "PutItem",
                "{'TableName':'orders','Item':{'who':{'S':'ada'},'no':{'N':'1'},"
                        + "'l':{'L':[{'N':'7'},{'M':{'a.b':{'S':'x'}}},{'N':'9'}]}}}");
        // l[5], l[2], l[1].#ab, l[0].no
        String options = "bf 00 <82 01 84 83 12 61\"l\" d90cfc05 83 12 61\"l\" d90cfc02"
                + " 84 12 61\"l\" d90cfc01 63\"a.b\" 84 12 61\"l\" d90cfc00 62\"no\"> ff";

        assertThat(exchange.respond(GET, ORDERS + ONE + options)).isEqualTo(hex("bf 00 bf 01 09 02 61\"x\" ff ff"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "82 12 61\"l\" 83 12 61\"l\" 61\"a\" | Invalid ProjectionExpression: Two document paths overlap",
                "83 12 61\"l\" 00 83 12 61\"l\" 61\"a\" | Invalid ProjectionExpression: Two document paths conflict",
                "82 12 61\"l\" 83 12 63\"who\" 00 | Key attributes must be scalars;",
            })
    void shouldLeaveProjectionValidationToTheOperation(String paths, String text) {
        assertThatThrownBy(() -> exchange.respond(GET, ORDERS + ONE + "bf 00 <82 01 82" + paths + "> ff"))
                .isInstanceOf(ApiError.class)
                .hasMessageStartingWith(text);
    }

    @Test
    void shouldTranslateAllQueryAndScanOptions() {
        // total; total > 5
        String options =
                "bf 00 <82 01 81 82 12 65\"total\"> 01 a0 02 01 03 02 0a <83 01 83 04 82 12 65\"total\" 82 11 00 81 05>"
                        + " 0b <\"byTotal\"> 0d 18 64 0e 00 0f 04 09 <bf 62\"no\" c48220187d ff> ff";

        assertThat(exchange.request(QUERY, ORDERS + OF_ADA + options))
                .isEqualTo("{'TableName':'orders','KeyConditionExpression':'#0=:0','ProjectionExpression':'#1',"
                        + "'ConsistentRead':true,'ReturnConsumedCapacity':'INDEXES','FilterExpression':'#1>:1',"
                        + "'IndexName':'byTotal','Limit':100,'ScanIndexForward':false,'Select':'SPECIFIC_ATTRIBUTES',"
                        + "'ExclusiveStartKey':{'no':{'N':'12.5'}},"
                        + "'ExpressionAttributeNames':{'#0':'who','#1':'total'},"
                        + "'ExpressionAttributeValues':{':0':{'S':'ada'},':1':{'N':'5'}}}");
        assertThat(exchange.request(SCAN, ORDERS + "bf 02 f4 10 02 11 03 03 00 0f f6 ff"))
                .isEqualTo("{'TableName':'orders','ConsistentRead':false,'Segment':2,'TotalSegments':3,"
                        + "'ReturnConsumedCapacity':'NONE'}");
    }

    @Test
    void shouldReturnWhatIsSelected() {
        String whole = "07 9f 82" + ONE + TOTAL + "82" + TWO + "<01> ff";
        String counts = "08 02 0a 02 ff";

        assertThat(exchange.respond(SCAN, ORDERS + "bf 0f 01 ff")).isEqualTo(hex("bf" + whole + counts));
        assertThat(exchange.respond(SCAN, ORDERS + "bf 0f 03 ff")).isEqualTo(hex("bf" + counts));
        assertThatThrownBy(() -> exchange.respond(SCAN, ORDERS + "bf 0f 02 ff")).isInstanceOf(ApiError.class);
        assertThatThrownBy(() -> exchange.respond(SCAN, ORDERS + "bf 0f 04 ff")).isInstanceOf(ApiError.class);
    }

    @Test
    void shouldReadIndexesPageByPage() {
        exchange.call(
                "CreateTable",
                "{'TableName':'things','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                        + "{'AttributeName':'id','AttributeType':'S'},{'AttributeName':'kind','AttributeType':'N'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'GlobalSecondaryIndexes':["
                        + "{'IndexName':'byKind','KeySchema':[{'AttributeName':'kind','KeyType':'HASH'}],"
                        + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]}");
        for (String id : List.of("a", "b")) {
            exchange.call(
                    "PutItem",
                    "{'TableName':'things','Item':{'id':{'S':'" + id + "'},'kind':{'N':'7'},'total':{'N':'1'}}}");
        }
        // kind = 7
        String query = "<\"things\"> <83 01 83 00 82 12 64\"kind\" 82 11 00 81 07> bf 0b <\"byKind\"> 0f 02 0d 01";
        String last = "09 <bf 64\"kind\" 07 62\"id\" 61\"a\" ff>";

        assertThat(exchange.respond(QUERY, query + "ff"))
                .isEqualTo(hex("bf 07 9f 82 <\"a\"> <03 07> ff 08 01 0a 01" + last + "ff"));
        assertThat(exchange.respond(QUERY, query + last + "ff"))
                .startsWith(hex("bf 07 9f 82 <\"b\"> <03 07> ff 08 01 0a 01"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"18 63 00", "0f 05", "0f 00", "03 61\"a\"", "0d f4", "0b 01", "00 80", "09 01", "09 <01>"})
    void shouldRejectUnknownOptions(String option) {
        assertThatThrownBy(() -> exchange.respond(SCAN, ORDERS + "bf" + option + "ff"))
                .isInstanceOf(CborException.class);
        assertThatThrownBy(() -> exchange.respond(SCAN, ORDERS + "80")).isInstanceOf(CborException.class);
    }
}
