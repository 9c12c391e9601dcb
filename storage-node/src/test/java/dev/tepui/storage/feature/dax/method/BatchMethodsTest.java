package dev.tepui.storage.feature.dax.method;

import static dev.tepui.storage.feature.dax.method.MethodFixture.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonOutput;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** BatchGetItem and BatchWriteItem. */
@Timeout(60)
@IntegrationTest
class BatchMethodsTest {
    private static final long GET = -697851100;
    private static final long WRITE = 116217951;
    private static final String ORDERS = "66\"orders\" ";

    /** ("ada", 1) and ("ada", 2). */
    private static final String ONE = "<63\"ada\" c11c0000> ";

    private static final String TWO = "<63\"ada\" c1350000> ";

    /** The Java 1 client fails if a table is missing among the unprocessed keys. */
    private static final String NONE_UNPROCESSED = "a1" + ORDERS + "80 ";

    /** 12.5. */
    private static final String TOTAL = "<02 c48220187d> ";

    private static final Map<String, AttributeValue> KEY =
            Map.of("who", new AttributeValue.S("ada"), "no", new AttributeValue.N(BigDecimal.ONE));

    private final MethodFixture exchange = new MethodFixture();

    @BeforeEach
    void putOne() {
        exchange.respond(WRITE, "a1" + ORDERS + "82" + ONE + TOTAL + "f6");
    }

    @Test
    void shouldReturnKeysAndAttributes() {
        String get = "a1" + ORDERS + "83 f5 f6 82" + ONE + TWO + "bf 0301 ff";

        assertThat(exchange.request(GET, get))
                .isEqualTo("{'RequestItems':{'orders':{'ConsistentRead':true,'Keys':["
                        + "{'who':{'S':'ada'},'no':{'N':'1'}},{'who':{'S':'ada'},'no':{'N':'2'}}]}},"
                        + "'ReturnConsumedCapacity':'TOTAL'}");
        assertThat(exchange.respond(GET, get))
                .isEqualTo(hex("82 a1" + ORDERS + "82" + ONE + TOTAL + NONE_UNPROCESSED + "81 <" + ORDERS
                        + "fb4000000000000000 f6f6f6>"));
    }

    @Test
    void shouldReturnProjectionsWithoutKeys() {
        // total, who
        String projection = "<82 01 82 82 12 65\"total\" 82 12 63\"who\">";

        assertThat(exchange.respond(GET, "a1" + ORDERS + "83 f4" + projection + "82" + ONE + TWO + "f6"))
                .isEqualTo(hex("82 a1" + ORDERS + "81 bf 00 c48220187d 01 63\"ada\" ff" + NONE_UNPROCESSED + "80"));
    }

    @Test
    void shouldReturnUnprocessedKeys() {
        String response = exchange.respond(GET, "a1" + ORDERS + "83 f4 f6 81" + ONE + "f6", out -> {
            out.beginObject().name("Responses").beginObject().name("orders").beginArray();
            out.endArray().endObject().name("UnprocessedKeys").beginObject().name("orders");
            out.beginObject().name("Keys").beginArray().item(KEY).endArray().endObject();
            out.endObject().endObject();
        });

        assertThat(response).isEqualTo(hex("82 a1" + ORDERS + "80 a1" + ORDERS + "81" + ONE + "80"));
    }

    @Test
    void shouldPutAndDelete() {
        String write = "a1" + ORDERS + "84" + ONE + "f6" + TWO + TOTAL + "f6";

        assertThat(exchange.request(WRITE, write))
                .isEqualTo("{'RequestItems':{'orders':["
                        + "{'DeleteRequest':{'Key':{'who':{'S':'ada'},'no':{'N':'1'}}}},"
                        + "{'PutRequest':{'Item':{'who':{'S':'ada'},'no':{'N':'2'},'total':{'N':'12.5'}}}}]}}");
        assertThat(exchange.respond(WRITE, write)).isEqualTo("a080a0");
        assertThat(exchange.call("Scan", "{'TableName':'orders','Select':'COUNT'}"))
                .contains("'Count':1");
    }

    @Test
    void shouldReturnUnprocessedWrites() {
        Map<String, AttributeValue> item = new LinkedHashMap<>(KEY);
        item.put("total", new AttributeValue.N(new BigDecimal("12.5")));

        String response = exchange.respond(WRITE, "a1" + ORDERS + "84" + ONE + TOTAL + TWO + "f6 f6", out -> {
            out.beginObject()
                    .name("UnprocessedItems")
                    .beginObject()
                    .name("orders")
                    .beginArray();
            write(out, "PutRequest", "Item", item);
            write(out, "DeleteRequest", "Key", KEY);
            out.endArray().endObject().endObject();
        });

        assertThat(response).isEqualTo(hex("a1" + ORDERS + "84" + ONE + TOTAL + ONE + "f6 80 a0"));
    }

    private static void write(JsonOutput out, String kind, String member, Map<String, AttributeValue> attributes) {
        out.beginObject().name(kind).beginObject().name(member).item(attributes);
        out.endObject().endObject();
    }

    @Test
    void shouldRejectADuplicateKey() {
        assertThatThrownBy(() -> exchange.respond(WRITE, "a1" + ORDERS + "84" + ONE + "f6" + ONE + "f6 f6"))
                .isInstanceOf(ApiError.class)
                .hasMessage("Provided list of item keys contains duplicates");
        assertThatThrownBy(() -> exchange.respond(GET, "a1" + ORDERS + "83 f4 f6 82" + ONE + ONE + "f6"))
                .isInstanceOf(ApiError.class)
                .hasMessage("Provided list of item keys contains duplicates");
    }

    @Test
    void shouldRejectMalformedArguments() {
        assertThatThrownBy(() -> exchange.respond(WRITE, "a1" + ORDERS + "81" + ONE + "f6"))
                .isInstanceOf(CborException.class);
        assertThatThrownBy(() -> exchange.respond(GET, "a1" + ORDERS + "82 f4 f6 f6"))
                .isInstanceOf(CborException.class);
        assertThatThrownBy(() -> exchange.respond(GET, "80 f6")).isInstanceOf(CborException.class);
    }
}
