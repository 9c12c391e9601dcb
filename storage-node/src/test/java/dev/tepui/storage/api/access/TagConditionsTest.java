package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.server.RandomDaxClient;
import dev.tepui.storage.model.identity.AccessSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tag conditions applied to requests to a real server. Backticks stand for double quotes. */
class TagConditionsTest {
    private static final String DENIED = "AccessDeniedException";
    private static final String KEY = "`Key`: {`pk`: {`S`: `ada`}, `sk`: {`S`: `1`}}";
    private static final String PEOPLE = "{`TableName`: `people`, " + KEY + "}";
    private static final String OWN_TEAM =
            "`StringEquals`: {`aws:ResourceTag/team`: `${aws:PrincipalTag/kubernetes-namespace}`}";
    private static final String CREATE = """
            {`TableName`: `%s`, `BillingMode`: `PAY_PER_REQUEST`, `Tags`: [%s],
             `AttributeDefinitions`: [{`AttributeName`: `pk`, `AttributeType`: `S`}],
             `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}]}""";

    private final PolicyServer server = new PolicyServer(AccessSettings.Mode.REQUIRED);

    @AfterEach
    void stop() {
        server.close();
    }

    private static String statement(String effect, String action, String condition) {
        return "{`Effect`: `%s`, `Action`: `dynamodb:%s`, `Resource`: `*`, `Condition`: {%s}}"
                .formatted(effect, action, condition);
    }

    private static String policy(String... statements) {
        return "{`Version`: `2012-10-17`, `Statement`: " + List.of(statements) + "}";
    }

    private static String forEveryone(String statement) {
        return policy(statement.replace("`Action`", "`Principal`: `*`, `Action`"));
    }

    private static String tag(String key, String value) {
        return "{`Key`: `%s`, `Value`: `%s`}".formatted(key, value);
    }

    private static String tagging(String... tags) {
        return "{`ResourceArn`: `%s`, `Tags`: %s}".formatted(PolicyServer.TABLE_ARN, List.of(tags));
    }

    private static String untagging(String key) {
        return "{`ResourceArn`: `%s`, `TagKeys`: [`%s`]}".formatted(PolicyServer.TABLE_ARN, key);
    }

    private void restrictSession(String policy) {
        server.grantAllRoles(true);
        server.authenticateAs(PolicyServer.session(policy));
    }

    private void assertAllowed(String operation, String request) {
        var response = server.call(operation, request);
        assertThat(response.statusCode())
                .as("%s: %s", operation, response.body())
                .isEqualTo(200);
    }

    private void assertDenied(String operation, String request) {
        assertThat(server.call(operation, request).body()).as(operation).contains(DENIED);
    }

    private Map<String, String> requestsOfEveryInterface() {
        return Map.of(
                "GetItem", PEOPLE,
                "DescribeTable", "{`TableName`: `" + PolicyServer.TABLE_ARN + "`}",
                "Scan", "{`TableName`: `people`, `IndexName`: `bymail`}",
                "BatchGetItem", "{`RequestItems`: {`people`: {`Keys`: [{`pk`: {`S`: `a`}, `sk`: {`S`: `1`}}]}}}",
                "TransactGetItems", "{`TransactItems`: [{`Get`: " + PEOPLE + "}]}",
                "TransactWriteItems", "{`TransactItems`: [{`Delete`: " + PEOPLE + "}]}",
                "ExecuteStatement", "{`Statement`: `SELECT * FROM people.sorted`}",
                "DescribeStream", "{`StreamArn`: `" + server.streamArn() + "`}",
                "GetRecords", "{`ShardIterator`: `" + server.shardIterators().getFirst() + "`}");
    }

    @Test
    void shouldFollowEveryChangeOfATagOnEveryInterface() {
        Map<String, String> requests = requestsOfEveryInterface();
        restrictSession(PolicyExamplesTest.example("Tables with a tag"));
        requests.forEach(this::assertDenied);

        server.admin("TagResource", tagging(tag("team", "shop")));
        requests.forEach(this::assertAllowed);

        server.admin("TagResource", tagging(tag("team", "bank")));
        requests.forEach(this::assertDenied);

        server.admin("TagResource", tagging(tag("team", "shop")));
        assertDenied("TagResource", tagging(tag("team", "bank")));
        server.admin("UntagResource", untagging("team"));
        requests.forEach(this::assertDenied);
    }

    @Test
    void shouldApplyATagConditionOfAResourcePolicy() {
        Map<String, String> requests = requestsOfEveryInterface();
        server.attach(forEveryone(statement("Deny", "*", "`StringEquals`: {`AWS:resourcetag/FROZEN`: `true`}")));
        server.authenticateAs(PolicyServer.POOL_KEY);

        server.admin("TagResource", tagging(tag("frozen", "TRUE")));
        requests.forEach(this::assertAllowed);

        server.admin("TagResource", tagging(tag("Frozen", "true")));
        requests.forEach(this::assertDenied);
    }

    @Test
    void shouldUseTheTagsOfEachTableInARequest() {
        server.admin("TagResource", tagging(tag("team", "shop")));
        restrictSession(policy(statement("Allow", "*", OWN_TEAM)));
        String others = PEOPLE.replace("people", "others");

        assertDenied("TransactGetItems", "{`TransactItems`: [{`Get`: %s}, {`Get`: %s}]}".formatted(PEOPLE, others));
        assertDenied("BatchExecuteStatement", """
                {`Statements`: [{`Statement`: `SELECT * FROM people WHERE pk = 'ada' AND sk = '1'`},
                 {`Statement`: `SELECT * FROM others WHERE pk = 'ada' AND sk = '1'`}]}""");
        assertDenied("GetItem", PEOPLE.replace("people", "nothing"));
        assertDenied("ListTables", "{}");
    }

    @Test
    void shouldSubstituteATagInAConditionOnItems() {
        restrictSession(policy(statement(
                "Allow", "*", "`ForAllValues:StringEquals`: {`dynamodb:LeadingKeys`: `${aws:ResourceTag/owner}`}")));
        assertDenied("GetItem", PEOPLE);

        server.admin("TagResource", tagging(tag("owner", "ada")));

        assertAllowed("GetItem", PEOPLE);
        assertDenied("GetItem", PEOPLE.replace("ada", "bob"));
    }

    @Test
    void shouldApplyToDaxClients() throws IOException {
        server.admin("TagResource", tagging(tag("team", "shop")));
        restrictSession(policy(statement("Allow", "*", OWN_TEAM)));
        try (RandomDaxClient dax = new RandomDaxClient(server.startDax(), new Random(1))) {
            int succeeded = 0;
            for (int i = 0; i < 20; i++) {
                succeeded += dax.send("people", "sorted", "ada", "nick").succeeded() ? 1 : 0;
            }
            assertThat(succeeded).isPositive();

            server.admin("UntagResource", untagging("team"));

            for (int i = 0; i < 20; i++) {
                RandomDaxClient.Exchange exchange = dax.send("people", "sorted", "ada", "nick");
                assertThat(exchange.succeeded()).as(exchange.request()).isFalse();
            }
        }
    }

    @Test
    void shouldLimitTheTagsThatARequestSetsOrRemoves() {
        String keys = "`ForAllValues:StringEquals`: {`aws:TagKeys`: [`stage`, `note`]}";
        restrictSession(policy(
                statement("Allow", "TagResource", keys + ", `StringEquals`: {`aws:RequestTag/stage`: `test`}"),
                statement("Allow", "UntagResource", keys)));

        assertAllowed("TagResource", tagging(tag("stage", "test"), tag("note", "")));
        assertDenied("TagResource", tagging(tag("stage", "live")));
        assertDenied("TagResource", tagging(tag("note", "test")));
        assertDenied("TagResource", tagging(tag("stage", "test"), tag("team", "shop")));
        assertAllowed("UntagResource", untagging("note"));
        assertDenied("UntagResource", untagging("team"));
    }

    @Test
    void shouldRequireTagResourceToCreateATableWithTags() {
        String create = statement("Allow", "CreateTable", "");
        restrictSession(policy(create));
        assertAllowed("CreateTable", CREATE.formatted("plain", ""));
        assertThat(server.call("CreateTable", CREATE.formatted("tagged", tag("team", "bank")))
                        .body())
                .contains(DENIED, "dynamodb:TagResource");

        restrictSession(
                policy(create, statement("Allow", "TagResource", "`StringEquals`: {`aws:RequestTag/team`: `shop`}")));

        assertAllowed("CreateTable", CREATE.formatted("untagged", ""));
        assertAllowed("CreateTable", CREATE.formatted("own", tag("team", "shop")));
        assertThat(server.call("CreateTable", CREATE.formatted("foreign", tag("team", "bank")))
                        .body())
                .contains(DENIED, "dynamodb:TagResource");
    }

    @Test
    void shouldNoticeALockoutByTheCurrentTags() {
        server.admin("TagResource", tagging(tag("team", "shop")));
        restrictSession(null);
        String request = new JsonObject()
                .put("ResourceArn", PolicyServer.TABLE_ARN)
                .put("Policy", forEveryone(statement("Deny", "*", OWN_TEAM)).replace('`', '"'))
                .encode();

        assertThat(server.call("PutResourcePolicy", request).body()).contains("ConfirmRemoveSelfResourceAccess");
    }
}
