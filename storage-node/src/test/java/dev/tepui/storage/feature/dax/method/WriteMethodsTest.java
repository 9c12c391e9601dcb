package dev.tepui.storage.feature.dax.method;

import static dev.tepui.storage.feature.dax.method.MethodFixture.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PutItem, DeleteItem and UpdateItem. */
@Timeout(60)
@IntegrationTest
class WriteMethodsTest {
    private static final long PUT = -2106490455;
    private static final long DELETE = 1013539361;
    private static final long UPDATE = 1425579023;

    /** ("ada", 1) of table orders. */
    private static final String ADA = "<\"orders\"> <63\"ada\" c11c0000> ";

    /** 12.5. */
    private static final String TOTAL = "<02 c48220187d> ";

    private final MethodFixture exchange = new MethodFixture();

    @Test
    void shouldPutWhatClientsSend() {
        String put = ADA + "<02 fb4029000000000000> f6";

        assertThat(exchange.request(PUT, put))
                .isEqualTo("{'TableName':'orders','Item':{'who':{'S':'ada'},'no':{'N':'1'},'total':{'N':'12.5'}}}");
        assertThat(exchange.respond(PUT, put)).isEqualTo("f6");
        assertThat(exchange.call("Scan", "{'TableName':'orders'}"))
                .contains("{'who':{'S':'ada'},'no':{'N':'1'},'total':{'N':'12.5'}}");
    }

    @ParameterizedTest
    @ValueSource(longs = {PUT, DELETE})
    void shouldReturnTheOldItem(long method) {
        exchange.respond(PUT, ADA + TOTAL + "f6");

        String attributes = method == PUT ? "<01> " : "";
        assertThat(exchange.respond(method, ADA + attributes + "bf 0702 0302 ff"))
                .isEqualTo(hex("bf 01 <66\"orders\" fb3ff0000000000000 fb3ff0000000000000 f6 f6> 02" + TOTAL + "ff"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0702", "0704", "0705"})
    void shouldReturnNothingForAMissingItem(String returnValues) {
        long method = returnValues.equals("0702") ? DELETE : UPDATE;
        // REMOVE total
        String update = method == DELETE ? "" : "08 <83 01 81 82 16 82 12 65\"total\" 80>";

        assertThat(exchange.respond(method, ADA + "bf" + returnValues + update + "ff"))
                .isEqualTo("f6");
    }

    @Test
    void shouldEnforceConditions() {
        exchange.respond(PUT, ADA + TOTAL + "f6");
        // attribute_not_exists(who)
        String once = "bf 04 <83 01 82 0c 82 12 63\"who\" 80> ff";

        assertThatThrownBy(() -> exchange.respond(PUT, ADA + TOTAL + once))
                .isInstanceOf(ApiError.class)
                .hasMessage("The conditional request failed");
        assertThatThrownBy(() -> exchange.respond(DELETE, ADA + once)).isInstanceOf(ApiError.class);
    }

    /** The attributes that an update changed, at any depth, for UPDATED_OLD, ALL_NEW and UPDATED_NEW. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | 03 bf 00 a1 61\"b\" 01 01 81 08 ff",
                "4 | 03 a2 61\"b\" 05 61\"c\" 02 82 07 06 c48220187d",
                "5 | 03 bf 00 a1 61\"b\" 05 01 81 06 ff"
            })
    void shouldReturnWhatAnUpdateHasChanged(int returnValues, String attributes) {
        exchange.call(
                "PutItem",
                "{'TableName':'orders','Item':{'who':{'S':'ada'},'no':{'N':'1'},'total':{'N':'12.5'},"
                        + "'list':{'L':[{'N':'7'},{'N':'8'}]},'doc':{'M':{'b':{'N':'1'},'c':{'N':'2'}}}}}");
        // SET doc.b = 5, list[1] = 6
        String update = "08 <83 01 82 83 13 83 12 63\"doc\" 61\"b\" 82 11 00"
                + " 83 13 83 12 64\"list\" d90cfc 01 82 11 01 82 05 06>";

        String response = exchange.respond(UPDATE, ADA + "bf 07 0" + returnValues + update + "ff");

        assertThat(response).isEqualTo(hex("bf 02 <" + attributes + "> ff"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01 <01> <01> f6",
                "<\"orders\"> 01 <01> f6",
                "<\"orders\"> <63\"ada\" c11c0000> f6 f6",
                "<\"orders\"> <63\"ada\" c11c0000> <61\"a\"> f6"
            })
    void shouldRejectMalformedArguments(String put) {
        assertThatThrownBy(() -> exchange.respond(PUT, put)).isInstanceOf(CborException.class);
    }

    /** The bytes ed a0 bd encode half of a surrogate pair. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                ADA + "<02 63eda0bd> f6",
                "<\"orders\"> <63eda0bd c11c0000> " + TOTAL + "f6",
                "<eda0bd> <63\"ada\" c11c0000> " + TOTAL + "f6"
            })
    void shouldRejectAnUnpairedSurrogate(String put) {
        assertThatThrownBy(() -> exchange.respond(PUT, put))
                .isInstanceOf(CborException.class)
                .hasMessageContaining("UTF-8");
    }

    @Test
    void shouldLeaveValidationToTheOperation() {
        String other = ADA.replace("orders", "others");
        assertThatThrownBy(() -> exchange.respond(DELETE, other + "f6"))
                .isInstanceOf(ApiError.class)
                .hasMessage("Requested resource not found");
        assertThatThrownBy(() -> exchange.respond(PUT, ADA + TOTAL + "bf 0705 ff"))
                .isInstanceOf(ApiError.class)
                .hasMessageEndingWith("ReturnValues can only be ALL_OLD or NONE");
        // A set without elements.
        assertThatThrownBy(() -> exchange.respond(PUT, ADA + "<02 d90cf980> f6"))
                .isInstanceOf(ApiError.class);
    }
}
