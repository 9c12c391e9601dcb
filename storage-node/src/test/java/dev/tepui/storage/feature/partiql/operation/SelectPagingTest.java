package dev.tepui.storage.feature.partiql.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.testing.IntegrationTest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pages of a SELECT that reads several partitions, and the tokens between them. */
@Timeout(60)
@IntegrationTest
class SelectPagingTest {
    private static final int MEGABYTE = 1 << 20;
    private static final int BIG = 100_000;
    private static final String WHERE = " WHERE h IN ['a', 'b', 'c']";

    private static final String CREATE = "{\"TableName\":\"%s\",\"BillingMode\":\"PAY_PER_REQUEST\","
            + "\"AttributeDefinitions\":[{\"AttributeName\":\"h\",\"AttributeType\":\"S\"},"
            + "{\"AttributeName\":\"r\",\"AttributeType\":\"N\"},{\"AttributeName\":\"p\",\"AttributeType\":\"N\"}],"
            + "\"KeySchema\":[{\"AttributeName\":\"h\",\"KeyType\":\"HASH\"},"
            + "{\"AttributeName\":\"r\",\"KeyType\":\"RANGE\"}],"
            + "\"LocalSecondaryIndexes\":[{\"IndexName\":\"by-p\",\"Projection\":{\"ProjectionType\":\"KEYS_ONLY\"},"
            + "\"KeySchema\":[{\"AttributeName\":\"h\",\"KeyType\":\"HASH\"},"
            + "{\"AttributeName\":\"p\",\"KeyType\":\"RANGE\"}]}]}";

    private static final Pattern KEY = Pattern.compile("\"r\":\\{\"N\":\"(\\d+)\"}[^\\[\\]]*?(?=}[,\\]])");
    private static final Pattern TOKEN = Pattern.compile("\"NextToken\":\"([^\"]+)\"");

    private final TestServer server = new TestServer();

    @BeforeEach
    void fill() {
        call("CreateTable", CREATE.formatted("orders"));
        call("CreateTable", CREATE.formatted("others"));
        int number = 0;
        for (String partition : List.of("a", "b", "c")) {
            for (int i = 0; i < 8; i++) {
                put("orders", partition, number, "x".repeat(BIG));
                number++;
            }
        }
    }

    private void put(String table, String partition, int number, String big) {
        call(
                "PutItem",
                "{\"TableName\":\"" + table + "\",\"Item\":{\"h\":{\"S\":\"" + partition + "\"},\"r\":{\"N\":\""
                        + number + "\"},\"p\":{\"N\":\"" + -number + "\"},\"big\":{\"S\":\"" + big + "\"}}}");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String call(String operation, String body) {
        var response = server.call(operation, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private String select(String statement, String token) {
        return call("ExecuteStatement", "{\"Statement\":\"" + statement.replace("\"", "\\\"") + "\"" + token + "}");
    }

    private static String token(String response) {
        Matcher token = TOKEN.matcher(response);
        return token.find() ? ",\"NextToken\":\"" + token.group(1) + "\"" : "";
    }

    private List<String> pages(String statement) {
        List<String> pages = new ArrayList<>();
        String token = "";
        do {
            pages.add(select(statement, token));
            token = token(pages.getLast());
        } while (!token.isEmpty());
        return pages;
    }

    /** The sort keys of the items, which no two items share. */
    private static List<String> keys(String page) {
        return KEY.matcher(page.replaceFirst("\"NextToken\".*", "]"))
                .results()
                .map(key -> key.group(1))
                .toList();
    }

    private static int items(String page) {
        return keys(page).size();
    }

    @Test
    void shouldEndAPageAtAMegabyteOverAllPartitions() {
        List<String> pages = pages("SELECT * FROM orders" + WHERE);

        assertThat(pages).hasSizeGreaterThan(2);
        assertThat(pages).allSatisfy(page -> assertThat(page.length()).isLessThan(MEGABYTE + 2 * BIG));
        assertThat(pages.stream().mapToInt(SelectPagingTest::items).sum()).isEqualTo(24);
    }

    @Test
    void shouldEndAPageAtAMegabyteOfItemsThatAreFetchedForAnIndex() {
        List<String> pages = pages("SELECT h, r, big FROM orders.\"by-p\"" + WHERE);

        assertThat(pages).hasSizeGreaterThan(1);
        assertThat(pages).allSatisfy(page -> assertThat(page.length()).isLessThan(2 * MEGABYTE));
        assertThat(pages.stream().mapToInt(SelectPagingTest::items).sum()).isEqualTo(24);
    }

    @Test
    void shouldAcceptATokenOnlyForTheSameStatement() {
        String statement = "SELECT r FROM orders" + WHERE;
        String token = token(select(statement, ",\"Limit\":3"));

        assertThat(select(statement, token)).startsWith("{\"Items\":[{\"r\":{\"N\":\"3\"}},");
        for (String other : List.of("SELECT r FROM others" + WHERE, "SELECT h FROM orders" + WHERE)) {
            var rejected = server.call("ExecuteStatement", "{\"Statement\":\"" + other + "\"" + token + "}");
            assertThat(rejected.statusCode()).isEqualTo(400);
            assertThat(rejected.body()).contains("\"Invalid NextToken\"");
        }
    }

    /** Members without support for branches issue such tokens, and accept this release's. */
    @Test
    void shouldResumeFromTheTokenOfAScanOfTheSameStatement() {
        String statement =
                "SELECT r FROM orders WHERE (h = 'a' AND r <= 3) OR (h = 'b' AND r > 12) OR (h = 'c' AND r = 16)";
        List<String> all = keys(select(statement, ""));
        assertThat(all).hasSize(8);
        List<String> scanned = new ArrayList<>();
        String token = "";
        do {
            String page = select("SELECT * FROM orders", ",\"Limit\":1" + token);
            scanned.addAll(keys(page));
            token = token(page);
            if (!token.isEmpty()) {
                Map<String, AttributeValue> last = StatementToken.of(
                                token.split("\"")[3], new StatementText("SELECT * FROM orders", List.of()))
                        .lastKey();
                String next = new StatementToken(0, last).text(new StatementText(statement, List.of()));
                List<String> rest = keys(select(statement, ",\"NextToken\":\"" + next + "\""));
                assertThat(rest)
                        .isEqualTo(all.stream()
                                .filter(key -> !scanned.contains(key))
                                .toList());
            }
        } while (!token.isEmpty());
    }

    @Test
    void shouldSkipTheKeysBetweenTheBranchesOfASortKeyCondition() {
        String statement = "SELECT r FROM orders WHERE h = 'a' AND (r BETWEEN -1 AND 0 OR r BETWEEN 2 AND 2)";

        String first = select(statement, ",\"Limit\":1");
        String second = select(statement, ",\"Limit\":1" + token(first));

        assertThat(keys(first)).containsExactly("0");
        assertThat(keys(second)).containsExactly("2");
        assertThat(token(second)).isEmpty();
    }

    /** Earlier releases read each partition as one range, so their tokens count partitions. */
    @Test
    void shouldExchangeTokensForSortKeyBranchesWithEarlierReleases() {
        String statement = "SELECT r FROM orders" + WHERE + " AND (r <= 1 OR r BETWEEN 12 AND 13 OR r > 22)";
        StatementText text = new StatementText(statement, List.of());
        Map<String, AttributeValue> betweenBranches =
                Map.of("h", new AttributeValue.S("b"), "r", new AttributeValue.N(BigDecimal.valueOf(9)));
        String earlier = new StatementToken(1, betweenBranches).text(text);

        String page = select(statement, ",\"Limit\":3,\"NextToken\":\"" + earlier + "\"");

        assertThat(keys(page)).containsExactly("12", "13", "23");
        assertThat(StatementToken.of(token(page).split("\"")[3], text).range()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            h = 'a' AND r = 1                              | 1 | false | 0.5
            h = 'a' AND r IN [1, 2]                        | 2 | false | 1.0
            h = 'a' AND r IN [1, 2]                        | 1 | true  | 0.5
            h = 'a' AND r <= 2                             | 3 | false | 0.5
            h = 'a' AND r < 2                              | 2 | true  | 0.5
            h = 'a' AND r BETWEEN 1 AND 2                  | 2 | false | 0.5
            h = 'a' AND r >= 1 ORDER BY r DESC             | 7 | false | 0.5
            h = 'a' AND r > 1 ORDER BY r DESC              | 6 | true  | 0.5
            h = 'a' AND (r < 2 OR r > 2)                   | 9 | false | 1.0
            h = 'a' AND (r < 0 OR r > 8)                   | 9 | false | 1.0
            h = 'a'                                        | 8 | true  | 0.5
            (h = 'a' AND r = 1) OR (h = 'a' AND r = 2)     | 2 | false | 1.0
            (h = 'a' AND r = 1) OR (h = 'b' AND r = 9)     | 1 | true  | 0.5
            (h = 'a' AND r = 1) OR (h = 'b' AND r = 99)    | 9 | false | 1.0
            (h = 'a' AND r <= 1) OR (h = 'a' AND r = 2)    | 3 | false | 1.0
            """)
    void shouldReturnATokenUnlessTheLastKeyHasBeenRead(String where, int limit, boolean more, double units) {
        for (int i = 0; i < 16; i++) {
            put("others", i < 8 ? "a" : "b", i, "");
        }

        String response = select(
                "SELECT r FROM others WHERE " + where, ",\"ReturnConsumedCapacity\":\"TOTAL\",\"Limit\":" + limit);

        assertThat(response.contains("NextToken")).as(response).isEqualTo(more);
        assertThat(response).contains("\"CapacityUnits\":" + units);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            h = 'a' OR h = 'a'                                     | true
            (h = 'a' AND r = 1) OR (r = 1.0 AND h = 'a')           | true
            (h = 'a' AND r > 1) OR (h = 'a' AND r = 2)             | true
            (h = 'a' AND r = 1) OR h IN ['b', 'a']                 | true
            (h = 'a' AND p = 1) OR (h = 'a' AND p = 2)             | true
            (h = 'a' AND r > 1) OR (h = 'a' AND r = 1)             | false
            (h = 'a' AND r > 1) OR (h = 'b' AND r > 1)             | false
            (h = 'a' AND r <> 1) OR (h = 'a' AND r = 2)            | false
            (h = 'a' AND NOT r = 1) OR (h = 'a' AND r = 2)         | false
            (h = 'a' AND r > 1 AND r < 5) OR (h = 'a' AND r = 2)   | false
            h = 'a' AND (r > 1 OR r = 2)                           | false
            h = 'a' AND (r > 1 OR r = 1)                           | false
            h = 'a' AND (r > 1 AND r < 5 OR r = 2)                 | false
            h = 'a' AND (p = 1 OR p = 1)                           | false
            h IN ['a', 'a'] AND r IN [1, 1]                        | false
            """)
    void shouldRejectBranchesThatShareAKey(String where, boolean rejected) {
        var response = server.call("ExecuteStatement", "{\"Statement\":\"SELECT r FROM others WHERE " + where + "\"}");

        assertThat(response.body().contains("Overlapping conditions with range keys are not supported"))
                .as(response.body())
                .isEqualTo(rejected);
        assertThat(response.statusCode()).isEqualTo(rejected ? 400 : 200);
    }
}
