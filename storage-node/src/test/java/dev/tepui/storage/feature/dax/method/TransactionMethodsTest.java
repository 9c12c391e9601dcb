package dev.tepui.storage.feature.dax.method;

import static dev.tepui.storage.feature.dax.method.MethodFixture.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TransactGetItems and TransactWriteItems. */
@Timeout(60)
@IntegrationTest
class TransactionMethodsTest {
    private static final long GET = 1866287579;
    private static final long WRITE = -1160037738;
    private static final String ORDERS = "<\"orders\"> ";

    /** ("ada", 1) to ("ada", 4). */
    private static final String ONE = "<63\"ada\" c11c0000> ";

    private static final String TWO = "<63\"ada\" c1350000> ";
    private static final String THREE = "<63\"ada\" c14e0000> ";
    private static final String FOUR = "<63\"ada\" c1670000> ";

    /** 12.5. */
    private static final String TOTAL = "<02 c48220187d> ";

    /** The condition attribute_not_exists(who). */
    private static final String ABSENT = "<83 01 82 0c 82 12 63\"who\" 80> ";

    /** SET total = 5. */
    private static final String SET = "<83 01 81 83 13 82 12 65\"total\" 82 11 00 81 05> ";

    private final MethodFixture exchange = new MethodFixture();

    @Test
    void shouldTranslateActionsToTheApi() {
        String write = "84 02 07 09 0c 84" + ORDERS.repeat(4) + "84" + ONE + TWO + THREE + FOUR + "84" + TOTAL
                + "f6 f6 f6 f6 84 01 01 01 02 84 f6 f6 f6" + ABSENT + "84 f6 f6" + SET + "f6 bf 13 63\"abc\" 0301 ff";

        assertThat(exchange.request(WRITE, write))
                .startsWith("{'TransactItems':[{'Put':{'TableName':'orders',"
                        + "'Item':{'who':{'S':'ada'},'no':{'N':'1'},'total':{'N':'12.5'}}}},"
                        + "{'Delete':{'TableName':'orders','Key':{'who':{'S':'ada'},'no':{'N':'2'}}}},"
                        + "{'Update':{'TableName':'orders','Key':{'who':{'S':'ada'},'no':{'N':'3'}},"
                        + "'UpdateExpression':")
                .contains("{'ConditionCheck':{'TableName':'orders','Key':{'who':{'S':'ada'},'no':{'N':'4'}},")
                .contains("'ReturnValuesOnConditionCheckFailure':'ALL_OLD'")
                .contains("'ClientRequestToken':'abc'");
        assertThat(exchange.respond(WRITE, write))
                .isEqualTo(hex("83 80 81 bf 01 fb4020000000000000 03 fb4020000000000000 04 66\"orders\" ff a0"));
        assertThat(exchange.respond(GET, "83" + ORDERS.repeat(3) + "83" + ONE + TWO + THREE + "83 f6 f6 f6 f6"))
                .isEqualTo(hex("82 83" + TOTAL + "f6 <02 05> 80"));
    }

    @Test
    void shouldReturnProjectedItems() {
        exchange.respond(WRITE, put(TOTAL, "f6", "f6"));
        // total, other
        String projection = "<82 01 82 82 12 65\"total\" 82 12 65\"other\">";

        assertThat(exchange.respond(GET, "81" + ORDERS + "81" + ONE + "81" + projection + "f6"))
                .isEqualTo(hex("82 81 bf 00 c48220187d ff 80"));
    }

    @Test
    void shouldReportWhyATransactionIsCancelled() {
        exchange.respond(WRITE, put(TOTAL, "f6", "f6"));

        ApiError cancelled =
                catchThrowableOfType(ApiError.class, () -> exchange.respond(WRITE, put(TOTAL, ABSENT, "f6")));

        assertThat(cancelled.type()).isEqualTo(ApiError.Type.TRANSACTION_CANCELED);
        assertThat(cancelled.reasons()).singleElement().satisfies(reason -> {
            assertThat(reason.code()).isEqualTo("ConditionalCheckFailed");
            assertThat(reason.item()).isNotNull();
        });
    }

    @Test
    void shouldApplyARetriedTransactionOnce() {
        String token = "bf 13 63\"abc\" ff";
        exchange.respond(WRITE, put(TOTAL, ABSENT, token));

        assertThat(exchange.respond(WRITE, put(TOTAL, ABSENT, token))).isEqualTo("8380" + "80a0");
        assertThatThrownBy(() -> exchange.respond(WRITE, put("<01>", ABSENT, token)))
                .isInstanceOfSatisfying(
                        ApiError.class,
                        error -> assertThat(error.type()).isEqualTo(ApiError.Type.IDEMPOTENT_PARAMETER_MISMATCH));
    }

    /** One Put that requests the item if its condition fails. */
    private static String put(String attributes, String condition, String options) {
        return "81 02 81" + ORDERS + "81" + ONE + "81" + attributes + "f6 81 02 81" + condition + "81 f6" + options;
    }

    @ParameterizedTest
    @ValueSource(strings = {"1b0000000100000002", "03", "f6"})
    void shouldRejectUnknownActions(String kind) {
        String write = put(TOTAL, "f6", "f6").replaceFirst("02", kind);
        assertThatThrownBy(() -> exchange.respond(WRITE, write)).isInstanceOf(CborException.class);
    }

    @Test
    void shouldRejectListsOfDifferentLengths() {
        assertThatThrownBy(() -> exchange.respond(GET, "81" + ORDERS + "80 80 f6"))
                .isInstanceOf(CborException.class);
    }
}
