package dev.tepui.storage.differential;

import static dev.tepui.storage.differential.RandomExpressionRequests.KEY;
import static dev.tepui.storage.differential.RandomExpressionRequests.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.NaiveEvaluator;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends random expressions through the API and compares their effect on random items with {@link NaiveEvaluator}.
 * {@link DynaliteDifferentialTest} checks which expressions are valid. {@code -Dexpressions=10000} runs longer.
 */
@Timeout(600)
@IntegrationTest
class ExpressionDifferentialTest {
    private static final int ROUNDS = Integer.getInteger("expressions", RandomCases.of(1_200));

    @AutoClose
    private final TestServer server = new TestServer();

    @AutoClose
    private final ApiClient tepui = new ApiClient(server.port());

    private final RandomExpressionRequests requests =
            new RandomExpressionRequests(new Random(Seed.of(ExpressionDifferentialTest.class)));

    @BeforeEach
    void createTable() {
        tepui.createTable(TABLE);
    }

    @Test
    void shouldEvaluateConditionsLikeTheNaiveEvaluator() {
        int held = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Map<String, Object> item = storeRandomItem();
            Condition condition = requests.expressions().condition(3);
            Request request = RandomExpressionRequests.of(condition);

            Response response = tepui.send(request);

            if (!response.message().startsWith("Invalid ConditionExpression")) {
                boolean holds = NaiveEvaluator.holds(condition, plain(item));
                assertThat(response.error())
                        .as("%s on %s", request, item)
                        .isEqualTo(holds ? "" : Response.CONDITION_FAILED);
                held += holds ? 1 : 0;
            }
        }
        assertThat(held).as("conditions that held").isGreaterThan(ROUNDS / 20);
    }

    @Test
    void shouldApplyUpdatesLikeTheNaiveEvaluator() {
        int applied = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Map<String, Object> item = storeRandomItem();
            Update update = requests.expressions().updateExpression();
            Request request = RandomExpressionRequests.of(update);

            Response response = tepui.send(request);

            if (!response.message().startsWith("Invalid UpdateExpression")) {
                String actual = response.succeeded()
                        ? NaiveEvaluator.print(plain(Json.object(response.body().get("Attributes"))))
                        : response.error();
                assertThat(actual).as("%s on %s", request, item).isEqualTo(expected(update, item));
                applied += response.succeeded() ? 1 : 0;
            }
        }
        assertThat(applied).as("updates that were applied").isGreaterThan(ROUNDS / 20);
    }

    private Map<String, Object> storeRandomItem() {
        Map<String, Object> item = requests.item();
        tepui.store(TABLE.name(), KEY, item);
        return item;
    }

    private static String expected(Update update, Map<String, Object> item) {
        Map<String, Object> updated = plain(item);
        try {
            NaiveEvaluator.apply(update, updated);
            return NaiveEvaluator.print(updated);
        } catch (IllegalStateException rejected) {
            return Response.VALIDATION;
        }
    }

    private static Map<String, Object> plain(Map<String, Object> item) {
        return NaiveEvaluator.plain(Json.attributes(item));
    }
}
