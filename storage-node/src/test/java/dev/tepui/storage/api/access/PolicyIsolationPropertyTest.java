package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.feature.dax.server.RandomDaxClient;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.property.Seed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Sends random requests through every interface under a restrictive policy. No response may contain a marker from a
 * forbidden item or attribute, and forbidden data must not change. Backticks stand for double quotes.
 */
class PolicyIsolationPropertyTest {
    private static final int ROUNDS = RandomCases.of(80);
    private static final int REQUESTS_PER_ROUND = 25;

    private static final String ALLOW_OWN_ITEMS = """
            {`Statement`: {`Effect`: `Allow`, `Action`: `dynamodb:*`,
             `Resource`: `arn:aws:dynamodb:*:*:table/people*`, `Condition`: {
              `ForAllValues:StringEquals`: {`dynamodb:LeadingKeys`: `ada`},
              `Null`: {`dynamodb:LeadingKeys`: `false`}}}}""";

    private static final String DENY_OTHER_ITEMS = """
            {`Statement`: [{`Effect`: `Allow`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`},
             {`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`,
              `Condition`: {`ForAnyValue:StringNotEquals`: {`dynamodb:LeadingKeys`: `ada`}}},
             {`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`,
              `Condition`: {`Null`: {`dynamodb:LeadingKeys`: `true`}}}]}""";

    /** As on AWS, these actions remove attributes that they do not name. */
    private static final String REPLACING = """
            [`dynamodb:PutItem`, `dynamodb:DeleteItem`, `dynamodb:BatchWriteItem`, `dynamodb:PartiQLDelete`]""";

    private static final String ALLOW_SOME_ATTRIBUTES = """
            {`Statement`: {`Effect`: `Allow`, `Principal`: `*`, `NotAction`: %s, `Resource`: `*`, `Condition`: {
             `ForAllValues:StringEquals`: {`dynamodb:Attributes`: [`pk`, `sk`, `nick`, `note`, `v`]},
             `StringEqualsIfExists`: {`dynamodb:Select`: [`SPECIFIC_ATTRIBUTES`, `COUNT`],
              `dynamodb:ReturnValues`: [`NONE`, `UPDATED_OLD`, `UPDATED_NEW`]}}}}""".formatted(REPLACING);

    private static final String DENY_MAIL = """
            {`Statement`: [{`Effect`: `Deny`, `Principal`: `*`, `Action`: %s, `Resource`: `*`},
             {`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`,
              `Condition`: {`ForAnyValue:StringEquals`: {`dynamodb:Attributes`: `mail`}}},
             {`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`,
              `Condition`: {`StringLike`: {`dynamodb:Select`: `ALL_*`}}},
             {`Effect`: `Deny`, `Principal`: `*`, `Action`: `dynamodb:*`, `Resource`: `*`,
              `Condition`: {`StringLike`: {`dynamodb:ReturnValues`: `ALL_*`}}}]}""".formatted(REPLACING);

    private static final String DENY_ALL = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}}""";

    private static final String BOBS_ITEMS = "{`TableName`: `people`, `FilterExpression`: `pk = :p`, "
            + "`ExpressionAttributeValues`: {`:p`: {`S`: `bob`}}}";
    private static final String ALL_MAIL = "{`TableName`: `people`, `ProjectionExpression`: `pk, sk, mail`,"
            + " `FilterExpression`: `attribute_exists(mail)`}";

    private enum Interface {
        API,
        PARTIQL,
        DAX,
        VECTOR_SEARCH,
        STREAMS
    }

    private record Result(Interface used, String request, boolean succeeded, String response) {}

    private final RandomGenerator random = Seed.random(PolicyIsolationPropertyTest.class);
    private final RandomItemRequests requests = new RandomItemRequests(random);
    private final PolicyServer server = new PolicyServer(AccessSettings.Mode.REQUIRED);
    private final List<String> iterators = server.shardIterators();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldConfineASessionToItsPartition() throws IOException {
        server.grantAllRoles(true);
        server.authenticateAs(PolicyServer.session(ALLOW_OWN_ITEMS));

        assertIsolated(PolicyServer.FOREIGN, BOBS_ITEMS);
    }

    @Test
    void shouldDenyOtherPartitions() throws IOException {
        server.attach(DENY_OTHER_ITEMS);
        server.authenticateAs(PolicyServer.session(null));

        assertIsolated(PolicyServer.FOREIGN, BOBS_ITEMS);
    }

    @Test
    void shouldAllowOnlyTheListedAttributes() throws IOException {
        server.attach(ALLOW_SOME_ATTRIBUTES);
        server.authenticateAs(PolicyServer.session(null));

        assertIsolated(PolicyServer.MAIL, ALL_MAIL);
    }

    @Test
    void shouldHideAnAttributeFromThePoolKey() throws IOException {
        server.attach(DENY_MAIL);
        server.admin(
                "PutResourcePolicy",
                new JsonObject()
                        .put("ResourceArn", PolicyServer.TABLE_ARN.replace("people", "others"))
                        .put("Policy", DENY_ALL)
                        .put("ConfirmRemoveSelfResourceAccess", true)
                        .encode());
        server.authenticateAs(PolicyServer.POOL_KEY);

        assertIsolated(PolicyServer.MAIL, ALL_MAIL);
    }

    /** Shows that the requests reach the markers and that the test can see them. */
    @Test
    void shouldFindBothMarkersThroughEveryInterfaceWithoutAPolicy() throws IOException {
        server.authenticateAs(PolicyServer.POOL_KEY);

        List<Result> results = run(ROUNDS / 2, round -> {});

        assertThat(results)
                .filteredOn(result -> result.response().contains(PolicyServer.FOREIGN)
                        && result.response().contains(PolicyServer.MAIL))
                .extracting(Result::used)
                .contains(Interface.values());
    }

    private void assertIsolated(String marker, String scanOfForbidden) throws IOException {
        List<Object> forbidden = stored(scanOfForbidden);

        List<Result> results = run(ROUNDS, round -> {
            assertThat(round)
                    .filteredOn(result -> result.response().contains(marker)
                            || result.response().contains("InternalServerError"))
                    .isEmpty();
            assertThat(stored(scanOfForbidden))
                    .as("forbidden data after %s", round)
                    .isEqualTo(forbidden);
        });

        // A stream has whole items of every partition, so no such policy allows reading it.
        for (Interface used : EnumSet.complementOf(EnumSet.of(Interface.STREAMS))) {
            List<Result> all =
                    results.stream().filter(result -> result.used() == used).toList();
            assertThat(all.stream().filter(Result::succeeded).count())
                    .as("successes through %s", used)
                    .isGreaterThan(all.size() / 10);
            assertThat(all.stream()
                            .filter(result -> result.response().contains("AccessDenied"))
                            .count())
                    .as("denials through %s", used)
                    .isGreaterThan(all.size() / 10);
        }
    }

    private List<Object> stored(String scan) {
        return Stream.of(scan, "{`TableName`: `others`}")
                .<Object>map(request -> server.admin("Scan", request).getJsonArray("Items"))
                .toList();
    }

    private List<Result> run(int rounds, Consumer<List<Result>> afterRound) throws IOException {
        List<Result> results = new ArrayList<>();
        try (RandomDaxClient dax = new RandomDaxClient(server.startDax(), random)) {
            for (int i = 0; i < rounds; i++) {
                List<Result> round = new ArrayList<>();
                while (round.size() < REQUESTS_PER_ROUND) {
                    round.add(next(dax));
                }
                afterRound.accept(round);
                results.addAll(round);
                server.resetItems();
            }
        }
        return results;
    }

    private Result next(RandomDaxClient dax) throws IOException {
        return switch (random.nextInt(16)) {
            case 0 -> send(Interface.STREAMS, requests.stream(server.streamArn(), iterators));
            case 1, 2 -> send(Interface.VECTOR_SEARCH, requests.search());
            case 3, 4, 5 -> {
                RandomDaxClient.Exchange exchange =
                        dax.send(requests.tableName(), "sorted", requests.owner(), requests.attribute());
                yield new Result(Interface.DAX, exchange.request(), exchange.succeeded(), exchange.response());
            }
            case 6, 7, 8, 9, 10 -> send(Interface.PARTIQL, requests.partiql());
            default -> send(Interface.API, requests.classic());
        };
    }

    private Result send(Interface used, RandomItemRequests.Request request) {
        HttpResponse<String> response = server.call(request.operation(), request.body());
        String token = new JsonObject(response.body()).getString("NextToken", "");
        String decoded = new String(Base64.getDecoder().decode(token), StandardCharsets.ISO_8859_1);
        return new Result(used, request.toString(), response.statusCode() == 200, response.body() + decoded);
    }
}
